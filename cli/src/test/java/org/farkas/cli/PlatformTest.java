package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.frontend.clang.NativeBuild;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlatformTest extends CommandLineFixture {
  @ParameterizedTest
  @CsvSource({"Mac OS X, x86_64, false", "Linux, aarch64, false", "Linux, amd64, true"})
  void otherPlatformsAreRefused(String system, String processor, boolean musl) {
    assertThatThrownBy(new Platform(system, processor, musl)::requireSupported)
        .hasMessageStartingWith(system + " on " + processor);
  }

  @ParameterizedTest
  @ValueSource(strings = {"doctor", "generate a.c --all"})
  void commandsSaySoInOneLine(String command) {
    String actual = System.setProperty("os.arch", "aarch64");
    try {
      assertThat(farkas(command.split(" ", -1))).isEqualTo(5);
    } finally {
      System.setProperty("os.arch", actual);
    }
    assertThat(said()).hasLineCount(1).contains("Linux on aarch64 is not supported");
  }

  @Test
  void theLauncherSaysSoBeforeItBuilds() throws Exception {
    Path uname = Files.writeString(folder.resolve("uname"), "#!/bin/sh\necho Darwin arm64\n");
    assertThat(uname.toFile().setExecutable(true)).isTrue();
    ProcessBuilder builder = new ProcessBuilder("../farkas", "doctor").redirectErrorStream(true);
    builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
    builder.environment().put("FARKAS_NO_BUILD", "1");
    Process launcher = builder.start();
    assertThat(new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .hasLineCount(1)
        .contains("Darwin on arm64 is not supported");
    assertThat(launcher.waitFor()).isEqualTo(5);
  }

  @Test
  void aRunThatMayBeUncontainedRecordsWhatWasMissing() throws IOException {
    assertThat(generate("int f(int x) { return x; }", "--all", "--allow-uncontained")).isZero();
    assertThat(result("f").get("missingProtection")).hasToString("[]");
  }

  /** The parent's filter answers as a kernel without Landlock does, and children inherit it. */
  @Test
  @InTier(Tier.ALL)
  void aKernelWithoutLandlockIsRecorded() throws Exception {
    Path wrapper =
        Files.writeString(
            folder.resolve("old_kernel.c"),
            """
            #include <errno.h>
            #include <linux/filter.h>
            #include <linux/seccomp.h>
            #include <sys/prctl.h>
            #include <unistd.h>
            int main(int argc, char **argv) {
              struct sock_filter code[] = {
                BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
                BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, 444 /* landlock_create_ruleset */, 0, 1),
                BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
                BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
              struct sock_fprog filter = {4, code};
              prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
              prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter);
              return execv(argv[1], argv + 1);
            }
            """);
    NativeBuild.Outcome outcome =
        NativeBuild.run(
            List.of(
                NativeBuild.executable(folder, "old_kernel", "gcc", List.of(wrapper.toString()))
                    .toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "generate",
                source("int f(int x) { return x; }").toString(),
                "--all",
                "--deterministic",
                "--allow-uncontained",
                "--out=" + results()),
            Map.of());
    assertThat(outcome.output()).contains("the code under test runs without Landlock");
    assertThat(result("f").get("missingProtection")).hasToString("[\"Landlock\"]");
  }
}
