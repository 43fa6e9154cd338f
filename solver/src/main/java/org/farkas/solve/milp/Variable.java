package org.farkas.solve.milp;

import java.math.BigInteger;
import java.util.Optional;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/** An integer variable with inclusive bounds. Compared by identity. */
@NullMarked
final class Variable {
  private final BigInteger low;
  private final BigInteger high;
  private final Optional<Term> input;

  private Variable(BigInteger low, BigInteger high, Optional<Term> input) {
    this.low = low;
    this.high = high;
    this.input = input;
  }

  /** The value of a variable of the terms. */
  static Variable input(Term input, BigInteger low, BigInteger high) {
    return new Variable(low, high, Optional.of(input));
  }

  /** An intermediate result. */
  static Variable auxiliary(BigInteger low, BigInteger high) {
    return new Variable(low, high, Optional.empty());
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

  boolean isBinary() {
    return low.signum() == 0 && high.equals(BigInteger.ONE);
  }
}
