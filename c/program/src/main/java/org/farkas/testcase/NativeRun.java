package org.farkas.testcase;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.farkas.model.RunEnd;
import org.farkas.trace.Trace;

/**
 * What the real program did on an input vector.
 *
 * @param returned the returned value, if the unit returned one
 * @param after by object id, the input objects' contents after the run (empty unless it returned or
 *     exited)
 * @param variables by IR name, the mutable variables with static storage duration after the run
 * @param stubCalls number of calls per stub
 * @param undefinedOperations how often a check of UBSan failed, for undefined behaviour that the
 *     machine does not detect
 * @param firstUndefined the code of the first; see {@link FailedCheck}
 */
public record NativeRun(
    RunEnd end,
    Trace trace,
    Optional<ObjectValue> returned,
    List<ObjectValue> after,
    SortedMap<String, ObjectValue> variables,
    SortedMap<String, Integer> stubCalls,
    long nanos,
    int undefinedOperations,
    int firstUndefined) {

  /** A run in which no check of UBSan failed. */
  public NativeRun(
      RunEnd end,
      Trace trace,
      Optional<ObjectValue> returned,
      List<ObjectValue> after,
      SortedMap<String, ObjectValue> variables,
      SortedMap<String, Integer> stubCalls,
      long nanos) {
    this(end, trace, returned, after, variables, stubCalls, nanos, 0, 0);
  }

  /** What the first check of UBSan that failed says. The unit may have overwritten its number. */
  public Optional<String> undefinedBehaviour() {
    return failedCheck().map(FailedCheck::text);
  }

  public Optional<FailedCheck> failedCheck() {
    return Optional.of(new FailedCheck(firstUndefined)).filter(_ -> undefinedOperations > 0);
  }
}
