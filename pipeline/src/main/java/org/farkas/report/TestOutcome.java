package org.farkas.report;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * What became of one test in {@code farkas run}.
 *
 * @param number its place in the suite, from 1
 * @param cause why it did not pass; empty if it passed
 * @param differences the expectations that failed
 */
@NullMarked
public record TestOutcome(
    int number, String title, Status status, String cause, List<Difference> differences) {
  public TestOutcome {
    differences = List.copyOf(differences);
  }

  /** How a test ended. */
  public enum Status {
    PASSED,
    /** It ran, and a value or its ending is not the expected one. */
    DIFFERENT,
    /** A processor fault, a signal or a reset ended it. */
    FAULT,
    TIMEOUT,
    /** The suite cannot run it there, or it does not fit. */
    SKIPPED,
    NOT_BUILT,
    /** The program or the run command gave no result for it. */
    NOT_RUN;

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * An expectation that failed.
   *
   * @param what the place and the expression
   * @param expected the value that Farkas saw when it generated the test
   */
  public record Difference(String what, String expected, String actual) {}

  public static TestOutcome of(int number, String title, Status status, String cause) {
    return new TestOutcome(number, title, status, cause, List.of());
  }

  public TestOutcome numbered(int other) {
    return new TestOutcome(other, title, status, cause, differences);
  }

  public boolean passed() {
    return status == Status.PASSED;
  }
}
