package org.farkas.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildProcessTest {
  private static final long LONG_MILLIS = 60_000;

  @TempDir Path folder;

  private ToolRun shell(String script, long timeoutMillis) {
    return ToolRun.run(List.of("sh", "-c", script), folder.resolve("log"), timeoutMillis);
  }

  @Test
  void aToolHasNoInputAndGivesItsExitCodeWithBothStreams() {
    assertThat(shell("cat; echo $LC_ALL; echo bad >&2; exit 3", LONG_MILLIS))
        .isEqualTo(new ToolRun(3, "C\nbad\n"));
  }

  @Test
  void aDeadlineEndsAToolAlsoInAnotherThread() {
    assertThatThrownBy(
            () ->
                Deadline.within(
                    Optional.of(Budget.ofMillis(100)),
                    () ->
                        Background.start("tool", () -> shell("exec sleep 600", LONG_MILLIS))
                            .result()))
        .isInstanceOf(Deadline.Passed.class);
  }

  @Test
  void workWithoutALimitGoesOnAfterTheDeadlineOfItsCaller() {
    ToolRun run =
        Deadline.within(
            Optional.of(Budget.ofMillis(0)),
            () -> Deadline.within(Optional.empty(), () -> shell("exit 3", LONG_MILLIS)));
    assertThat(run.exitCode()).isEqualTo(3);
  }

  @Test
  void eachFailureToRunHasItsErrorCode() {
    assertFails(() -> shell("exec sleep 600", 1), "tool-killed", "sh took more than");
    assertFails(() -> shell("kill -9 $$", LONG_MILLIS), "tool-killed", "by signal 9");
    assertFails(
        () -> shell("echo No space left on device; exit 1", LONG_MILLIS), "disk-full", folder + "");
    assertFails(
        () -> ToolRun.run(List.of(folder + "/none"), folder.resolve("log"), LONG_MILLIS),
        "tool-not-started",
        "/none");
  }

  private static void assertFails(Runnable run, String code, String text) {
    assertThatThrownBy(run::run)
        .hasMessageContaining(text)
        .isInstanceOfSatisfying(
            DiagnosticException.class, e -> assertThat(e.diagnostic().code()).isEqualTo(code));
  }

  @Test
  void anInterruptKillsTheDescendantsToo() throws Exception {
    Path pid = folder.resolve("pid");
    ProcessBuilder builder =
        ChildProcess.builder(List.of("sh", "-c", "sleep 600 & echo $! >part; mv part pid; wait"))
            .directory(folder.toFile());
    FutureTask<?> run = new FutureTask<>(() -> ChildProcess.run(builder, LONG_MILLIS));
    Thread thread = Thread.ofPlatform().start(run);
    while (!Files.exists(pid) && !run.isDone()) {
      Thread.sleep(5);
    }
    Path process = Path.of("/proc", Files.readString(pid).strip());
    assertThat(process.resolve("cwd")).exists();

    thread.interrupt();

    assertThatThrownBy(run::get).hasCauseInstanceOf(InterruptedException.class);
    // A zombie has no working folder; a container may have nobody to reap it.
    for (int i = 0; i < 6_000 && Files.exists(process.resolve("cwd")); i++) {
      TimeUnit.MILLISECONDS.sleep(10);
    }
    assertThat(Files.exists(process.resolve("cwd"))).isFalse();
  }
}
