package org.farkas.exec.memory;

import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** An immutable set of offsets, stored as disjoint ranges. An end is exclusive. */
@NullMarked
final class ByteRanges {
  static final ByteRanges NONE = new ByteRanges(new TreeMap<>());

  /** By the start of a range, its end. */
  private final NavigableMap<Integer, Integer> ends;

  private ByteRanges(NavigableMap<Integer, Integer> ends) {
    this.ends = ends;
  }

  /** The offsets below {@code size} that a set lacks. */
  static ByteRanges outside(BitSet set, int size) {
    NavigableMap<Integer, Integer> ends = new TreeMap<>();
    int from = set.nextClearBit(0);
    while (from < size) {
      int next = set.nextSetBit(from);
      int to = next < 0 ? size : next;
      ends.put(from, to);
      from = set.nextClearBit(to);
    }
    return new ByteRanges(ends);
  }

  ByteRanges with(int from, int to) {
    NavigableMap<Integer, Integer> more = new TreeMap<>(ends);
    Map.Entry<Integer, Integer> before = more.floorEntry(from);
    int start = before != null && before.getValue() >= from ? before.getKey() : from;
    NavigableMap<Integer, Integer> joined = more.subMap(start, true, to, true);
    int end = joined.values().stream().reduce(to, Math::max);
    joined.clear();
    more.put(start, end);
    return new ByteRanges(more);
  }

  boolean contains(int from, int to) {
    return containedUntil(from) >= to;
  }

  /** The end of the range that contains an offset; the offset itself if there is none. */
  int containedUntil(int offset) {
    Map.Entry<Integer, Integer> range = ends.floorEntry(offset);
    return range == null ? offset : Math.max(offset, range.getValue());
  }

  /** The start of the first range after an offset. */
  int nextStart(int offset) {
    return Objects.requireNonNullElse(ends.higherKey(offset), Integer.MAX_VALUE);
  }

  BitSet bits() {
    BitSet bits = new BitSet();
    ends.forEach((from, to) -> bits.set(from.intValue(), to.intValue()));
    return bits;
  }
}
