package org.farkas.search.shrink;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/**
 * Clears all parts of a test's inputs that its run does not touch, in one step. A random input
 * fills hundreds of structures and callbacks, and trying them one by one takes too long.
 */
@NullMarked
public final class UnusedInputs {
  /** An input with more values that are not zero takes dozens of lines to set up and watch. */
  private static final int MANY_VALUES = 12;

  private UnusedInputs() {}

  /** Whether inputs are so long that clearing pays even after the budget has ended. */
  public static boolean isBulky(InputVector inputs) {
    return values(inputs) > MANY_VALUES;
  }

  /** Whether a pointer points to several structures only because their number is a guess. */
  public static boolean hasSpareStructures(InputVector inputs) {
    return inputs.layout().objects().stream()
        .anyMatch(
            it -> it.guessedCount() && it.count() > 1 && it.elementType() instanceof CType.Record);
  }

  /** Roughly how many values in memory a test must set. */
  public static long values(InputVector inputs) {
    long values = 0;
    for (int id = 0; id < inputs.objectCount(); id++) {
      if (isMemory(inputs.object(id))) {
        ObjectValue value = inputs.values().get(id);
        values += value.pointers().values().stream().filter(UnusedInputs::isSet).count();
        values += BitSet.valueOf(value.bytes()).cardinality() / Short.SIZE;
      }
    }
    return values;
  }

  /**
   * The inputs with NULL and the plainest numbers where they are not used.
   *
   * @param accessed by object id, the bytes that the run reads or writes
   */
  public static InputVector cleared(InputVector inputs, List<BitSet> accessed, PlainValues plain) {
    List<ObjectValue> values = new ArrayList<>(inputs.values());
    for (int id = 0; id < Math.min(inputs.objectCount(), accessed.size()); id++) {
      if (isMemory(inputs.object(id))) {
        values.set(id, cleared(inputs.object(id), values.get(id), accessed.get(id), plain));
      }
    }
    return inputs.withValues(values);
  }

  static ObjectValue cleared(
      InputObject object, ObjectValue value, BitSet accessed, PlainValues plain) {
    byte[] bytes = value.bytes();
    SortedMap<Long, PointerTarget> pointers = new TreeMap<>(value.pointers());
    BitSet kept = (BitSet) accessed.clone();
    for (PointerSlot slot : object.slots()) {
      int start = Math.toIntExact(slot.offsetBytes());
      int end = start + Math.toIntExact(slot.type().sizeBytes());
      boolean nullable = slot.choices().contains(new PointerTarget.Null());
      if (nullable && isSet(slot.in(value)) && accessed.get(start, end).isEmpty()) {
        slot.put(new PointerTarget.Null(), bytes, pointers);
      }
      if (pointers.containsKey(slot.offsetBytes())) {
        kept.set(start, end); // the other members of a union
      }
    }
    for (ScalarCell cell : ScalarCell.of(object)) {
      int start = Math.toIntExact(cell.bitOffset() / Byte.SIZE);
      int end = Math.toIntExact(Math.ceilDiv(cell.bitOffset() + cell.bitWidth(), Byte.SIZE));
      if (cell.bitWidth() <= Long.SIZE && cell.get(value) != 0 && kept.get(start, end).isEmpty()) {
        plain.plainest(cell).ifPresent(bits -> cell.put(bytes, bits));
      }
    }
    return new ObjectValue(bytes, pointers);
  }

  /** The inputs with each guessed array cut after its last accessed element. */
  public static InputVector shortened(InputVector inputs, List<BitSet> accessed) {
    InputVector result = inputs;
    for (int id = 0; id < Math.min(inputs.objectCount(), accessed.size()); id++) {
      InputObject object = inputs.object(id);
      long count =
          Math.max(
              1,
              Math.ceilDiv(accessed.get(id).length(), Math.max(1, object.elementType().sizeBytes()))
                  + (object.terminated() ? 1 : 0));
      if (isMemory(object) && object.guessedCount() && count < object.count()) {
        result = Shortening.of(result, id, count).orElse(result);
      }
    }
    return result;
  }

  private static boolean isSet(PointerTarget target) {
    return !(target instanceof PointerTarget.Null || target instanceof PointerTarget.Number);
  }

  /** Arguments and the results of stubs are passed, not accessed. */
  private static boolean isMemory(InputObject object) {
    return !object.holdsInput()
        && (object.origin() instanceof InputObject.Pointee
            || object.origin() instanceof InputObject.Global);
  }
}
