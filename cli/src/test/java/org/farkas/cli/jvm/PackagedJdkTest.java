package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.farkas.cli.Main;
import org.farkas.cli.fixtures.JavaFixture;
import org.junit.jupiter.api.Test;

/** Farkas runs on a JDK as distributions package it, and says why a test cannot run. */
class PackagedJdkTest extends JavaFixture {
  @Test
  void theSettingsOfTheJdkMayBeLinksToAnotherFolder() throws Exception {
    Path source =
        java(
            "Shard",
            """
            public class Shard {
              public static int of(String name, boolean wide) throws Exception {
                byte[] hash = java.security.MessageDigest.getInstance("SHA-256").digest(name.getBytes("UTF-8"));
                return wide ? hash[0] & 15 : hash[0] & 3;
              }
            }
            """);
    Path log = folder.resolve("farkas.log");

    Process farkas =
        new ProcessBuilder(
                packagedJdk().resolve("bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "generate",
                source.toString(),
                "--out=" + results(),
                "--deterministic",
                "--budget=1s",
                "--strengthen=off")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();

    assertThat(farkas.waitFor()).as(Files.readString(log)).isZero();
    assertThat(result("Shard").at("/targets/covered").asInt()).isEqualTo(2);
  }

  @Test
  void aTestThatFailsInItsTrialIsReportedWithTheException() throws Exception {
    Path source =
        java(
            "Gate",
            """
            public class Gate {
              public static int pass(boolean open) {
                if (!open) return 0;
                return 1 + caller();
              }
              private static int caller() {
                String all = java.util.Arrays.toString(new Throwable().getStackTrace());
                return Integer.parseInt(all.replaceFirst(".*GateTest.*", "from a test").replaceFirst(".*Gate.*", "1"));
              }
            }
            """);

    assertThat(generateFor(source, "--budget=1s", "--strengthen=off"))
        .as(said())
        .isEqualTo(ZERO_WITH_GAPS);
    assertThat(reasons(result("Gate")).get(3)).contains("NumberFormatException", "from a test");
  }

  /** A copy of this JDK in which each file of {@code conf} is a link, as in Debian's package. */
  private Path packagedJdk() throws IOException {
    Path own = Path.of(System.getProperty("java.home"));
    Path copy = folder.resolve("jdk");
    try (Stream<Path> files = Files.walk(own)) {
      for (Path each : files.filter(Files::isRegularFile).toList()) {
        Path name = own.relativize(each);
        Path target = copy.resolve(name);
        Files.createDirectories(target.getParent());
        if (name.startsWith("conf")) {
          Path setting = folder.resolve("etc").resolve(name);
          Files.createDirectories(setting.getParent());
          Files.createSymbolicLink(target, Files.copy(each, setting));
        } else if (!name.startsWith("jmods") && !name.endsWith("src.zip")) {
          Files.copy(each, target, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
    return copy;
  }
}
