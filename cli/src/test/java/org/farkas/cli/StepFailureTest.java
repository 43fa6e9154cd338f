package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.report.console.Style;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.Progress;
import org.junit.jupiter.api.Test;

class StepFailureTest {
  @Test
  void oneBugGetsOneWarningWithACrashReport() throws IOException {
    StringWriter errors = new StringWriter();
    TerminalConsole console =
        new TerminalConsole(
            new PrintWriter(new StringWriter()), new PrintWriter(errors), Style.PLAIN, List.of());

    for (String unit : List.of("first", "second")) {
      OptionalStep.run(
          "a search",
          console.warningOfFailures(unit, Progress.NONE),
          () -> {
            throw new IllegalStateException("on purpose");
          });
    }

    List<String> lines = errors.toString().lines().toList();
    assertThat(lines).hasSize(2);
    assertThat(lines.getFirst())
        .isEqualTo(
            "farkas: first: warning: a search failed, and Farkas went on without it:"
                + " IllegalStateException: on purpose [step-failed]");
    String advice = "  this is a bug in Farkas; please report it and attach ";
    String end = " and the output of a run with --verbose";
    assertThat(lines.getLast()).startsWith(advice).endsWith(end);
    Path report = Path.of(lines.getLast().replace(advice, "").replace(end, ""));
    assertThat(report).content().contains("on purpose", "StepFailureTest");
    Files.delete(report);
  }
}
