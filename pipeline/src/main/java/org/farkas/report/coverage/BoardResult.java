package org.farkas.report.coverage;

import java.util.List;
import java.util.stream.Collectors;
import org.farkas.report.BoardRun;
import org.farkas.report.BoardTrace;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/**
 * The stored run on one board. Suites that have changed since then count in no figure but {@code
 * notMeasured}.
 *
 * @param compiler with its version
 * @param required the targets that the suites cover on the host: the sum of the next three
 * @param stale whether a suite or a source has changed since the run
 * @param contradictions the targets that are proved infeasible, but that a test reaches
 * @param differences the tests that do not pass, or take another path than on the host
 */
@NullMarked
public record BoardResult(
    String name,
    String compiler,
    int tests,
    int passed,
    int required,
    int confirmed,
    int notConfirmed,
    int notMeasured,
    boolean stale,
    List<String> contradictions,
    List<Difference> differences,
    List<String> notes) {

  /**
   * How a test differs, with the values of the host and of the board.
   *
   * @param test its suite, number and title
   * @param steps where its paths part; empty for a result
   */
  public record Difference(String test, String text, List<BoardTrace.Step> steps) {
    @Override
    public String toString() {
      return test + ": " + text;
    }
  }

  /** The version line, which usually names the compiler too. */
  public static String describe(BoardRun.Compiler compiler) {
    return compiler.version().contains(compiler.name())
        ? compiler.version()
        : "%s, %s"
            .formatted(
                compiler.name(),
                compiler.version().isEmpty() ? "version unknown" : compiler.version());
  }

  /** Why a test does not pass, with both values of each failed expectation. */
  public static String describe(TestOutcome test) {
    return test.differences().isEmpty()
        ? test.status().label() + ": " + test.cause()
        : test.differences().stream()
            .map(
                each ->
                    "%s is %s on the host, but %s on the board"
                        .formatted(each.what(), withoutRepetition(each.expected()), each.actual()))
            .collect(Collectors.joining("; "));
  }

  /** A suite prints an expected value after its expression, which may be the same number. */
  private static String withoutRepetition(String expected) {
    return expected.replaceFirst("^(\\S+) \\(\\1\\)$", "$1");
  }
}
