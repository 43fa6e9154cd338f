package org.farkas.app.qualify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  @ParameterizedTest
  @CsvSource({"modules/controls, ''", "tests, 'library: '"})
  void aBoardThatPassesEverythingFailsTheControls(String folder, String prefix) {
    List<String> functions =
        List.of("wrong_result", "wrong_output", "wrong_call", "trapping", "hanging", "unchanged");
    RunChecks checks = checks(suite(folder, TestOutcome.Status.PASSED, functions));

    assertThat(checks.of(generated("controls", prefix, functions)))
        .hasSameSizeAs(functions)
        .allMatch(each -> each.actual().equals("passed"))
        .filteredOn(each -> !each.failed())
        .extracting(Check::name)
        .containsExactly("controls.c: unchanged");
    assertThat(checks.of(generated("verdicts", prefix, List.of("missing"))))
        .hasSize(2)
        .allMatch(Check::failed);
  }

  @ParameterizedTest
  @CsvSource({"controls, unchanged", "model, size_of_long", "pairs, in_range"})
  void aFailingLibraryTestFailsTheChecksOfItsProgram(String module, String function) {
    RunChecks checks = checks(suite("tests", TestOutcome.Status.FAULT, List.of(function)));

    assertThat(checks.of(generated(module, "library: ", List.of(function))))
        .filteredOn(each -> each.actual().contains("fault"))
        .singleElement()
        .matches(Check::failed);
  }

  /** One test for each function, with the function's name. */
  private static GeneratedTests generated(String module, String prefix, List<String> functions) {
    ObjectNode result = new ObjectMapper().createObjectNode();
    for (String each : functions) {
      result
          .withArray("items")
          .addObject()
          .put("function", each)
          .putArray("tests")
          .add(prefix + each);
      result
          .withArray("tests")
          .addObject()
          .put("id", prefix + each)
          .put("program", prefix.isEmpty() ? "compared" : "library");
    }
    return new GeneratedTests(new KnownProgram(module, ""), result);
  }

  private static BoardRun.Suite suite(
      String folder, TestOutcome.Status status, List<String> titles) {
    List<TestOutcome> tests = titles.stream().map(it -> TestOutcome.of(1, it, status, "")).toList();
    return new BoardRun.Suite(folder, "", Map.of(), List.of(), tests);
  }

  private static RunChecks checks(BoardRun.Suite suite) {
    BoardRun run =
        new BoardRun(1, "", "b", new BoardRun.Compiler("", ""), "", "", false, List.of(suite));
    return new RunChecks(run, Optional.empty(), true);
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
