package org.farkas.replay.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.farkas.replay.NativeUnit.INT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.farkas.frontend.clang.NativeBuild;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.replay.LimitedHost;
import org.farkas.replay.NativeUnit;
import org.farkas.replay.build.ReplayRuntime;
import org.farkas.testcase.InputVector;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The container of C and C++ on kernels that have no Landlock, or only a part of it. */
@InTier(Tier.GATE)
class LimitedHostTest {
  /** Each gives a negative number if it is denied. OTHER is a process that the test has started. */
  private static final List<String> ATTEMPTS =
      List.of(
          "open(FILE_NAME, O_RDONLY)",
          "creat(FILE_NAME, 0600)",
          "truncate(FILE_NAME, 0)",
          "chmod(FILE_NAME, 0600)",
          "unlink(FILE_NAME)",
          "socket(AF_INET, SOCK_STREAM, 0)",
          "socket(AF_UNIX, SOCK_DGRAM, 0)",
          "kill(OTHER, SIGCONT)",
          "syscall(SYS_tkill, OTHER, SIGCONT)",
          "syscall(SYS_tgkill, OTHER, OTHER, SIGCONT)",
          "sigqueue(OTHER, SIGCONT, (union sigval){0})",
          "fcntl(0, F_SETOWN, OTHER)",
          "fcntl(0, F_SETOWN_EX, &(struct f_owner_ex){F_OWNER_PID, OTHER})");

  /** Prints the attempts that succeed, then how children end that signal themselves. */
  private static final String TEST_PROGRAM =
      """
      static volatile int handled;
      static void handle(int number) { handled++; }
      static int child(int which) {
        sigset_t set;
        sigemptyset(&set);
        sigaddset(&set, SIGUSR1);
        signal(SIGUSR1, handle);
        signal(SIGSYS, handle); /* as cmocka does */
        if (which == 0) abort();
        raise(SIGUSR1);
        sigprocmask(SIG_BLOCK, &set, 0);
        raise(SIGUSR1);
        int before = handled;
        sigprocmask(SIG_UNBLOCK, &set, 0);
        return 10 * before + handled;
      }
      int main(void) {
        for (int i = 0; i < ATTEMPTS; i++) if (attempt(i) >= 0) printf("allowed %d\\n", i);
        for (int i = 0, status; i < 2; i++) {
          if (fork() == 0) _exit(child(i));
          wait(&status);
          printf("signal %d, exit %d\\n", WTERMSIG(status), WEXITSTATUS(status));
        }
      }
      """;

  private static final String CHILDREN = "signal 6, exit 0\nsignal 0, exit 12\n";

  @TempDir Path scratch;
  private Process other;

  @BeforeEach
  void startOtherProcess() throws IOException {
    other = new ProcessBuilder("cat").start();
  }

  @AfterEach
  void endOtherProcess() {
    other.destroy();
  }

  private String source(LimitedHost host) throws IOException {
    StringBuilder text = new StringBuilder(host.source());
    for (String header :
        List.of("fcntl", "signal", "stdio", "stdlib", "sys/socket", "sys/stat", "sys/wait")) {
      text.append("#include <%s.h>\n".formatted(header));
    }
    text.append(
        "#define FILE_NAME \"%s\"\n#define OTHER %d\n#define ATTEMPTS %d\n"
            .formatted(
                Files.writeString(scratch.resolve("file"), "text"), other.pid(), ATTEMPTS.size()));
    text.append("int attempt(int which) {\n");
    for (int i = 0; i < ATTEMPTS.size(); i++) {
      text.append("if (which == %d) return %s;\n".formatted(i, ATTEMPTS.get(i)));
    }
    return text.append("return 0; }\n").toString();
  }

  private NativeUnit unit(LimitedHost host) throws IOException {
    return new NativeUnit(scratch, source(host)).defines("attempt", INT, INT);
  }

  private String testProgram(LimitedHost host, List<String> container) throws IOException {
    Path file = Files.writeString(scratch.resolve("program.c"), source(host) + TEST_PROGRAM);
    List<String> arguments = new ArrayList<>(List.of("-no-pie", file.toString()));
    arguments.addAll(container);
    Path program = NativeBuild.executable(scratch, "program", "gcc", arguments);
    return NativeBuild.run(List.of(program.toString()), Map.of()).output();
  }

  @Test
  void withoutAContainerEveryAttemptSucceeds() throws IOException {
    assertThat(testProgram(LimitedHost.NO_LANDLOCK, List.of()))
        .hasLineCount(ATTEMPTS.size() + 2)
        .endsWith(CHILDREN);
  }

  @ParameterizedTest
  @CsvSource({"NO_LANDLOCK, trial.c", "NO_LANDLOCK, trial_framework.c", "NO_SCOPES, trial.c"})
  void aTestProgramIsDeniedAllButSignalsToItself(LimitedHost host, String entry)
      throws IOException {
    Path container = ReplayRuntime.object(entry, ClangTools.unpacked().clang(), List.of(), scratch);
    assertThat(testProgram(host, List.of(container.toString()))).isEqualTo(CHILDREN);
  }

  @Test
  void seccompAloneDeniesARunFilesSocketsAndSignals() throws IOException {
    NativeUnit unit = unit(LimitedHost.NO_LANDLOCK);
    try (NativeReplay replay = unit.start()) {
      assertThat(replay.container().missing()).containsExactly("Landlock");
      for (int i = 0; i < ATTEMPTS.size(); i++) {
        InputVector inputs = unit.inputs("attempt").set("argument1", i).vector();
        assertThat((int) replay.run(inputs, 10_000).returned().orElseThrow().bits(0, 32))
            .as(ATTEMPTS.get(i))
            .isEqualTo(-1);
      }
    }
  }

  @Test
  void landlockIsTriedAgainWithFewerFeatures() throws IOException {
    try (NativeReplay replay = unit(LimitedHost.NO_SCOPES).start()) {
      assertThat(replay.container().missing()).isEmpty();
      assertThat(replay.container().landlockVersion()).isBetween(1, 5);
    }
  }

  @Test
  void aFilterThatTheKernelIgnoresDoesNotCount() throws IOException {
    NativeUnit unit = unit(LimitedHost.IGNORED_FILTERS);
    assertThatThrownBy(unit::start).hasMessageContaining("no seccomp filters");
  }
}
