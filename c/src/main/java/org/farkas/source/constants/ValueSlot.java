package org.farkas.source.constants;

import java.util.List;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * Where a program keeps or passes integers. An array or a pointer is one slot with its elements.
 * Functions and variables have their names in the source, qualified in C++.
 */
@NullMarked
public record ValueSlot(Kind kind, String owner, String name) {
  /** The slot of values of which nothing is known. */
  public static final ValueSlot NONE = variable("");

  /** What holds the values. */
  public enum Kind {
    RESULT,
    PARAMETER,
    ARGUMENT,
    VARIABLE,
    MEMBER
  }

  /** What a function returns. */
  public static ValueSlot result(String function) {
    return new ValueSlot(Kind.RESULT, function, "");
  }

  /** A parameter, as the body of its function sees it. */
  public static ValueSlot parameter(String function, int index) {
    return new ValueSlot(Kind.PARAMETER, function, Integer.toString(index));
  }

  /** What callers pass for a parameter, and what they get back through it. */
  public static ValueSlot argument(String function, int index) {
    return new ValueSlot(Kind.ARGUMENT, function, Integer.toString(index));
  }

  /** A variable at file scope. */
  public static ValueSlot variable(String name) {
    return new ValueSlot(Kind.VARIABLE, "", name);
  }

  /** A member of the record that has these named members. Records need not have a name. */
  public static ValueSlot member(List<String> members, String name) {
    return new ValueSlot(Kind.MEMBER, String.join(",", members), name);
  }

  /** A member of a record. */
  public static ValueSlot member(CType.Record record, CType.Field field) {
    return member(
        record.fields().stream().map(CType.Field::name).filter(name -> !name.isEmpty()).toList(),
        field.name());
  }

  /**
   * The slot of a scalar or pointer in an object of this slot.
   *
   * @param type the object's type, or that of its elements
   * @param leaf the type of the scalar, which tells the members of a union apart
   */
  public ValueSlot at(CType type, long offsetBits, CType leaf) {
    long sizeBits = type.sizeBytes() * Byte.SIZE;
    long offset = sizeBits == 0 ? offsetBits : offsetBits % sizeBits;
    if (type instanceof CType.Array array) {
      return at(array.element(), offset, leaf);
    }
    if (!(type instanceof CType.Record record)) {
      return type.equals(leaf) ? this : NONE;
    }
    List<ValueSlot> found =
        record.fields().stream()
            .filter(field -> holds(field, offset))
            .map(field -> member(record, field).at(field.type(), offset - field.offsetBits(), leaf))
            .filter(slot -> !slot.equals(NONE))
            .toList();
    return found.size() == 1 ? found.getFirst() : NONE;
  }

  private static boolean holds(CType.Field field, long offsetBits) {
    long bits = field.bitField() ? field.bitWidth() : field.type().sizeBytes() * Byte.SIZE;
    return offsetBits >= field.offsetBits() && offsetBits < field.offsetBits() + bits;
  }
}
