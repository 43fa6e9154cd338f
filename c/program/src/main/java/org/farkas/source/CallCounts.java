package org.farkas.source;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How often a test may call a function, one call after the other.
 *
 * @param general for functions that have no number of their own
 * @param own by function
 */
public record CallCounts(int general, Map<String, Integer> own) {
  /** Stands for one call, and for repeated calls where static locals keep a target open. */
  private static final int AUTOMATIC = 0;

  /** Stands for one call where the user asks for that, so {@link #automatic} leaves it. */
  public static final int NEVER_REPEATED = -1;

  private static final int AUTOMATIC_CALLS = 10_000;

  /** The longest sequences of different calls where tests may also repeat calls. */
  private static final int BESIDE_REPEATED = 8;

  /** One call, whatever the function. */
  public static final CallCounts ONE = new CallCounts(1, Map.of());

  public CallCounts {
    own = Map.copyOf(own);
  }

  /** The same where tests call one function only once. */
  public CallCounts callingOnce(String function) {
    Map<String, Integer> all = new HashMap<>(own);
    all.put(function, 1);
    return new CallCounts(general, all);
  }

  /** The same where functions without a number of calls are repeated if they need it. */
  public CallCounts automatic() {
    Map<String, Integer> all = new HashMap<>(own);
    all.replaceAll((_, calls) -> calls == 1 ? AUTOMATIC : calls);
    return new CallCounts(general == 1 ? AUTOMATIC : general, all);
  }

  /** Whether these are the counts of a project run. */
  public boolean isAutomatic() {
    return general == AUTOMATIC;
  }

  /** How often the user lets tests call a function. A program's {@code main} is called once. */
  public int asked(String function) {
    return Math.max(1, given(function));
  }

  /** How many calls with arguments of their own a test may make. */
  public int of(String function) {
    return different(given(function));
  }

  /** How many calls a test of {@link RepeatedCalls} may make; 0 if there are no such tests. */
  public int repeated(String function) {
    int calls = given(function);
    return calls == AUTOMATIC ? AUTOMATIC_CALLS : calls > CallSequence.MOST_CALLS ? calls : 0;
  }

  /** Whether any function's calls are repeated, given whether the file has static locals. */
  public boolean repeats(boolean staticLocals) {
    return all()
        .anyMatch(calls -> calls > CallSequence.MOST_CALLS || calls == AUTOMATIC && staticLocals);
  }

  /** The largest number of different calls of any function. */
  public int most() {
    return all().map(CallCounts::different).max(Integer::compare).orElse(1);
  }

  private int given(String function) {
    return function.equals("main") ? 1 : own.getOrDefault(function, general);
  }

  private static int different(int calls) {
    return calls > CallSequence.MOST_CALLS ? BESIDE_REPEATED : Math.max(1, calls);
  }

  private Stream<Integer> all() {
    return Stream.concat(Stream.of(general), own.values().stream());
  }
}
