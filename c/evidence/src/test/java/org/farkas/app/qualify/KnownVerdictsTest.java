package org.farkas.app.qualify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.report.BoardRun;
import org.farkas.report.Qualification.Check;
import org.farkas.report.Qualification.Result;
import org.farkas.report.TestOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The self-check fails when Farkas or a board is wrong. */
class KnownVerdictsTest {
  @Test
  void everyExpectationOfTheProgramsIsReadAndHasATopic() {
    for (KnownProgram program : KnownProgram.shipped(true)) {
      assertThat(program.expectations())
          .hasSize(program.text().split("\\* expect ", -1).length - 1)
          .isNotEmpty()
          .noneMatch(each -> each.topic().isEmpty());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "covered, covered, GENERAL, PASSED",
    "covered, infeasible, GENERAL, FAILED",
    "covered, open, TARGET, FAILED",
    "infeasible, covered, GENERAL, FAILED",
    "infeasible, open, GENERAL, FAILED",
    "infeasible, open, TARGET, NOT_APPLICABLE"
  })
  void onlyTheKnownVerdictPasses(String known, String verdict, String remedy, Result result)
      throws IOException {
    assertThat(compare("`a` true: " + known, verdict, remedy))
        .extracting(Check::result)
        .containsExactly(result);
  }

  @Test
  void aMissingTargetAndAnUnexpectedOneFail() throws IOException {
    assertThat(compare("`b` true: covered", "covered", "GENERAL"))
        .hasSize(2)
        .allMatch(Check::failed);
  }

  @Test
  void aBoardThatPassesEverythingFailsTheControls() {
    List<TestOutcome> tests =
        Stream.of("wrong_result", "wrong_output", "wrong_call", "trapping", "hanging", "unchanged")
            .map(name -> TestOutcome.of(1, name, TestOutcome.Status.PASSED, ""))
            .toList();
    BoardRun.Suite suite = new BoardRun.Suite("modules/controls", "", Map.of(), List.of(), tests);
    BoardRun run =
        new BoardRun(1, "", "b", new BoardRun.Compiler("", ""), "", "", false, List.of(suite));
    RunChecks checks = new RunChecks(run, Optional.empty(), true);

    assertThat(checks.of(new KnownProgram("controls", ""), tests.size()))
        .filteredOn(each -> !each.failed())
        .extracting(Check::name)
        .containsExactly("controls.c: unchanged");
    assertThat(checks.of(new KnownProgram("verdicts", ""), 3)).hasSize(2).allMatch(Check::failed);
  }

  private static List<Check> compare(String expectation, String verdict, String remedy)
      throws IOException {
    String result =
        """
        {"items": [{"text": "a", "outcome": "true", "verdict": "%s", "remedy": {"kind": "%s"}}]}
        """
            .formatted(verdict, remedy);
    return VerdictChecks.of(
        new KnownProgram("p", "/* expect " + expectation + " */"),
        new ObjectMapper().readTree(result));
  }
}
