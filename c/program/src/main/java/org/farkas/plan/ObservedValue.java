package org.farkas.plan;

import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall.Contents;
import org.jspecify.annotations.Nullable;

/**
 * A result or an object after a run.
 *
 * @param unknown the bytes that no check compares; the set is not to be changed
 * @param detail what the machine knows beyond that: inexact numbers, and pointers to other memory
 */
public record ObservedValue(ObjectValue value, BitSet unknown, Optional<Contents> detail) {
  /** Whether the values differ in a part that both runs know. */
  boolean differsFrom(ObservedValue other) {
    return differ(value, unknown, other.value, other.unknown)
        || differ(detail.orElse(null), other.detail.orElse(null));
  }

  /** False if one of the contents is not known. */
  static boolean differ(@Nullable Contents one, @Nullable Contents other) {
    return one != null
        && other != null
        && differ(one.value(), one.unknown(), other.value(), other.unknown());
  }

  private static boolean differ(
      ObjectValue one, BitSet unknown, ObjectValue other, BitSet unknownInOther) {
    if (one.equals(other)) {
      return false;
    }
    IntPredicate known = at -> !unknown.get(at) && !unknownInOther.get(at);
    return IntStream.range(0, Math.min(one.sizeBytes(), other.sizeBytes()))
            .anyMatch(
                at ->
                    one.byteAt(at) != other.byteAt(at)
                        && known.test(at)
                        && !(mayBeZero(one, at) && mayBeZero(other, at)))
        || Stream.concat(one.pointers().keySet().stream(), other.pointers().keySet().stream())
            .anyMatch(
                at ->
                    known.test(Math.toIntExact(at))
                        && !one.targetAt(at).equals(other.targetAt(at)));
  }

  /** Whether a byte may hold the sign of a floating-point zero, which checks ignore. */
  private static boolean mayBeZero(ObjectValue value, int at) {
    int start = at + 1 - Float.BYTES;
    return start % Float.BYTES == 0 && value.bits((long) start * Byte.SIZE, Float.SIZE - 1) == 0;
  }
}
