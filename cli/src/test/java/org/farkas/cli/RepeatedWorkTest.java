package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.base.DebugLog;
import org.farkas.report.console.Style;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts the compiler processes of a run. */
class RepeatedWorkTest extends CommandLineFixture {
  private final StringWriter log = new StringWriter();

  @BeforeEach
  void turnTheLogOn() {
    PrintWriter writer = new PrintWriter(log);
    TerminalConsole console = new TerminalConsole(writer, writer, Style.PLAIN, List.of());
    VerboseLog.start(writer, console, List.of(), Map.of());
  }

  @AfterEach
  void turnTheLogOff() {
    DebugLog.sendTo(null);
  }

  @Test
  void aFileIsPreprocessedOnce() throws IOException {
    Path file = source("#define LIMIT 3\nint f(int a) { return a > LIMIT ? 1 : 2; }");

    assertThat(farkas("list", file.toString())).as(said()).isZero();

    assertThat(processes(" -E .*unit\\.c")).hasSize(1);
  }

  @Test
  @InTier(Tier.ALL)
  void eachCompilerBuildsAnotherFileOnceForTheSuitesOfAllFunctions() throws IOException {
    Path other = Files.writeString(folder.resolve("other.c"), "int half(int a) { return a / 2; }");
    String text =
        """
        int half(int);
        int f(int a) { return half(a) == 3 ? 1 : 2; }
        int g(int a) { return half(a) == 4 ? 1 : 2; }
        """;

    assertThat(generate(text, "--all", "--with", other.toString())).as(said()).isZero();

    assertThat(processes(" -c \\S*other\\.c -o").stream().map(line -> line.split(" -w ", 2)[0]))
        .isNotEmpty()
        .doesNotHaveDuplicates();
    assertThat(suite("g")).contains("g(");
  }

  /** The commands that have a match. */
  private List<String> processes(String pattern) {
    return log.toString()
        .lines()
        .filter(line -> line.matches(".* starts: .*" + pattern + ".*"))
        .map(line -> line.split(" starts: ", 2)[1])
        .toList();
  }
}
