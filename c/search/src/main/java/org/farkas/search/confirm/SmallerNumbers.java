package org.farkas.search.confirm;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.search.shrink.InputCell;
import org.farkas.source.CType;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;

/**
 * Inputs like those of a run that takes too long, but with smaller numbers: a loop that counts to
 * two billion has mostly shown all it has after some thousand iterations.
 */
final class SmallerNumbers {
  private static final List<Long> MAGNITUDES = List.of(1L << 9, 1L << 14);

  /** Of so many large numbers each is tried alone, for the others may be what leads to the loop. */
  private static final int MOST_ALONE = 3;

  private SmallerNumbers() {}

  /** At most eight inputs, the smallest first; they need not keep to the user's ranges. */
  static List<InputVector> of(InputVector inputs) {
    List<InputCell> large = large(inputs);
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

  private static List<InputCell> large(InputVector inputs) {
    Set<String> addresses = BaseAddresses.of(inputs.layout()).keySet();
    return inputs.layout().objects().stream()
        .filter(object -> !(object.origin() instanceof InputObject.InitialVariable))
        .flatMap(InputCell::of)
        .filter(
            it -> it.cell().type() instanceof CType.Int && !addresses.contains(it.cell().path()))
        .filter(it -> it.cell().bitWidth() == Integer.SIZE || it.cell().bitWidth() == Long.SIZE)
        .filter(
            it -> it.number(inputs).abs().compareTo(BigInteger.valueOf(MAGNITUDES.getLast())) > 0)
        .toList();
  }

  private static InputVector with(InputVector inputs, List<InputCell> cells, long magnitude) {
    return InputCell.with(inputs, cells, i -> cells.get(i).number(inputs).signum() * magnitude);
  }
}
