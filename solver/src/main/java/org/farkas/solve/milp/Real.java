package org.farkas.solve.milp;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import org.jspecify.annotations.NullMarked;

/**
 * A floating-point value as an exact fraction. Rounding is ignored, so a solution may miss a
 * condition at its boundary.
 *
 * @param denominator positive
 */
@NullMarked
record Real(LinearValue numerator, BigInteger denominator) {
  static final Real NON_LINEAR = of(LinearValue.NON_LINEAR);

  /** Longer factors would make the coefficients too large for the solver. */
  private static final MathContext FACTOR_DIGITS = new MathContext(6);

  static Real of(LinearValue integer) {
    return new Real(integer, BigInteger.ONE);
  }

  static Real of(BigDecimal number) {
    BigDecimal plain = number.setScale(Math.max(0, number.stripTrailingZeros().scale()));
    return new Real(
        LinearValue.of(Linear.of(plain.unscaledValue())), BigInteger.TEN.pow(plain.scale()));
  }

  static Real choice(Formula first, Real one, Formula second, Real other) {
    BigInteger common = one.common(other);
    return new Real(
        LinearValue.choice(first, one.over(common), second, other.over(common)), common);
  }

  Real plus(Real other) {
    BigInteger common = common(other);
    return new Real(over(common).plus(other.over(common)), common);
  }

  Real negated() {
    return new Real(numerator.times(BigInteger.ONE.negate()), denominator);
  }

  Real absolute() {
    Linear sum = numerator.sum();
    return choice(
        Formula.atMost(Linear.ZERO, sum), this, Formula.less(sum, Linear.ZERO), negated());
  }

  Real times(BigDecimal factor) {
    Real other = of(factor.round(FACTOR_DIGITS));
    return scaled(other.numerator.sum().constant(), other.denominator);
  }

  Real divided(BigDecimal divisor) {
    Real other = of(divisor.round(FACTOR_DIGITS));
    return divisor.signum() == 0
        ? NON_LINEAR
        : scaled(other.denominator, other.numerator.sum().constant());
  }

  /** That it is at most zero, or below zero. */
  Formula notPositive(boolean strictly) {
    return Formula.all(
        numerator.valid(),
        Formula.atMost(numerator.sum().plus(strictly ? 1 : 0).reduced(), Linear.ZERO));
  }

  private Real scaled(BigInteger above, BigInteger below) {
    BigInteger whole = denominator.multiply(below);
    BigInteger shared = above.gcd(whole).multiply(BigInteger.valueOf(whole.signum()));
    return new Real(numerator.times(above.divide(shared)), whole.divide(shared));
  }

  private BigInteger common(Real other) {
    return denominator.multiply(other.denominator).divide(denominator.gcd(other.denominator));
  }

  private LinearValue over(BigInteger multiple) {
    return numerator.times(multiple.divide(denominator));
  }
}
