package org.farkas.testcase;

import java.util.BitSet;
import java.util.Map;
import java.util.Optional;

/**
 * A call of a function without source, as a run made it.
 *
 * @param function the stub's IR name
 * @param values by parameter index, all arguments, as far as they are known; of variable ones, the
 *     first of type {@code int}
 * @param pointees by parameter index, the first bytes that a pointer points to during the call
 * @param setUp whether the test's set-up makes the call, before the function under test runs
 */
public record ObservedCall(
    String function,
    Map<Integer, Contents> values,
    Map<Integer, Contents> pointees,
    boolean setUp) {

  /** The same call, of whose arguments nothing is known. */
  public ObservedCall withoutArguments() {
    return new ObservedCall(function, Map.of(), Map.of(), setUp);
  }

  /**
   * A value or a piece of memory, without a type. The sets are not to be changed.
   *
   * @param unknown bytes that cannot be compared exactly
   * @param computed bytes that depend on results of {@code sin}, {@code exp} and the like, and on
   *     nothing else that is unknown; those that small errors in these results change are unknown
   * @param single whether such a result has only the precision of {@code float}
   */
  public record Contents(ObjectValue value, BitSet unknown, BitSet computed, boolean single) {
    /** How many bytes from an offset on are known, and are no part of a pointer. */
    public int knownBytes(int from) {
      int end = unknown.nextSetBit(from);
      end = end < 0 ? value.sizeBytes() : end;
      for (Map.Entry<Long, PointerTarget> each : value.pointers().tailMap((long) from).entrySet()) {
        if (!(each.getValue() instanceof PointerTarget.Null)) {
          end = Math.min(end, each.getKey().intValue());
        }
      }
      return Math.max(0, end - from);
    }

    /** The length of the string at an offset; empty if its bytes or its NUL are not known. */
    public Optional<Integer> stringLength(int from) {
      int known = knownBytes(from);
      for (int i = 0; i < known; i++) {
        if (value.byteAt(from + i) == 0) {
          return Optional.of(i);
        }
      }
      return Optional.empty();
    }
  }
}
