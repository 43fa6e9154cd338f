package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.base.Budget;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;

/** A search that fails or is interrupted does not cost the tests of other functions. */
class StoppedSearchTest extends CommandLineFixture {
  private static final String SOURCE =
      """
      int f(int a) { return a > 1 ? 3 : 4; }
      int g(int b) { return b > 2 ? 5 : 6; }
      """;

  private final Budget whole = Budget.ofMillis(CountedWork.HANG_GUARD_MILLIS);
  private final List<Report> reports = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();

  /** Runs an action whenever a search of {@code g} is prepared. */
  private ExitStatus generateAll(Runnable atG) throws IOException {
    UserInterface user =
        new UserInterface() {
          private boolean searchesG;

          @Override
          public void status(String unit, String text) {
            searchesG |= text.endsWith("g, pass 1");
          }

          @Override
          public Progress warningOfFailures(String unit, Progress progress) {
            if (searchesG && unit.equals("g")) {
              atG.run();
            }
            return progress;
          }

          @Override
          public Progress progress(String unit, Budget budget) {
            return Progress.NONE;
          }

          @Override
          public void unitDone(Report report, List<Path> written) {
            reports.add(report);
          }

          @Override
          public ExitStatus failed(String unit, Throwable failure) {
            failures.add(unit + ": " + failure.getMessage());
            return ExitStatus.INTERNAL;
          }

          @Override
          public void note(String text) {}
        };
    return new GenerateLine(
            List.of(source(SOURCE).toString(), "--all", "--deterministic", "--out=" + results()))
        .run(user, whole);
  }

  @Test
  void aFunctionThatFailsLeavesTheOthersAlone() throws IOException {
    ExitStatus status =
        generateAll(
            () -> {
              throw new IllegalStateException("a bug");
            });

    assertThat(status).isEqualTo(ExitStatus.INTERNAL);
    assertThat(failures).containsOnly("g: a bug");
    assertThat(notCoveredOf("f")).isEmpty();
    assertThat(testsOf("f")).contains("f(");
    assertThat(itemsOf(result("f"), "g"))
        .hasSize(3)
        .allMatch(it -> it.path("reason").asText().contains("the search failed"));
  }

  @Test
  void anInterruptWritesWhatIsKnown() throws IOException {
    assertThat(generateAll(whole::cancel)).isEqualTo(ExitStatus.INTERRUPTED);

    assertThat(failures).isEmpty();
    assertThat(reports).singleElement().matches(Report::interrupted);
    assertThat(notCoveredOf("f")).isEmpty();
    assertThat(testsOf("f")).contains("f(");
    assertThat(itemsOf(result("f"), "g").toString()).contains("budget: the search was interrupted");

    assertThat(farkas("generate", source(SOURCE).toString(), "--all", "--out=" + results()))
        .as(said())
        .isZero();
    assertThat(testsOf("g")).contains("g(");
  }
}
