package org.farkas.solve.milp;

import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;

/** A sum of multiples of variables and a constant, over the mathematical integers. Immutable. */
@NullMarked
final class Linear {
  static final Linear ZERO = of(0);

  /** Solvers compute in 64 bits, and a row adds M to its sum. */
  private static final int MAX_MAGNITUDE_BITS = 54;

  private final SequencedMap<Variable, BigInteger> coefficients;
  private final BigInteger constant;

  private Linear(SequencedMap<Variable, BigInteger> coefficients, BigInteger constant) {
    this.coefficients = coefficients;
    this.constant = constant;
  }

  static Linear of(long constant) {
    return of(BigInteger.valueOf(constant));
  }

  static Linear of(BigInteger constant) {
    return new Linear(new LinkedHashMap<>(), constant);
  }

  static Linear of(Variable variable) {
    return new Linear(new LinkedHashMap<>(Map.of(variable, BigInteger.ONE)), BigInteger.ZERO);
  }

  static Linear sum(List<Linear> summands) {
    SequencedMap<Variable, BigInteger> sum = new LinkedHashMap<>();
    BigInteger constant = BigInteger.ZERO;
    for (Linear summand : summands) {
      summand.coefficients.forEach(
          (variable, factor) -> sum.merge(variable, factor, BigInteger::add));
      constant = constant.add(summand.constant);
    }
    sum.values().removeIf(factor -> factor.signum() == 0);
    return new Linear(sum, constant);
  }

  Linear plus(Linear other) {
    return sum(List.of(this, other));
  }

  Linear plus(long number) {
    return new Linear(coefficients, constant.add(BigInteger.valueOf(number)));
  }

  Linear minus(Linear other) {
    return plus(other.times(-1));
  }

  Linear times(long factor) {
    return times(BigInteger.valueOf(factor));
  }

  Linear times(BigInteger factor) {
    if (factor.signum() == 0) {
      return ZERO;
    }
    SequencedMap<Variable, BigInteger> scaled = new LinkedHashMap<>(coefficients);
    scaled.replaceAll((_, coefficient) -> coefficient.multiply(factor));
    return new Linear(scaled, constant.multiply(factor));
  }

  /** A sum with the smallest coefficients that is positive exactly where this one is. */
  Linear reduced() {
    BigInteger divisor = coefficients.values().stream().reduce(BigInteger.ZERO, BigInteger::gcd);
    if (divisor.signum() == 0) {
      return this;
    }
    SequencedMap<Variable, BigInteger> smaller = new LinkedHashMap<>(coefficients);
    smaller.replaceAll((_, coefficient) -> coefficient.divide(divisor));
    return new Linear(smaller, constant.add(constant.negate().mod(divisor)).divide(divisor));
  }

  /** The coefficients, none of them zero, in a repeatable order. */
  Map<Variable, BigInteger> coefficients() {
    return Collections.unmodifiableMap(coefficients);
  }

  BigInteger constant() {
    return constant;
  }

  /** The smallest value within the bounds of the variables. */
  BigInteger min() {
    return extreme(-1);
  }

  /** The largest value within the bounds of the variables. */
  BigInteger max() {
    return extreme(1);
  }

  private BigInteger extreme(int direction) {
    BigInteger sum = constant;
    for (Map.Entry<Variable, BigInteger> each : coefficients.entrySet()) {
      Variable variable = each.getKey();
      BigInteger bound = each.getValue().signum() == direction ? variable.high() : variable.low();
      sum = sum.add(each.getValue().multiply(bound));
    }
    return sum;
  }

  /** Whether a solver can compute the sum in any order without overflow. */
  boolean fitsSolver() {
    BigInteger magnitude = constant.abs();
    for (Map.Entry<Variable, BigInteger> each : coefficients.entrySet()) {
      BigInteger bound = each.getKey().low().abs().max(each.getKey().high().abs());
      magnitude = magnitude.add(each.getValue().abs().multiply(bound.max(BigInteger.ONE)));
    }
    return magnitude.bitLength() <= MAX_MAGNITUDE_BITS;
  }
}
