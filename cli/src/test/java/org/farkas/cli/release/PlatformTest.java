package org.farkas.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.farkas.base.Platform;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.Main;
import org.farkas.frontend.clang.NativeBuild;
import org.farkas.replay.LimitedHost;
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

  @Test
  @InTier(Tier.ALL)
  void aKernelWithoutLandlockIsRecorded() throws Exception {
    NativeBuild.Outcome outcome =
        generateOn(
            LimitedHost.NO_LANDLOCK,
            source("int f(int x) { return x; }"),
            "--all",
            "--allow-uncontained");
    assertThat(outcome.output()).contains("the code under test runs without Landlock");
    assertThat(result("f").get("missingProtection")).hasToString("[\"Landlock\"]");
  }

  @Test
  @InTier(Tier.ALL)
  void withoutLandlockCGoesOnWithANoteAsTheDoctorSays() throws Exception {
    Path file = source("#include <stdlib.h>\nint f(int x) { if (x == 3) abort(); return x; }");
    NativeBuild.Outcome outcome = generateOn(LimitedHost.NO_LANDLOCK, file, "--all");
    assertThat(outcome.status()).as(outcome.output()).isZero();
    assertThat(outcome.output()).containsOnlyOnce("without Landlock; seccomp denies");
    assertThat(notInSuite(result("f"))).isEmpty();

    NativeBuild.Outcome doctor = farkasOn(LimitedHost.NO_LANDLOCK, List.of("doctor"));
    assertThat(doctor.status()).isZero();
    assertThat(doctor.output())
        .contains("Java runs only with --allow-uncontained", "Farkas works here for C and C++.");
  }

  @Test
  @InTier(Tier.ALL)
  void withoutLandlockLibraryTestsWriteNoFileAndTheSummarySaysSo() throws Exception {
    Path file =
        source(
            """
            #include <stdio.h>
            int is_odd(int number) { return number % 2 ? 1 : 0; }
            int save(int level) {
              FILE *file = level > 3 ? fopen("level", "w") : NULL;
              return file ? fclose(file) : -1;
            }
            """);
    NativeBuild.Outcome outcome = generateOn(LimitedHost.NO_LANDLOCK, file, "--library=on");
    assertThat(outcome.status()).as(outcome.output()).isZero();
    assertThat(outcome.output()).contains("needs real files", "confines writes with Landlock");
    assertThat(results().resolve("tests/test_unit_library.c"))
        .content()
        .contains("is_odd(")
        .doesNotContain("farkas_use_folder();");
  }

  @Test
  @InTier(Tier.ALL)
  void javaNeedsLandlockButNotAllItsFeatures() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("Sign.java"),
            "public class Sign { public static int of(int a) { return a < 0 ? -1 : 1; } }");
    NativeBuild.Outcome refused = generateOn(LimitedHost.NO_LANDLOCK, file);
    assertThat(refused.status()).as(refused.output()).isEqualTo(5);
    assertThat(refused.output()).contains("container-missing");

    NativeBuild.Outcome outcome = generateOn(LimitedHost.NO_SCOPES, file);
    assertThat(outcome.status()).as(outcome.output()).isZero();
    assertThat(outcome.output()).doesNotContain("Landlock");
  }

  @Test
  @InTier(Tier.ALL)
  void withoutNotificationsJavaNeedsConsentAndStillAvoidsPlainDeletions() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("Draft.java"),
            "public class Draft { public static boolean end(boolean all) { return all && new"
                + " java.io.File(\"draft\").delete(); } }");
    NativeBuild.Outcome refused = generateOn(LimitedHost.NO_NOTIFICATIONS, file);
    assertThat(refused.output()).contains("container-missing", "lacks seccomp notifications");

    NativeBuild.Outcome outcome =
        generateOn(LimitedHost.NO_NOTIFICATIONS, file, "--allow-uncontained", "--budget=1s");
    assertThat(outcome.output()).contains("runs without seccomp notifications");
    assertThat(results().resolve("Draft/tests/DraftTest.java"))
        .content()
        .contains("Draft.end(false)")
        .doesNotContain("Draft.end(true)");
  }

  private NativeBuild.Outcome generateOn(LimitedHost host, Path file, String... options)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of("generate", file.toString(), "--deterministic", "--out=" + results()));
    arguments.addAll(List.of(options));
    return farkasOn(host, arguments);
  }

  private NativeBuild.Outcome farkasOn(LimitedHost host, List<String> arguments)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                host.launcher(folder).toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    command.addAll(arguments);
    return NativeBuild.run(command, Map.of());
  }
}
