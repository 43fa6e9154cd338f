package org.farkas.frontend.clang.instrument;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the recorder of calls where the pointers of each type lie. The table is an array of
 * numbers. A type is its size, the number of its pointers, and for each of them the offset and the
 * index of the pointee's type. A list of types is its length and their indexes.
 */
@NullMarked
final class PointerTable {
  private static final int MAX_POINTERS = 64;
  private static final long MAX_BYTES = 1 << 24;

  /** Indexes: plain bytes, and memory of unknown type, whose words are followed two levels deep. */
  private static final int BYTES = 0;

  private static final int WORDS = 2;
  private static final int UNKNOWN = 6;

  private final List<Integer> numbers;
  private final Map<CType, Integer> indexes = new HashMap<>();

  /** The types that pointers name, by the places of their indexes, until they are entered. */
  private final Deque<Map.Entry<Integer, CType>> pending = new ArrayDeque<>();

  PointerTable(int pointerBytes) {
    numbers = new ArrayList<>(List.of(1, 0, pointerBytes, 1, 0, BYTES, pointerBytes, 1, 0, WORDS));
  }

  /** Enters a list of types, and returns its index. */
  int list(List<CType> types) {
    int index = numbers.size();
    numbers.add(types.size());
    types.forEach(this::refer);
    while (!pending.isEmpty()) {
      Map.Entry<Integer, CType> next = pending.remove();
      numbers.set(next.getKey(), indexes.computeIfAbsent(next.getValue(), this::enter));
    }
    return index;
  }

  private void refer(CType type) {
    pending.add(Map.entry(numbers.size(), type));
    numbers.add(BYTES);
  }

  private int enter(CType type) {
    if (type.sizeBytes() <= 0) {
      return UNKNOWN;
    }
    SortedMap<Long, CType> pointees = new TreeMap<>();
    collect(type, 0, pointees);
    int index = numbers.size();
    numbers.addAll(List.of((int) Math.min(type.sizeBytes(), MAX_BYTES), pointees.size()));
    pointees.forEach(
        (offset, pointee) -> {
          numbers.add(offset.intValue());
          refer(pointee);
        });
    return index;
  }

  private static void collect(CType type, long offset, SortedMap<Long, CType> pointees) {
    if (pointees.size() >= MAX_POINTERS || offset >= MAX_BYTES) {
      return;
    }
    switch (type) {
      case CType.Pointer pointer
          when !(pointer.pointee() instanceof CType.Function
              || pointer.pointee() instanceof CType.Opaque) ->
          // The pointers of a union may have several types.
          pointees.merge(
              offset,
              pointer.pointee(),
              (one, other) -> one.equals(other) ? one : new CType.Void());
      case CType.Array(CType element, long count) when element.containsPointer() -> {
        for (int i = 0; i < Math.min(count, MAX_POINTERS / 4); i++) {
          collect(element, offset + i * element.sizeBytes(), pointees);
        }
      }
      case CType.Record record ->
          record
              .fields()
              .forEach(field -> collect(field.type(), offset + field.offsetBits() / 8, pointees));
      default -> {}
    }
  }

  /** The table as the initialiser of an array. */
  String text() {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
  }
}
