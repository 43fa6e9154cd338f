package org.farkas.search.shrink;

import java.util.List;
import java.util.function.Predicate;
import org.farkas.base.Bisection;
import org.farkas.base.reduce.Reducer;
import org.farkas.source.cpp.CallHistory;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.calls.CallList;
import org.farkas.testcase.calls.HistoryInputs;
import org.jspecify.annotations.NullMarked;

/** Makes the calls of a test as few as a predicate allows. */
@NullMarked
public final class CallShrinker {
  private final Predicate<InputVector> holds;
  private CallList best;

  private CallShrinker(CallList start, Predicate<InputVector> holds) {
    this.best = start;
    this.holds = holds;
  }

  /** Returns the same inputs if no fewer calls will do. */
  public static InputVector shortened(CallList calls, Predicate<InputVector> holds) {
    return new CallShrinker(calls, holds).shrink();
  }

  /** Shortens each history of a C++ entry, and clears what follows its end. */
  public static InputVector shortened(
      List<CallHistory> histories, InputVector inputs, Predicate<InputVector> holds) {
    InputVector result = inputs;
    for (CallHistory history : histories) {
      CallList calls = new HistoryInputs(history, result);
      CallShrinker shrinker = new CallShrinker(calls, holds);
      shrinker.attempt(calls.without(calls.size(), history.length()));
      result = shrinker.shrink();
    }
    return result;
  }

  private InputVector shrink() {
    dropCalls();
    CallList needed = best;
    for (int position = best.size() - 1; position > 0; position--) {
      attemptAny(best.joining(position));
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
    attemptAny(best.repeating(position, best.count(position)));
    var _ =
        Bisection.least(best.count(position), count -> attemptAny(best.repeating(position, count)));
  }

  private boolean attemptAny(List<CallList> candidates) {
    return candidates.stream().anyMatch(this::attempt);
  }

  private boolean attempt(CallList candidate) {
    boolean better = !candidate.equals(best) && holds.test(candidate.inputs());
    best = better ? candidate : best;
    return better;
  }
}
