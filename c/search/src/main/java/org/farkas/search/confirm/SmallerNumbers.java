package org.farkas.search.confirm;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.source.CType;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ScalarCell;

/**
 * Inputs like those of a run that takes too long, but with smaller numbers: a loop that counts to
 * two billion has mostly shown all it has after some thousand iterations.
 */
final class SmallerNumbers {
  private static final List<Long> MAGNITUDES = List.of(1L << 9, 1L << 14);

  /** Of so many large numbers each is tried alone, for the others may be what leads to the loop. */
  private static final int MOST_ALONE = 3;

  private record Large(InputObject object, ScalarCell cell, boolean negative) {}

  private SmallerNumbers() {}

  /** At most eight inputs, the smallest first; they need not keep to the user's ranges. */
  static List<InputVector> of(InputVector inputs) {
    List<Large> large = large(inputs);
    List<InputVector> result = new ArrayList<>();
    for (long magnitude : MAGNITUDES) {
      if (large.size() > 1) {
        result.add(with(inputs, large, magnitude));
      }
      large.stream()
          .limit(MOST_ALONE)
          .forEach(one -> result.add(with(inputs, List.of(one), magnitude)));
    }
    return result;
  }

  private static List<Large> large(InputVector inputs) {
    List<Large> large = new ArrayList<>();
    Set<String> addresses = BaseAddresses.of(inputs.layout()).keySet();
    for (InputObject object : inputs.layout().objects()) {
      if (object.origin() instanceof InputObject.InitialVariable) {
        continue;
      }
      for (ScalarCell cell : ScalarCell.of(object)) {
        if (cell.type() instanceof CType.Int
            && !addresses.contains(cell.path())
            && (cell.bitWidth() == Integer.SIZE || cell.bitWidth() == Long.SIZE)) {
          long bits = cell.get(inputs.values().get(object.id()));
          long value = cell.signed() && cell.bitWidth() == Integer.SIZE ? (int) bits : bits;
          boolean negative = cell.signed() && value < 0;
          if (Long.compareUnsigned(negative ? -value : value, MAGNITUDES.getLast()) > 0) {
            large.add(new Large(object, cell, negative));
          }
        }
      }
    }
    return large;
  }

  private static InputVector with(InputVector inputs, List<Large> numbers, long magnitude) {
    InputVector result = inputs;
    for (Large each : numbers) {
      ObjectValue value = result.values().get(each.object().id());
      result =
          result.with(
              each.object(),
              value.withBits(
                  each.cell().bitOffset(),
                  each.cell().bitWidth(),
                  each.negative() ? -magnitude : magnitude));
    }
    return result;
  }
}
