package org.farkas.solve.milp;

import static org.farkas.expr.Bits.powerOfTwo;

import java.math.BigInteger;
import org.farkas.expr.Bits;
import org.jspecify.annotations.NullMarked;

/**
 * An integer that a linear sum gives wherever a formula holds. The formula defines the auxiliary
 * variables of the sum and excludes wrap-around. It is false for a value that is not linear.
 */
@NullMarked
record LinearValue(Linear sum, Formula valid) {
  static final LinearValue NON_LINEAR = new LinearValue(Linear.ZERO, Formula.FALSE);

  /** Values of this width and more must not wrap around; narrower ones are reduced exactly. */
  static final int ARITHMETIC_BITS = 32;

  static LinearValue of(Linear sum) {
    return new LinearValue(sum, Formula.TRUE);
  }

  /** One of two values, by formulas that exclude each other. */
  static LinearValue choice(Formula first, LinearValue one, Formula second, LinearValue other) {
    Linear result =
        Linear.of(
            Variable.auxiliary(
                one.sum.min().min(other.sum.min()), one.sum.max().max(other.sum.max())));
    return new LinearValue(
        result,
        Formula.any(
            Formula.all(first, one.valid, Formula.equal(result, one.sum)),
            Formula.all(second, other.valid, Formula.equal(result, other.sum))));
  }

  LinearValue plus(LinearValue other) {
    return new LinearValue(sum.plus(other.sum), Formula.all(valid, other.valid));
  }

  LinearValue plus(BigInteger number) {
    return new LinearValue(sum.plus(Linear.of(number)), valid);
  }

  LinearValue minus(LinearValue other) {
    return plus(other.times(BigInteger.ONE.negate()));
  }

  LinearValue times(BigInteger factor) {
    return new LinearValue(sum.times(factor), valid);
  }

  private LinearValue where(Formula condition) {
    return new LinearValue(sum, Formula.all(valid, condition));
  }

  /** The quotient by a positive number, rounded down. */
  LinearValue floorDivided(BigInteger divisor) {
    if (divisor.equals(BigInteger.ONE)) {
      return this;
    }
    BigInteger low = Bits.floor(sum.min(), divisor);
    BigInteger high = Bits.floor(sum.max(), divisor);
    if (low.equals(high)) {
      return new LinearValue(Linear.of(low), valid);
    }
    Linear quotient = Linear.of(Variable.auxiliary(low, high));
    Linear remainder = sum.minus(quotient.times(divisor));
    return new LinearValue(quotient, valid)
        .where(Formula.between(Linear.ZERO, remainder, Linear.of(divisor).plus(-1)));
  }

  /** The quotient by a number that is not zero, rounded toward zero as in C. */
  LinearValue truncatedQuotient(BigInteger divisor) {
    BigInteger size = divisor.abs();
    Linear quotient = Linear.of(Variable.auxiliary(sum.min().divide(size), sum.max().divide(size)));
    Linear remainder = sum.minus(quotient.times(size));
    Linear largest = Linear.of(size).plus(-1);
    Formula defined =
        Formula.any(
            Formula.all(
                Formula.atMost(Linear.ZERO, sum), Formula.between(Linear.ZERO, remainder, largest)),
            Formula.all(
                Formula.less(sum, Linear.ZERO),
                Formula.between(largest.times(-1), remainder, Linear.ZERO)));
    return new LinearValue(quotient.times(divisor.signum()), valid).where(defined);
  }

  /** The low bits as a two's complement number. */
  LinearValue signed(int widthBits) {
    BigInteger half = powerOfTwo(widthBits - 1);
    LinearValue shifted = plus(half);
    if (widthBits < ARITHMETIC_BITS || shifted.staysInOnePeriod(widthBits)) {
      return shifted.reduced(widthBits).plus(half.negate());
    }
    return where(Formula.between(Linear.of(half.negate()), sum, Linear.of(half).plus(-1)));
  }

  /** The low bits as an unsigned number. */
  LinearValue unsigned(int widthBits) {
    if (widthBits < ARITHMETIC_BITS || staysInOnePeriod(widthBits)) {
      return reduced(widthBits);
    }
    LinearValue signed = signed(widthBits);
    return widthBits == ARITHMETIC_BITS
        ? signed.reduced(widthBits)
        : signed.where(Formula.atMost(Linear.ZERO, signed.sum));
  }

  private boolean staysInOnePeriod(int widthBits) {
    return sum.min().shiftRight(widthBits).equals(sum.max().shiftRight(widthBits));
  }

  /** The value modulo a power of two. A variable of its own keeps later bounds tight. */
  private LinearValue reduced(int widthBits) {
    BigInteger modulus = powerOfTwo(widthBits);
    LinearValue remainder = minus(floorDivided(modulus).times(modulus));
    if (staysInOnePeriod(widthBits)) {
      return remainder;
    }
    Linear result =
        Linear.of(Variable.auxiliary(BigInteger.ZERO, modulus.subtract(BigInteger.ONE)));
    return new LinearValue(result, remainder.valid).where(Formula.equal(result, remainder.sum));
  }
}
