package org.farkas.solve.milp;

import static org.farkas.expr.Bits.powerOfTwo;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The bitwise AND in linear form. OR and XOR follow from it: a + b = (a | b) + (a & b). */
@NullMarked
final class BitwiseAnd {
  private BitwiseAnd() {}

  /** With a constant: the sum of the runs of bits that the mask keeps. */
  static LinearValue masked(LinearValue value, BigInteger mask, int widthBits) {
    LinearValue sum = LinearValue.of(Linear.ZERO);
    BigInteger rest = mask;
    while (rest.signum() != 0) {
      int low = rest.getLowestSetBit();
      int end = rest.add(powerOfTwo(low)).getLowestSetBit();
      LinearValue upper = value.floorDivided(powerOfTwo(low));
      LinearValue run = end == widthBits ? upper : upper.unsigned(end - low);
      sum = sum.plus(run.times(powerOfTwo(low)));
      rest = rest.shiftRight(end).shiftLeft(end);
    }
    return sum;
  }

  /** Of two signed values, with a 0-1 variable for each bit that their bounds need. */
  static LinearValue of(LinearValue left, LinearValue right) {
    if (bits(left) == 1) {
      return selected(left, right);
    }
    if (bits(right) == 1) {
      return selected(right, left);
    }
    int bits = Math.max(bits(left), bits(right));
    List<Linear> ones = new ArrayList<>();
    List<Linear> others = new ArrayList<>();
    List<Linear> results = new ArrayList<>();
    List<Formula> rows = new ArrayList<>(List.of(left.valid(), right.valid()));
    for (int i = 0; i < bits; i++) {
      Linear one = Linear.of(Variable.binary());
      Linear other = Linear.of(Variable.binary());
      Linear both = Linear.of(Variable.binary());
      rows.add(Formula.between(one.plus(other).plus(-1), both, one));
      rows.add(Formula.atMost(both, other));
      BigInteger weight = BigInteger.valueOf(i == bits - 1 ? -1 : 1).shiftLeft(i);
      ones.add(one.times(weight));
      others.add(other.times(weight));
      results.add(both.times(weight));
    }
    rows.add(Formula.equal(left.sum(), Linear.sum(ones)));
    rows.add(Formula.equal(right.sum(), Linear.sum(others)));
    return new LinearValue(Linear.sum(results), Formula.all(rows.toArray(Formula[]::new)));
  }

  /** A value or zero, by a mask that is -1 or 0, as code without branches writes a choice. */
  private static LinearValue selected(LinearValue mask, LinearValue value) {
    return LinearValue.choice(
        Formula.all(mask.valid(), Formula.less(mask.sum(), Linear.ZERO)),
        value,
        Formula.all(mask.valid(), Formula.atMost(Linear.ZERO, mask.sum())),
        LinearValue.of(Linear.ZERO));
  }

  /** The width of the narrowest signed type that holds a value. */
  private static int bits(LinearValue value) {
    return 1 + Math.max(value.sum().min().bitLength(), value.sum().max().bitLength());
  }
}
