package org.farkas.report;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The outcome of {@code farkas doctor --qualify} for one board; see {@code
 * docs/guides/firmware-and-boards.md}.
 *
 * @param version of Farkas
 * @param build tells builds of one version apart; empty if Farkas ran from class files
 * @param date in UTC
 * @param board its name, or {@link BoardRun#HOST}
 * @param flags of the compiler, with which the tests were generated
 * @param programs by file name, the text of each program with its expected verdicts
 */
@NullMarked
public record Qualification(
    int format,
    String version,
    String build,
    String date,
    String board,
    BoardRun.Compiler compiler,
    String buildCommand,
    String runCommand,
    List<String> flags,
    List<Check> checks,
    Map<String, String> programs) {
  public static final int FORMAT = 1;

  /** Holds one file for each board, in the output folder. */
  public static final String FOLDER = "runs/qualification";

  /** The topic of the checks that compare Farkas's data model with the board's. */
  public static final String DATA_MODEL = "data model";

  /** The result of a check. */
  public enum Result {
    PASSED,
    FAILED,
    /** It is about proofs, and Farkas makes none for this board. */
    NOT_APPLICABLE;

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** One comparison of a known result with the observed one. */
  public record Check(String topic, String name, String expected, String actual, Result result) {
    public static Check of(String topic, String name, String expected, String actual) {
      return new Check(
          topic, name, expected, actual, expected.equals(actual) ? Result.PASSED : Result.FAILED);
    }

    public boolean failed() {
      return result == Result.FAILED;
    }
  }

  /** The path of a board's file in the output folder. */
  public static String path(String board) {
    return FOLDER + "/" + board + ".json";
  }

  public boolean passed() {
    return count(checks, Result.PASSED) > 0 && count(checks, Result.FAILED) == 0;
  }

  /** Such as {@code 80 passed, 1 failed}. */
  public String totals() {
    return totalsOf(checks);
  }

  public static String totalsOf(List<Check> checks) {
    return Stream.of(Result.values())
        .filter(each -> each == Result.PASSED || count(checks, each) > 0)
        .map(each -> count(checks, each) + " " + each.label())
        .collect(Collectors.joining(", "));
  }

  private static long count(List<Check> checks, Result result) {
    return checks.stream().filter(each -> each.result() == result).count();
  }
}
