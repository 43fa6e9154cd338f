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
 * @param firstUndefined the kind of the first of them, as the harness numbers it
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

  private static final List<String> UNDEFINED =
      List.of(
          "a shift is out of range",
          "an index is outside its array",
          "it uses a null or misaligned pointer",
          "pointer arithmetic overflows, or starts at a null pointer",
          "the length of an array is not positive",
          "a bool or enumeration has an invalid value",
          "a library function gets a null pointer",
          "an integer operation overflows",
          "a built-in function gets an invalid argument",
          "it frees an input, which is a variable in a test");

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
    return Optional.of(undefinedBehaviour(firstUndefined)).filter(_ -> undefinedOperations > 0);
  }

  /** What a check has found, by the run-time's number for it. */
  public static String undefinedBehaviour(int check) {
    return UNDEFINED.get(Math.floorMod(check, UNDEFINED.size()));
  }
}
