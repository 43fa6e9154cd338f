package org.farkas.search.shrink;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.farkas.exec.library.LengthNames;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/** One number among the inputs of a test. Shrinkers and searches edit numbers through it. */
@NullMarked
public record InputCell(int object, ScalarCell cell) {
  public boolean floating() {
    return cell.type() instanceof CType.Floating;
  }

  public boolean truth() {
    return cell.valueBits() == 1;
  }

  /** Whether readers take it for a character rather than for a byte. */
  public boolean character() {
    return cell.type() instanceof CType.Int integer
        && integer.kind() == CType.IntKind.CHAR
        && integer.spelling().matches("(const |volatile )*char");
  }

  /** Whether its name is that of a length or size. */
  public boolean length() {
    return LengthNames.isLength(cell.path().replaceAll(".*[.>]", ""));
  }

  public List<Long> enumerators() {
    return cell.type() instanceof CType.Enumeration enumeration
        ? enumeration.constants().stream().map(CType.EnumConstant::value).toList()
        : List.of();
  }

  /** Whether these inputs have it; a shorter object may not. */
  public boolean in(InputVector inputs) {
    return object < inputs.objectCount()
        && cell.bitOffset() + cell.bitWidth()
            <= inputs.values().get(object).sizeBytes() * (long) Byte.SIZE;
  }

  /** Whether it means the same in other inputs. */
  public boolean isAlike(InputVector own, InputVector other) {
    return in(other) && own.object(object).name().equals(other.object(object).name());
  }

  public long bits(InputVector inputs) {
    return cell.get(inputs.values().get(object));
  }

  /** Its value, rounded towards zero if it is a floating one. */
  public long integer(InputVector inputs) {
    return floating() ? (long) real(inputs) : number(inputs).longValue();
  }

  /** The exact value of an integer. */
  public BigInteger number(InputVector inputs) {
    return PlainValues.integer(cell, bits(inputs));
  }

  public double real(InputVector inputs) {
    return floating() ? PlainValues.real(cell, bits(inputs)) : integer(inputs);
  }

  /** The bits that hold a number. */
  public long encode(double value) {
    return floating() ? PlainValues.bits(cell, value) : encode((long) value);
  }

  public long encode(long value) {
    return floating()
        ? PlainValues.bits(cell, (double) value)
        : value & PlainValues.mask(cell.valueBits());
  }

  public InputVector with(InputVector inputs, long bits) {
    return with(inputs, List.of(this), _ -> bits);
  }

  /** The inputs with other bits in several cells. Each object is copied once. */
  public static InputVector with(
      InputVector inputs, List<InputCell> cells, IntToLongFunction bitsByIndex) {
    Map<Integer, byte[]> changed = new HashMap<>();
    for (int i = 0; i < cells.size(); i++) {
      byte[] bytes =
          changed.computeIfAbsent(cells.get(i).object, id -> inputs.values().get(id).bytes());
      cells.get(i).cell.put(bytes, bitsByIndex.applyAsLong(i));
    }
    List<ObjectValue> values = new ArrayList<>(inputs.values());
    changed.forEach(
        (id, bytes) -> values.set(id, new ObjectValue(bytes, values.get(id).pointers())));
    return inputs.withValues(values);
  }

  /** The cells of an object. */
  public static Stream<InputCell> of(InputObject object) {
    return ScalarCell.of(object).stream().map(cell -> new InputCell(object.id(), cell));
  }

  /** Whether a pointer of a union stands in its place. */
  public boolean isHidden(InputVector inputs) {
    ObjectValue contents = inputs.values().get(object);
    return inputs.object(object).slots().stream().anyMatch(slot -> slot.hides(cell, contents));
  }

  /**
   * Whether an integer seems to be the smallest that will do, as the boundary of a comparison is.
   * Three tries spare a bisection.
   */
  public boolean isLeast(InputVector inputs, Predicate<InputVector> holds) {
    if (!(cell.type() instanceof CType.Int type)
        || type.kind() == CType.IntKind.INPUT
        || character()
        || !enumerators().isEmpty()
        || cell.bitWidth() > Long.SIZE) {
      return false;
    }
    long value = integer(inputs);
    long sign = Long.signum(value);
    return sign * value >= 20
        && sign * value < 1 << 15
        && LongStream.of(value - sign, value / 2, value - sign * Long.highestOneBit(sign * value))
            .noneMatch(each -> holds.test(with(inputs, encode(each))));
  }
}
