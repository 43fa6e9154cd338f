package org.farkas.search.shrink;

import java.util.List;
import java.util.function.Predicate;
import org.farkas.base.reduce.Reducer;
import org.farkas.source.CallHistory;
import org.farkas.testcase.HistoryInputs;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Makes the {@link CallHistory call sequences} of a test as short as a predicate allows. */
@NullMarked
public final class HistoryShrinker {
  private final Predicate<InputVector> holds;
  private HistoryInputs best;

  private HistoryShrinker(HistoryInputs start, Predicate<InputVector> holds) {
    this.best = start;
    this.holds = holds;
  }

  /** Returns the same inputs if no shorter ones will do. */
  public static InputVector shortened(
      List<CallHistory> histories, InputVector inputs, Predicate<InputVector> holds) {
    InputVector result = inputs;
    for (CallHistory history : histories) {
      HistoryShrinker shrinker = new HistoryShrinker(new HistoryInputs(history, result), holds);
      shrinker.shrink();
      result = shrinker.best.inputs();
    }
    return result;
  }

  private void shrink() {
    attempt(best.without(best.size(), best.history().length()));
    dropCalls();
    for (int position = best.size() - 1; position > 0; position--) {
      join(position);
    }
    for (int position = 0; position < best.size(); position++) {
      repeatLess(position);
    }
    dropCalls();
  }

  private boolean attempt(HistoryInputs candidate) {
    boolean better = !candidate.inputs().equals(best.inputs()) && holds.test(candidate.inputs());
    best = better ? candidate : best;
    return better;
  }

  /** Long parts go first. Pairs go at any position, because one call may undo another. */
  private void dropCalls() {
    Reducer.removeFromStart(
        () -> best.size(),
        best.size(),
        /* everyPair= */ true,
        (from, to) -> attempt(best.without(from, to)));
  }

  /** Turns a call into repetitions of the last earlier one of the same method. */
  private void join(int position) {
    int calls = best.history().calls();
    for (int earlier = position - 1; earlier >= 0; earlier--) {
      if (best.get(calls, earlier) == best.get(calls, position)) {
        int times = Math.min(count(earlier) + count(position), CallHistory.MOST_CALLS);
        HistoryInputs joined = best.without(position, position + 1);
        if (!attempt(withTimes(joined, earlier, times))) {
          attempt(withTimes(joined, earlier, -times));
        }
        return;
      }
    }
  }

  private void repeatLess(int position) {
    if (best.times(position) == 0 || attempt(withTimes(best, position, 0))) {
      return;
    }
    attempt(withTimes(best, position, count(position)));
    int sign = Integer.signum(best.times(position));
    Reducer.least(
        1, count(position), times -> attempt(withTimes(best, position, sign * (int) times)));
  }

  private int count(int position) {
    return Math.max(1, Math.abs(best.times(position)));
  }

  private static HistoryInputs withTimes(HistoryInputs inputs, int position, int times) {
    return inputs.with(inputs.history().times(), position, times & 0xffff);
  }
}
