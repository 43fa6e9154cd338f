package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.cli.release.CommandDocuments;
import org.farkas.job.CrashReport;
import org.farkas.report.console.Style;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VerboseLogTest extends CommandLineFixture {
  @AfterEach
  void turnTheLogOff() {
    DebugLog.sendTo(null);
  }

  private static String standardError(String... arguments) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    System.setOut(new PrintStream(new ByteArrayOutputStream()));
    System.setErr(new PrintStream(bytes, true, StandardCharsets.UTF_8));
    try {
      Main.run(List.of(arguments), Budget.ofMillis(120_000));
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  @Test
  void theLogShowsProcessesSearchesBuildsAndTrials() throws IOException {
    Path file = source("int f(int a) { if (a > 3 && a < 2) return 1; return 0; }");
    String log =
        standardError(
            "generate", file + "", "--all", "--verbose", "--deterministic", "--out=" + results());

    assertThat(log.lines()).allMatch(line -> line.startsWith("farkas: debug: "));
    assertThat(log)
        .contains("Farkas development", "Linux", "arguments: generate " + file)
        .containsPattern("process (\\d+) starts: .*clang(?s:.*)process \\1 exits with 0 after")
        .containsPattern("Search (pauses|ends): \\+\\d+ covered, \\+[1-9] infeasible")
        .contains("native build", "tests passes", "exit code 0");
  }

  @Test
  void onlyTheLogHasStackTraces() {
    String missing = folder + "/missing.c";
    assertThat(standardError("list", missing)).doesNotContain("debug", "\tat ");
    assertThat(standardError("--verbose", "list", missing)).contains("\tat org.farkas.");
  }

  @Test
  void afterTwoDashesTheOptionIsClangs() {
    assertThat(VerboseLog.without(List.of("list", "--verbose", "a.c", "--", "--verbose")))
        .containsExactly("list", "a.c", "--", "--verbose");
  }

  @Test
  void theHelpOfEveryCommandNamesTheOption() throws ReflectiveOperationException {
    for (String command : CommandDocuments.program().getSubcommands().keySet()) {
      assertThat(farkas("help", command, "--verbose")).isZero();
      assertThat(said()).as(command).contains("--verbose");
    }
  }

  @Test
  void secretsAndEscapeSequencesAreNotLogged() {
    List<String> arguments =
        List.of("--spark-conf", "spark.a=hunter22", "--spark-conf=spark.b=17", "--spark-conf=oops");
    PrintWriter writer = new PrintWriter(errors);
    TerminalConsole console = new TerminalConsole(writer, writer, Style.PLAIN, arguments);
    VerboseLog.start(writer, console, arguments, Map.of("FARKAS_SPARK_SECRET", "sesame"));

    DebugLog.failure("\033[2J", new IllegalStateException("refused hunter22 and sesame"));

    assertThat(errors.toString())
        .contains("--spark-conf spark.a=*** --spark-conf=spark.b=*** --spark-conf=***")
        .contains("refused *** and ***")
        .doesNotContain("\033");
  }

  @Test
  void aCrashReportHidesTheSameValues() throws IOException {
    String advice =
        CrashReport.of(new IllegalStateException(), List.of("--spark-conf=spark.a=hunter22"))
            .advice();
    Path report = Path.of(advice.replaceFirst(".* attach (.*) and the output .*", "$1"));
    assertThat(report).content().contains("spark.a=***").doesNotContain("hunter22");
    Files.delete(report);
  }
}
