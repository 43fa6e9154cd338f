package org.farkas.solve.cp;

import static org.farkas.expr.Bits.powerOfTwo;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.chocosolver.solver.Model;
import org.chocosolver.solver.variables.BoolVar;
import org.chocosolver.solver.variables.IntVar;
import org.farkas.expr.Bits;
import org.jspecify.annotations.NullMarked;

/**
 * Posts the non-linear operations on sums. Each has a result for all operands, so a statement that
 * is not on the path excludes no input. A result that is too large for Choco is relaxed.
 */
@NullMarked
final class IntegerOperations {
  private static final int MAX_SUMMANDS = 8;
  private static final int MAX_WIDE_SUMMANDS = 70;
  private static final int MAX_THRESHOLDS = 3;

  private final Model model;
  private final Formulas formulas;
  private final Map<Sum, IntVar> variables = new HashMap<>();
  private final Map<List<IntVar>, Sum> products = new HashMap<>();
  private final Map<Sum, List<BoolVar>> bits = new HashMap<>();

  IntegerOperations(Model model, Formulas formulas) {
    this.model = model;
    this.formulas = formulas;
  }

  private static boolean fits(BigInteger magnitude) {
    return magnitude.abs().compareTo(BigInteger.valueOf(Formulas.MAX_VALUE)) <= 0;
  }

  private IntVar variable(Sum sum) {
    return variables.computeIfAbsent(sum, this::newVariable);
  }

  private IntVar newVariable(Sum sum) {
    if (!fits(sum.magnitude())) {
      return formulas.relaxedNumber(sum.low(), sum.high());
    }
    if (sum.constant().signum() == 0
        && List.copyOf(sum.factors().values()).equals(List.of(BigInteger.ONE))) {
      return sum.factors().keySet().iterator().next();
    }
    IntVar result = formulas.variable(sum.low(), sum.high());
    if (!result.isInstantiated()) {
      formulas.require(sum.minus(Sum.of(result)), "=");
    }
    return result;
  }

  /** Replaces a long sum by one variable, so that sums do not grow with the unrolling. */
  Sum shortened(Sum sum) {
    int most = fits(sum.magnitude()) ? MAX_SUMMANDS : MAX_WIDE_SUMMANDS;
    return sum.factors().size() > most ? Sum.of(variable(sum)) : sum;
  }

  /** The number from {@code low} to {@code low + 2^width - 1} that is congruent to a sum. */
  Sum wrapped(Sum sum, BigInteger low, int widthBits) {
    BigInteger modulus = powerOfTwo(widthBits);
    return sum.minus(floorQuotient(sum.plus(low.negate()), modulus).times(modulus))
        .within(low, low.add(modulus).subtract(BigInteger.ONE));
  }

  /** Divides by a positive constant and rounds down. */
  Sum floorQuotient(Sum dividend, BigInteger divisor) {
    BigInteger low = Bits.floor(dividend.low(), divisor);
    BigInteger high = Bits.floor(dividend.high(), divisor);
    if (low.equals(high)) {
      return Sum.of(low);
    }
    Sum whole = dividend.multiplesOf(divisor);
    if (!whole.isConstant()) {
      return whole
          .plus(floorQuotient(dividend.minus(whole.times(divisor)), divisor))
          .within(low, high);
    }
    BigInteger steps = high.subtract(low);
    if (steps.compareTo(BigInteger.valueOf(MAX_THRESHOLDS)) <= 0) {
      Sum quotient = Sum.of(low);
      for (int step = 1; step <= steps.intValue(); step++) {
        Sum threshold = Sum.of(low.add(BigInteger.valueOf(step)).multiply(divisor));
        quotient = quotient.plus(Sum.of(formulas.atMost(threshold, dividend)));
      }
      return quotient;
    }
    if (!fits(low) || !fits(high)) {
      return Sum.of(formulas.relaxedNumber(low, high));
    }
    Sum quotient = Sum.of(formulas.variable(low, high));
    Sum remainder = dividend.minus(quotient.times(divisor));
    formulas.require(Sum.ZERO.minus(remainder), "<=");
    formulas.require(remainder.plus(BigInteger.ONE.subtract(divisor)), "<=");
    return quotient;
  }

  /** Divides as C does. A divisor of 0 counts as 1: the path condition excludes it. */
  Sum quotient(Sum dividend, Sum divisor) {
    if (divisor.isConstant() && divisor.constant().signum() != 0) {
      BigInteger size = divisor.constant().abs();
      Sum negative = Sum.of(formulas.less(dividend, Sum.ZERO));
      return floorQuotient(dividend.plus(negative.times(size.subtract(BigInteger.ONE))), size)
          .times(BigInteger.valueOf(divisor.constant().signum()));
    }
    Sum nonZero = divisor.plus(Sum.of(formulas.equal(divisor, Sum.ZERO)));
    IntVar result = formulas.variable(dividend.magnitude().negate(), dividend.magnitude());
    model.div(variable(dividend), variable(nonZero), result).post();
    return Sum.of(result);
  }

