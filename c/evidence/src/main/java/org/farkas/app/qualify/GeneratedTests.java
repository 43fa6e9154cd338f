package org.farkas.app.qualify;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.report.BoardRun;
import org.farkas.report.LibraryReport;
import org.farkas.report.ReportBuilder;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/**
 * The delivered tests of a known program. They stand in the suite of its file, and in the library
 * suite that all programs share.
 *
 * @param result the program's {@code result.json}
 */
@NullMarked
record GeneratedTests(KnownProgram program, JsonNode result) {
  long count() {
    return result
        .path("tests")
        .valueStream()
        .map(test -> test.path("program").asText())
        .filter(place -> place.endsWith("compared") || place.equals("library"))
        .count();
  }

  /** Their outcomes in a run. Each has the title by which the result names its test. */
  List<TestOutcome> outcomes(BoardRun run) {
    Set<String> known =
        result
            .path("tests")
            .valueStream()
            .map(test -> test.path("id").asText())
            .collect(Collectors.toSet());
    return Stream.concat(
            testsIn(program.folder(), run),
            testsIn(LibraryReport.FOLDER, run)
                .map(GeneratedTests::ofLibrary)
                .filter(test -> known.contains(test.title())))
        .toList();
  }

  /** The titles of those that run a function. */
  Set<String> titlesOf(String function) {
    return result
        .path("items")
        .valueStream()
        .filter(item -> item.path("function").asText().equals(function))
        .flatMap(item -> item.path("tests").valueStream())
        .map(JsonNode::asText)
        .collect(Collectors.toSet());
  }

  private static Stream<TestOutcome> testsIn(String folder, BoardRun run) {
    return run.suites().stream()
        .filter(suite -> suite.folder().equals(folder))
        .flatMap(suite -> suite.tests().stream());
  }

  private static TestOutcome ofLibrary(TestOutcome test) {
    return new TestOutcome(
        test.number(),
        ReportBuilder.LIBRARY + test.title(),
        test.status(),
        test.cause(),
        test.differences());
  }
}
