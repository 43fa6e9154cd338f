package org.farkas.strategy.strengthen;

import java.util.List;
import org.farkas.search.shrink.PlainValues;
import org.farkas.source.CType;
import org.farkas.source.CallHistory;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/** One number among the inputs of a test. */
@NullMarked
record InputCell(int object, ScalarCell cell) {
  boolean floating() {
    return cell.type() instanceof CType.Floating;
  }

  boolean truth() {
    return cell.valueBits() == 1;
  }

  /** Whether readers take it for a character rather than for a byte. */
  boolean character() {
    return cell.type() instanceof CType.Int integer
        && integer.kind() == CType.IntKind.CHAR
        && integer.spelling().matches("(const |volatile )*char");
  }

  /**
   * Whether it has the type of the numbers that tell a C++ entry which calls to make. The bytes
   * that a {@code void *} points to are neither parameters nor results.
   */
  boolean mayBeSelector(InputVector inputs) {
    if (CallHistory.firstGiven(inputs.object(object).elementType()).isPresent()) {
      return true;
    }
    InputObject.Origin origin = inputs.object(object).origin();
    return (origin instanceof InputObject.Parameter || origin instanceof InputObject.StubResult)
        && cell.type() instanceof CType.Int integer
        && integer.kind() == CType.IntKind.OTHER
        && integer.spelling().equals("unsigned char");
  }

  List<Long> enumerators() {
    return cell.type() instanceof CType.Enumeration enumeration
        ? enumeration.constants().stream().map(CType.EnumConstant::value).toList()
        : List.of();
  }

  /** Whether these inputs have it; a shorter object may not. */
  boolean in(InputVector inputs) {
    return object < inputs.objectCount()
        && cell.bitOffset() + cell.bitWidth()
            <= inputs.values().get(object).sizeBytes() * (long) Byte.SIZE;
  }

  /** Whether it means the same in other inputs. */
  boolean isAlike(InputVector own, InputVector other) {
    return in(other) && own.object(object).name().equals(other.object(object).name());
  }

  long bits(InputVector inputs) {
    return cell.get(inputs.values().get(object));
  }

  /** Its value, rounded towards zero if it is a floating one. */
  long integer(InputVector inputs) {
    return floating() ? (long) real(inputs) : PlainValues.integer(cell, bits(inputs)).longValue();
  }

  double real(InputVector inputs) {
    return floating() ? PlainValues.real(cell, bits(inputs)) : integer(inputs);
  }

  /** The bits that hold a number. */
  long encode(double value) {
    return floating() ? PlainValues.bits(cell, value) : encode((long) value);
  }

  long encode(long value) {
    return floating()
        ? PlainValues.bits(cell, (double) value)
        : value & PlainValues.mask(cell.valueBits());
  }

  InputVector with(InputVector inputs, long bits) {
    ObjectValue value = inputs.values().get(object);
    byte[] bytes = value.bytes();
    cell.put(bytes, bits);
    return inputs.withValue(object, new ObjectValue(bytes, value.pointers()));
  }
}
