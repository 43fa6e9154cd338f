package org.farkas.search.shrink;

import java.util.function.Predicate;
import org.farkas.base.Bisection;
import org.farkas.base.reduce.Reducer;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.calls.CountedSteps;
import org.jspecify.annotations.NullMarked;

/** Makes the calls of a test as few as a predicate allows. */
@NullMarked
public final class CallShrinker {
  private final Predicate<InputVector> holds;
  private CountedSteps best;

  private CallShrinker(CountedSteps start, Predicate<InputVector> holds) {
    this.best = start;
    this.holds = holds;
  }

  /** Returns the same inputs if no fewer calls will do. */
  public static InputVector shortened(CountedSteps calls, Predicate<InputVector> holds) {
    return new CallShrinker(calls, holds).shrink();
  }

  private InputVector shrink() {
    dropCalls();
    CountedSteps needed = best;
    for (int position = best.size() - 1; position > 0; position--) {
      best.joining(position).ifPresent(this::attempt);
    }
    for (int position = best.size() - 1; position >= 0; position--) {
      repeatLess(position);
    }
    if (!best.equals(needed)) {
      dropCalls();
    }
    return best.inputs();
  }

  /** Long parts go first. Pairs go at any position, because one call may undo another. */
  private void dropCalls() {
    Reducer.removeFromStart(
        () -> best.size(),
        best.size(),
        /* everyPair= */ true,
        (from, to) -> attempt(best.without(from, to)));
  }

  private void repeatLess(int position) {

    var _ =
        Bisection.least(best.count(position), count -> attempt(best.repeating(position, count)));
  }

  private boolean attempt(CountedSteps candidate) {
    boolean better = !candidate.equals(best) && holds.test(candidate.inputs());
    best = better ? candidate : best;
    return better;
  }
}
