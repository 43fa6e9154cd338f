package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ctrl-C, in a process of its own. */
@InTier(Tier.GATE)
class InterruptTest {
  @TempDir Path folder;

  /** Like a shell with a terminal: the interrupt goes to the whole group of processes. */
  private record Foreground(Process process) {
    static Foreground generate(String... arguments) throws IOException {
      List<String> command =
          new ArrayList<>(
              List.of(
                  "env",
                  "--default-signal=INT",
                  "setsid",
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "--enable-native-access=ALL-UNNAMED",
                  "--enable-native-access=ALL-UNNAMED",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Main.class.getName(),
                  "generate"));
      command.addAll(List.of(arguments));
      return new Foreground(new ProcessBuilder(command).redirectErrorStream(true).start());
    }

    void await(Callable<Boolean> event) throws Exception {
      for (int i = 0; i < 600 && !event.call(); i++) {
        assertThat(process.isAlive()).isTrue();
        TimeUnit.MILLISECONDS.sleep(100);
      }
      assertThat(event.call()).isTrue();
    }

    String interrupted() throws Exception {
      new ProcessBuilder("kill", "-INT", "--", "-" + process.pid()).start().waitFor();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).as(said).isEqualTo(130);
      return said;
    }
  }

  @Test
  void anInterruptOfAllProcessesKeepsThePathsThatWereFound() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("unit.c"),
            "int unit(const int a[24]) { int s = 0, i;"
                + " for (i = 0; i < 24; i++) if (a[i] > i) s++; return s; }\n");
    Path out = folder.resolve("out");
    Path paths = out.resolve("modules/unit/unit/paths.jsonl");
    Foreground program =
        Foreground.generate(
            file.toString(),
            "--function=unit",
            "--criterion=paths",
            "--kept-tests=5",
            "--budget=2m",
            "--out=" + out);
    try {

      program.await(() -> Files.exists(paths) && Files.size(paths) > 0);
      assertThat(program.interrupted()).contains("interrupted").doesNotContain("error");
    } finally {
      program.process().destroyForcibly();
    }
    String found = Files.readString(paths);
    Process resumed =
        Foreground.generate(
                file.toString(),
                "--function=unit",
                "--criterion=paths",
                "--kept-tests=5",
                "--budget=100ms",
                "--resume",
                "--out=" + out)
            .process();
    String said = new String(resumed.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(resumed.waitFor()).as(said).isZero();
    assertThat(paths).content().startsWith(found);
    assertThat(out.resolve("tests/test_unit.c")).content().contains("Covers this path");
  }

  @Test
  @InTier(Tier.ALL)
  void anInterruptWhileClangReadsIsNoFailureOfClang() throws Exception {
    Path pipe = folder.resolve("slow.h");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Path file =
        Files.writeString(
            folder.resolve("unit.c"), "#include \"slow.h\"\nint unit(int x) { return x > 0; }\n");
    Path out = folder.resolve("out");
    Foreground program = Foreground.generate(file.toString(), "--function=unit", "--out=" + out);
    Process feeder = null;
    try {
      program.await(() -> program.process().descendants().anyMatch(InterruptTest::isClang));
      feeder =
          new ProcessBuilder(
                  "sh",
                  "-c",
                  // The pause lets who reads see the end of the file.
                  "while sleep 0.2; do echo 'extern int slow;' > \"$0\"; done",
                  "" + pipe)
              .start();
      assertThat(program.interrupted())
          .isEqualTo("farkas: note: interrupted before there was a result\n");
    } finally {
      program.process().destroyForcibly();
      if (feeder != null) {
        feeder.destroyForcibly();
      }
    }
    assertThat(out).doesNotExist();
  }

  private static boolean isClang(ProcessHandle process) {
    return process.info().command().filter(command -> command.endsWith("/clang")).isPresent();
  }
}