  Sum remainder(Sum dividend, Sum divisor) {
    BigInteger most = divisor.magnitude().subtract(BigInteger.ONE).max(BigInteger.ZERO);
    return dividend
        .minus(product(quotient(dividend, divisor), divisor))
        .within(dividend.low().signum() < 0 ? most.negate() : BigInteger.ZERO, most);
  }

  Sum product(Sum left, Sum right) {
    if (left.isConstant() || right.isConstant()) {
      return left.isConstant() ? right.times(left.constant()) : left.times(right.constant());
    }
    BigInteger most = left.magnitude().multiply(right.magnitude());
    if (!fits(most)) {
      return Sum.of(formulas.relaxedNumber(most.negate(), most));
    }
    return products.computeIfAbsent(
        List.of(variable(left), variable(right)),
        operands -> {
          IntVar result = formulas.variable(most.negate(), most);
          model.times(operands.getFirst(), operands.getLast(), result).post();
          return Sum.of(result);
        });
  }

  /**
   * The value whose guard holds, as an element constraint.
   *
   * @param guards exactly one of them holds
   */
  Sum choice(List<BoolVar> guards, List<Sum> values) {
    List<BoolVar> openGuards = new ArrayList<>();
    List<Sum> open = new ArrayList<>();
    for (int i = 0; i < guards.size(); i++) {
      if (guards.get(i).isInstantiatedTo(1)) {
        return values.get(i);
      }
      if (!guards.get(i).isInstantiated()) {
        openGuards.add(guards.get(i));
        open.add(values.get(i));
      }
    }
    BigInteger low = Collections.min(open.stream().map(Sum::low).toList());
    BigInteger high = Collections.max(open.stream().map(Sum::high).toList());
    if (open.size() == 2 && open.getFirst().minus(open.getLast()).isConstant()) {
      Sum step = product(Sum.of(openGuards.getFirst()), open.getFirst().minus(open.getLast()));
      return open.getLast().plus(step).within(low, high);
    }
    if (!fits(low) || !fits(high)) {
      Sum result = Sum.ZERO;
      for (int i = 0; i < open.size(); i++) {
        result = result.plus(guarded(openGuards.get(i), open.get(i)));
      }
      return result.within(low, high);
    }
    IntVar index = model.intVar(0, open.size() - 1, false);
    for (int i = 0; i < open.size(); i++) {
      model.reifyXeqC(index, i, openGuards.get(i));
    }
    IntVar result = formulas.variable(low, high);
    model
        .element(result, open.stream().map(this::variable).toArray(IntVar[]::new), index, 0)
        .post();
    return Sum.of(result);
  }

  /** A sum of any size if the guard holds, otherwise 0. */
  private Sum guarded(BoolVar guard, Sum value) {
    Sum result = Sum.of(guard).times(value.constant());
    for (Map.Entry<IntVar, BigInteger> each : value.factors().entrySet()) {
      Sum summand =
          choice(List.of(guard, formulas.not(guard)), List.of(Sum.of(each.getKey()), Sum.ZERO));
      result = result.plus(summand.times(each.getValue()));
    }
    return result;
  }

  /** Applies a Boolean operation to the bits of two signed numbers. */
  Sum bitwise(Sum left, Sum right, BinaryOperator<BoolVar> operation) {
    List<BoolVar> one = bits.computeIfAbsent(left, this::newBits);
    List<BoolVar> other = bits.computeIfAbsent(right, this::newBits);
    List<BoolVar> result = new ArrayList<>();
    for (int i = 0; i < Math.max(one.size(), other.size()); i++) {
      result.add(
          operation.apply(
              one.get(Math.min(i, one.size() - 1)), other.get(Math.min(i, other.size() - 1))));
    }
    return number(result);
  }

  /** The two's complement, lowest bit first. The last bit is the sign. */
  private List<BoolVar> newBits(Sum sum) {
    List<BoolVar> result = new ArrayList<>();
    for (int i = 0; i < Math.max(sum.low().bitLength(), sum.high().bitLength()); i++) {
      result.add(sum.isConstant() ? model.boolVar(sum.constant().testBit(i)) : model.boolVar());
    }
    result.add(formulas.less(sum, Sum.ZERO));
    formulas.require(sum.minus(number(result)), "=");
    return result;
  }

  private static Sum number(List<BoolVar> digits) {
    int sign = digits.size() - 1;
    Sum result = Sum.of(digits.getLast()).times(powerOfTwo(sign).negate());
    for (int i = 0; i < sign; i++) {
      result = result.plus(Sum.of(digits.get(i)).times(powerOfTwo(i)));
    }
    return result;
  }
}
