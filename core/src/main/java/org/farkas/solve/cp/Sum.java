package org.farkas.solve.cp;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import org.chocosolver.solver.variables.IntVar;
import org.jspecify.annotations.NullMarked;

/**
 * A linear combination of Choco variables, with bounds. Unlike a variable, it may exceed the range
 * of {@code int}. Sums are made before any propagation, so the bounds hold for all inputs.
 */
@NullMarked
record Sum(Map<IntVar, BigInteger> factors, BigInteger constant, BigInteger low, BigInteger high) {
  static final Sum ZERO = of(BigInteger.ZERO);

  static Sum of(BigInteger constant) {
    return of(Map.of(), constant);
  }

  static Sum of(IntVar variable) {
    return variable.isInstantiated()
        ? of(BigInteger.valueOf(variable.getValue()))
        : of(Map.of(variable, BigInteger.ONE), BigInteger.ZERO);
  }

  private static Sum of(Map<IntVar, BigInteger> factors, BigInteger constant) {
    BigInteger low = constant;
    BigInteger high = constant;
    for (Map.Entry<IntVar, BigInteger> each : factors.entrySet()) {
      BigInteger one = each.getValue().multiply(BigInteger.valueOf(each.getKey().getLB()));
      BigInteger other = each.getValue().multiply(BigInteger.valueOf(each.getKey().getUB()));
      low = low.add(one.min(other));
      high = high.add(one.max(other));
    }
    return new Sum(factors, constant, low, high);
  }

  boolean isConstant() {
    return factors.isEmpty();
  }

  /** The largest absolute value. */
  BigInteger magnitude() {
    return low.abs().max(high.abs());
  }

  /** The same sum, with bounds that are known from elsewhere. */
  Sum within(BigInteger least, BigInteger most) {
    return new Sum(factors, constant, low.max(least).min(high), high.min(most).max(low));
  }

  /**
   * The same sum, with the bounds that hold where another sum is at most 0. They are tighter only
   * if this sum is a whole multiple of the other, plus a constant.
   */
  Sum given(Sum notPositive) {
    if (notPositive.isConstant()) {
      return this;
    }
    Map.Entry<IntVar, BigInteger> one = notPositive.factors.entrySet().iterator().next();
    BigInteger times = factors.getOrDefault(one.getKey(), BigInteger.ZERO).divide(one.getValue());
    Sum rest = minus(notPositive.times(times));
    if (!rest.isConstant()) {
      return this;
    }
    return times.signum() > 0 ? within(low, rest.constant) : within(rest.constant, high);
  }

  Sum plus(BigInteger number) {
    return new Sum(factors, constant.add(number), low.add(number), high.add(number));
  }

  Sum plus(Sum other) {
    Map<IntVar, BigInteger> all = new LinkedHashMap<>(factors);
    other.factors.forEach((variable, factor) -> all.merge(variable, factor, BigInteger::add));
    all.values().removeIf(factor -> factor.signum() == 0);
    return of(all, constant.add(other.constant)).within(low.add(other.low), high.add(other.high));
  }

  Sum minus(Sum other) {
    return plus(other.times(BigInteger.ONE.negate()));
  }

  Sum times(BigInteger number) {
    if (number.signum() == 0) {
      return ZERO;
    }
    Map<IntVar, BigInteger> all = new LinkedHashMap<>(factors);
    all.replaceAll((_, factor) -> factor.multiply(number));
    BigInteger one = low.multiply(number);
    BigInteger other = high.multiply(number);
    return new Sum(all, constant.multiply(number), one.min(other), one.max(other));
  }

  /** The sum if one of its variables has a given value. */
  Sum with(IntVar variable, int value) {
    Map<IntVar, BigInteger> rest = new LinkedHashMap<>(factors);
    rest.remove(variable);
    BigInteger factor = factors.getOrDefault(variable, BigInteger.ZERO);
    return of(rest, constant.add(factor.multiply(BigInteger.valueOf(value)))).within(low, high);
  }

  /** The summands whose factors are multiples of a divisor, divided by it. */
  Sum multiplesOf(BigInteger divisor) {
    Map<IntVar, BigInteger> some = new LinkedHashMap<>(factors);
    some.values().removeIf(factor -> factor.mod(divisor).signum() != 0);
    some.replaceAll((_, factor) -> factor.divide(divisor));
    return of(some, BigInteger.ZERO);
  }

  /** The value, once the search has fixed all its variables. */
  BigInteger value() {
    return of(factors, constant).low;
  }
}
