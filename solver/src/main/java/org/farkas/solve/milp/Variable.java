package org.farkas.solve.milp;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.OptionalInt;
import org.farkas.expr.Bits;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/** An integer variable with inclusive bounds. Compared by identity. */
@NullMarked
final class Variable {
  private final BigInteger low;
  private final BigInteger high;
  private final Optional<Term> input;

  /** Of a real input: it is the value divided by this power of ten. */
  private final OptionalInt decimals;

  private Variable(BigInteger low, BigInteger high, Optional<Term> input, OptionalInt decimals) {
    this.decimals = decimals;
    this.low = low;
    this.high = high;
    this.input = input;
  }

  /** The value of a variable of the terms. */
  static Variable input(Term input, BigInteger low, BigInteger high) {
    return new Variable(low, high, Optional.of(input), OptionalInt.empty());
  }

  /** The digits of a floating-point variable of the terms. */
  static Variable real(Term input, BigInteger most, int decimals) {
    return new Variable(most.negate(), most, Optional.of(input), OptionalInt.of(decimals));
  }

  /** An intermediate result. */
  static Variable auxiliary(BigInteger low, BigInteger high) {
    return new Variable(low, high, Optional.empty(), OptionalInt.empty());
  }

  /** A 0-1 variable. */
  static Variable binary() {
    return auxiliary(BigInteger.ZERO, BigInteger.ONE);
  }

  BigInteger low() {
    return low;
  }

  BigInteger high() {
    return high;
  }

  /** The variable of the terms that it stands for, if any. */
  Optional<Term> input() {
    return input;
  }

  /** The bits of its input for a value of this variable. */
  BigInteger pattern(long value) {
    int width = input.orElseThrow().widthBits();
    BigDecimal real = BigDecimal.valueOf(value, decimals.orElse(0));
    long bits =
        decimals.isEmpty()
            ? value
            : width == Float.SIZE
                ? Float.floatToIntBits(real.floatValue())
                : Double.doubleToLongBits(real.doubleValue());
    return Bits.pattern(BigInteger.valueOf(bits), width);
  }

  /** Whether it is an input with more values than the solver can narrow step by step. */
  boolean isWide() {
    return input.isPresent() && high.bitLength() > Short.SIZE;
  }

  boolean isBinary() {
    return low.signum() == 0 && high.equals(BigInteger.ONE);
  }
}
