package org.farkas.strategy.fuzz;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.farkas.source.CType;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.fuzz.Field;
import org.jspecify.annotations.NullMarked;

/** The values that the fuzzer may give to a cell. */
@NullMarked
final class CellNumbers {
  static final Field.Numbers TEXT =
      new Field.Numbers(Field.Kind.TEXT, Byte.SIZE, 0, 255, List.of());

  private CellNumbers() {}

  /** Empty if the cell has only one value, or more than 64 bits. */
  static Optional<Field.Numbers> of(ScalarCell cell, Optional<ShapeOptions.Range> range) {
    int bits = cell.valueBits();
    if (cell.bitOffset() % Byte.SIZE + bits > Long.SIZE) {
      return Optional.empty();
    }
    if (cell.type() instanceof CType.Floating) {
      double low =
          range.map(each -> Double.parseDouble(each.low())).orElse(Double.NEGATIVE_INFINITY);
      double high =
          range.map(each -> Double.parseDouble(each.high())).orElse(Double.POSITIVE_INFINITY);
      return Optional.of(
          new Field.Numbers(
              Field.Kind.FLOATING,
              bits,
              Double.doubleToLongBits(low),
              Double.doubleToLongBits(high),
              List.of()));
    }
    if (range.isEmpty() && bits == Byte.SIZE && cell.type().isChar()) {
      return Optional.of(TEXT);
    }
    BigInteger low = range.map(each -> each.lowInteger().max(cell.least())).orElse(cell.least());
    BigInteger high =
        range.map(each -> each.highInteger().min(cell.greatest())).orElse(cell.greatest());
    List<Long> usual =
        cell.type() instanceof CType.Enumeration type
            ? type.constants().stream().map(each -> each.value()).toList()
            : List.of();
    Field.Kind kind = cell.signed() ? Field.Kind.SIGNED : Field.Kind.UNSIGNED;
    return low.compareTo(high) < 0
        ? Optional.of(new Field.Numbers(kind, bits, low.longValue(), high.longValue(), usual))
        : Optional.empty();
  }

  /** An index into so many choices. */
  static Field.Numbers index(int choices) {
    return new Field.Numbers(Field.Kind.UNSIGNED, Integer.SIZE, 0, choices - 1L, List.of());
  }
}
