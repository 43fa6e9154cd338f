package org.farkas.solve.milp;

import static org.farkas.expr.Bits.powerOfTwo;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/** Translates the terms that floating-point operators read. An input is a decimal fraction. */
@NullMarked
final class Reals {
  private final Lineariser integers;
  private final Precision precision;
  private final Map<Term, Real> known = new HashMap<>();

  Reals(Lineariser integers, Precision precision) {
    this.integers = integers;
    this.precision = precision;
  }

  Real of(Term term) {
    return Lineariser.cached(known, term, this::translated);
  }

  /**
   * The formulas of {@code FLOAT_LT}, {@code FLOAT_LE}, {@code FLOAT_EQ} and {@code FLOAT_IS_NAN}.
   */
  Truth truth(Term term) {
    Real left = of(term.operands().getFirst());
    if (term.operator() == Operator.FLOAT_IS_NAN) {
      return new Truth(Formula.FALSE, left.numerator().valid());
    }
    Real difference = left.plus(of(term.operands().get(1)).negated());
    return switch (term.operator()) {
      case FLOAT_LT -> below(difference);
      case FLOAT_LE -> below(difference.negated()).not();
      default -> below(difference).not().and(below(difference.negated()).not());
    };
  }

  private Truth below(Real difference) {
    Real margin = Real.of(precision.margin());
    return new Truth(
        difference.plus(margin).notPositive(true),
        difference.negated().plus(margin).notPositive(false));
  }

  @SuppressWarnings("EnumOrdinal") // the parameter of FLOAT_ROUND is one
  private Real translated(Term term) {
    if (term.widthBits() != Float.SIZE && term.widthBits() != Double.SIZE) {
      return Real.NON_LINEAR;
    }
    List<Term> operands = term.operands();
    return switch (term.operator()) {
      case CONSTANT -> constant(term).map(Real::of).orElse(Real.NON_LINEAR);
      case VARIABLE -> input(term);
      case FLOAT_ADD -> of(operands.get(0)).plus(of(operands.get(1)));
      case FLOAT_SUB -> of(operands.get(0)).plus(of(operands.get(1)).negated());
      case FLOAT_MUL ->
          constant(operands.get(0))
              .map(factor -> of(operands.get(1)).times(factor))
              .or(() -> constant(operands.get(1)).map(of(operands.get(0))::times))
              .orElse(Real.NON_LINEAR);
      case FLOAT_DIV ->
          constant(operands.get(1)).map(of(operands.get(0))::divided).orElse(Real.NON_LINEAR);
      case FLOAT_TO_FLOAT -> of(operands.get(0));
      case FLOAT_ROUND ->
          rounded(of(operands.get(0)), Operator.Rounding.values()[term.parameter()]);
      case SIGNED_TO_FLOAT -> Real.of(integers.signed(operands.get(0)));
      case UNSIGNED_TO_FLOAT -> Real.of(integers.unsigned(operands.get(0)));
      case ITE -> {
        Truth condition = integers.truth(operands.get(0));
        yield Real.choice(
            condition.holds(), of(operands.get(1)), condition.fails(), of(operands.get(2)));
      }
      // Negation and fabs are operations on the sign bit.
      case XOR ->
          isSignBit(operands.get(0)) || isSignBit(operands.get(1))
              ? of(operands.get(isSignBit(operands.get(0)) ? 1 : 0)).negated()
              : Real.NON_LINEAR;
      case ZERO_EXTEND -> {
        Term low = operands.get(0);
        yield low.operator() == Operator.EXTRACT
                && low.parameter() == 0
                && low.widthBits() == term.widthBits() - 1
            ? of(low.operands().get(0)).absolute()
            : Real.NON_LINEAR;
      }
      default -> Real.NON_LINEAR;
    };
  }

  private static boolean isSignBit(Term term) {
    return term.isConstant() && term.bigValue().equals(powerOfTwo(term.widthBits() - 1));
  }

  static Real rounded(Real value, Operator.Rounding direction) {
    return switch (direction) {
      case DOWN -> Real.of(value.numerator().floorDivided(value.denominator()));
      case UP -> rounded(value.negated(), Operator.Rounding.DOWN).negated();
      case TOWARD_ZERO -> Real.of(value.numerator().truncatedQuotient(value.denominator()));
      case NEAREST_EVEN, NEAREST_AWAY ->
          rounded(value.plus(Real.of(new BigDecimal("0.5"))), Operator.Rounding.DOWN);
    };
  }

  private Real input(Term variable) {
    BigInteger half = powerOfTwo(precision.realBits() - 1);
    return new Real(
        LinearValue.of(Linear.of(Variable.real(variable, half, precision.decimals()))),
        BigInteger.TEN.pow(precision.decimals()));
  }

  /** The shortest decimal number that gives a finite constant. */
  private static Optional<BigDecimal> constant(Term term) {
    if (!term.isConstant()) {
      return Optional.empty();
    }
    long bits = term.bigValue().longValue();
    String text =
        term.widthBits() == Float.SIZE
            ? Float.toString(Float.intBitsToFloat((int) bits))
            : Double.toString(Double.longBitsToDouble(bits));
    return Optional.of(text).filter(each -> each.contains(".")).map(BigDecimal::new);
  }
}
