package org.farkas.strategy.simplify;

import java.util.List;
import java.util.function.Predicate;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.PathEnd;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/**
 * What of a run must stay as it was.
 *
 * @param shown holds of the decisions that a run must show
 * @param mutants the boundaries whose mutants it kills
 * @param faithful whether its stubs follow their summaries
 * @param failures how many stubs and allocations may fail
 */
@NullMarked
record Essence(
    PathEnd end,
    Predicate<Observations> shown,
    List<Target> mutants,
    boolean faithful,
    int failures) {
  boolean isIn(PathEnd other, Observations seen) {
    return sameEnd(other) && shown.test(seen);
  }

  Essence withFailures(int most) {
    return new Essence(end, shown, mutants, faithful, most);
  }

  private boolean sameEnd(PathEnd other) {
    return switch (end) {
      case PathEnd.Returned _, PathEnd.Exited _, PathEnd.Aborted _ -> end.equals(other);
      case PathEnd.Undefined u ->
          other instanceof PathEnd.Undefined o
              && u.kind() == o.kind()
              && u.where().equals(o.where())
              && u.guessedSubject().equals(o.guessedSubject());
      case PathEnd.Cut cut when cut.stopped() -> end.equals(other);
      // Where the machine itself gave up there is nothing to compare.
      case PathEnd.Unsupported _, PathEnd.Bound _, PathEnd.Approximate _, PathEnd.Cut _ -> false;
    };
  }
}
