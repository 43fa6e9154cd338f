package org.farkas.report;

import java.util.List;
import java.util.Map;
import org.farkas.base.ContentHash;
import org.farkas.base.json.RecordJson;
import org.jspecify.annotations.NullMarked;

/**
 * The coverage and the paths of a {@link BoardRun}, measured with an instrumented build; see {@code
 * docs/internals/formats/board-coverage.md}. Paths of suites are relative to the output folder.
 *
 * @param run the {@linkplain #hashOf hash} of the run that decided which tests pass
 */
@NullMarked
public record BoardTrace(
    int format, String board, BoardRun.Compiler compiler, String run, List<Suite> suites) {
  public static final int FORMAT = 1;

  /** Added to the number of a test that stands in the library suite of the file. */
  public static final int LIBRARY = 100_000;

  /** What follows the word "test". */
  public static String testName(int number) {
    return number > LIBRARY ? (number - LIBRARY) + " of the library" : String.valueOf(number);
  }

  public BoardTrace {
    suites = List.copyOf(suites);
  }

  /** What the board shows of a target. Of several results for one target, the first one wins. */
  public enum Status {
    /** It is proved infeasible, but a test reaches it. */
    CONTRADICTED,
    /** A passing test reaches it. */
    CONFIRMED,
    NOT_CONFIRMED,
    NOT_MEASURED
  }

  /**
   * One suite.
   *
   * @param folder holds its results
   * @param hashes by path, the SHA-256 of the sources whose targets were measured
   * @param notes what could not be measured or compared, and why
   */
  public record Suite(
      String folder,
      String file,
      Map<String, String> hashes,
      List<Target> targets,
      List<PathDifference> differences,
      List<String> notes) {}

  /**
   * An item of {@code result.json}.
   *
   * @param required whether the suite covers it on the host
   * @param reason empty if it is confirmed
   * @param tests the numbers of the tests that confirm or contradict it
   */
  public record Target(
      String key,
      String file,
      int line,
      String text,
      String outcome,
      boolean required,
      Status status,
      String reason,
      List<Integer> tests) {
    public String title() {
      return "%s:%d: `%s` %s".formatted(file, line, text, outcome).strip();
    }
  }

  /** An evaluated decision, switch or mark. The end of a path has an empty {@code file}. */
  public record Step(String file, int line, int column, String text, String outcome) {
    public static final Step END = new Step("", 0, 0, "", "");

    public boolean samePlace(Step other) {
      return file.equals(other.file)
          && line == other.line
          && column == other.column
          && text.equals(other.text);
    }

    private String action() {
      return file.isEmpty()
          ? "the path ends"
          : "it goes on to %s:%d: `%s` %s".formatted(file, line, text, outcome);
    }
  }

  /**
   * Where the path of a test first differs.
   *
   * @param equalSteps the number of steps before it
   * @param sameOutcomes whether both paths have the same length and the same set of steps
   */
  public record PathDifference(
      int test, String title, long equalSteps, Step host, Step board, boolean sameOutcomes) {
    public String text() {
      String hint =
          " (the same outcomes in another order, as when compilers order arguments differently)";
      return firstSteps() + (sameOutcomes && !host.samePlace(board) ? hint : "");
    }

    private String firstSteps() {
      return host.samePlace(board)
          ? "path differs at step %d, %s:%d: `%s` is %s on the host, but %s on the board"
              .formatted(
                  equalSteps + 1, host.file, host.line, host.text, host.outcome, board.outcome)
          : "path differs at step %d: on the host %s; on the board %s"
              .formatted(equalSteps + 1, host.action(), board.action());
    }
  }

  public static String hashOf(BoardRun run) {
    return new ContentHash().add(RecordJson.write(run)).toString();
  }

  /** Whether the board has reached a target that is proved infeasible. */
  public boolean contradicts() {
    return suites.stream()
        .flatMap(suite -> suite.targets().stream())
        .anyMatch(target -> target.status() == Status.CONTRADICTED);
  }
}
