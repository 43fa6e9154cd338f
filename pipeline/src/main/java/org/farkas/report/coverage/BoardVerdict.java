package org.farkas.report.coverage;

import java.util.stream.Collectors;
import org.farkas.report.BoardTrace;
import org.jspecify.annotations.NullMarked;

/**
 * What one board shows of a target.
 *
 * @param required whether a suite covers the target on the host
 * @param detail the tests that confirm it, or else the reason
 */
@NullMarked
public record BoardVerdict(
    String board, BoardTrace.Status status, boolean required, String detail) {
  /** Merges the verdicts of several suites. Those that cover the target give the reason. */
  public BoardVerdict with(BoardVerdict other) {
    BoardVerdict first =
        !reached() && !other.reached() && required != other.required
            ? (required ? this : other)
            : (status.compareTo(other.status) <= 0 ? this : other);
    return new BoardVerdict(board, first.status, required || other.required, first.detail);
  }

  public static BoardVerdict of(String board, String suite, BoardTrace.Target target) {
    String tests =
        (target.tests().size() == 1 ? "test " : "tests ")
            + target.tests().stream()
                .limit(5)
                .map(BoardTrace::testName)
                .collect(Collectors.joining(", "))
            + (target.tests().size() > 5 ? ", ..." : "")
            + " of "
            + suite;
    String detail =
        switch (target.status()) {
          case CONFIRMED -> tests;
          case CONTRADICTED -> tests + "; " + target.reason();
          case NOT_CONFIRMED, NOT_MEASURED -> target.reason();
        };
    return new BoardVerdict(board, target.status(), target.required(), detail);
  }

  private boolean reached() {
    return confirmed() || status == BoardTrace.Status.CONTRADICTED;
  }

  public boolean confirmed() {
    return status == BoardTrace.Status.CONFIRMED;
  }

  public boolean failed() {
    return status == BoardTrace.Status.CONTRADICTED
        || (required && status == BoardTrace.Status.NOT_CONFIRMED);
  }

  public String label() {
    return switch (status) {
      case CONTRADICTED -> "REACHED, BUT PROVED INFEASIBLE";
      case CONFIRMED -> required ? "confirmed" : "reached";
      case NOT_CONFIRMED -> required ? "not confirmed" : "not reached";
      case NOT_MEASURED -> "not measured";
    };
  }
}
