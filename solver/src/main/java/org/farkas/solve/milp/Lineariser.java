package org.farkas.solve.milp;

import static org.farkas.expr.Bits.powerOfTwo;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.farkas.expr.Bits;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.jspecify.annotations.NullMarked;

/**
 * Translates bit-vector terms into linear formulas. The formula of a condition implies the
 * condition, but for the rounding of {@link Reals}. A comparison of non-linear values is false, and
 * so is its negation: the alternative that contains it is switched off, and the others remain.
 *
 * <p>A term of width w becomes a sum that is congruent to it modulo 2^w. The sum is brought into
 * the signed or unsigned range only where an operator reads it as a number.
 */
@NullMarked
final class Lineariser {
  private final int inputBits;
  private final Reals reals;
  private final Map<Term, LinearValue> values = new HashMap<>();
  private final Map<Term, LinearValue> signed = new HashMap<>();
  private final Map<Term, LinearValue> unsigned = new HashMap<>();
  private final Map<Term, Truth> truths = new HashMap<>();
  private final Set<Term> translated = new HashSet<>();
  private final Set<Term> nonLinear = new HashSet<>();

  Lineariser(Precision precision) {
    this.inputBits = precision.integerBits();
    this.reals = new Reals(this, precision);
  }

  /** A formula that implies a Boolean term. */
  Formula formula(Term condition) {
    // Operands have smaller ids than their users, so this order needs no recursion.
    Terms.reachable(
            List.of(condition), term -> translated.contains(term) ? List.of() : term.operands())
        .stream()
        .sorted(Comparator.comparingInt(Term::id))
        .forEachOrdered(this::translate);
    return truth(condition).holds();
  }

  /** Whether a translated term contains a comparison that has no linear form. */
  boolean isNonLinear(Term term) {
    return nonLinear.contains(term);
  }

  private void translate(Term term) {
    if (!translated.add(term)) {
      return;
    }
    if (term.widthBits() > 1 && value(term).valid() == Formula.FALSE) {
      var _ = reals.of(term);
    }
    // A value without a linear form matters only where a comparison reads it.
    boolean unsupported =
        term.widthBits() == 1
            && truth(term).holds() == Formula.FALSE
            && truth(term).fails() == Formula.FALSE;
    if (unsupported || term.operands().stream().anyMatch(nonLinear::contains)) {
      nonLinear.add(term);
    }
  }

  static <T> T cached(Map<Term, T> cache, Term term, Function<Term, T> compute) {
    T known = cache.get(term);
    if (known == null) {
      known = compute.apply(term);
      cache.put(term, known);
    }
    return known;
  }

  Truth truth(Term term) {
    return cached(truths, term, this::newTruth);
  }

  private LinearValue value(Term term) {
    return cached(values, term, each -> each.widthBits() == 1 ? bit(truth(each)) : newValue(each));
  }

  LinearValue signed(Term term) {
    return cached(signed, term, each -> value(each).signed(each.widthBits()));
  }

  LinearValue unsigned(Term term) {
    return cached(unsigned, term, each -> value(each).unsigned(each.widthBits()));
  }

  private static LinearValue bit(Truth truth) {
    return LinearValue.choice(
        truth.holds(), LinearValue.of(Linear.of(1)), truth.fails(), LinearValue.of(Linear.ZERO));
  }

  private Truth newTruth(Term term) {
    List<Term> operands = term.operands();
    return switch (term.operator()) {
      case NOT -> truth(operands.get(0)).not();
      case AND -> truth(operands.get(0)).and(truth(operands.get(1)));
      case OR -> truth(operands.get(0)).not().and(truth(operands.get(1)).not()).not();
      case XOR -> equal(operands.get(0), operands.get(1)).not();
      case ITE -> truth(operands.get(0)).choose(truth(operands.get(1)), truth(operands.get(2)));
      case EQ -> equal(operands.get(0), operands.get(1));
      case SLT -> less(signed(operands.get(0)), signed(operands.get(1)));
      case SLE -> less(signed(operands.get(1)), signed(operands.get(0))).not();
      case ULT -> unsignedLess(operands.get(0), operands.get(1));
      case ULE -> unsignedLess(operands.get(1), operands.get(0)).not();
      case FLOAT_EQ, FLOAT_LT, FLOAT_LE, FLOAT_IS_NAN -> reals.truth(term);
      default -> less(LinearValue.of(Linear.ZERO), newValue(term).unsigned(1));
    };
  }

  private Truth equal(Term left, Term right) {
    if (left.widthBits() == 1) {
      return truth(left).choose(truth(right), truth(right).not());
    }
    Linear one = signed(left).sum();
    Linear other = signed(right).sum();
    return new Truth(
            Formula.equal(one, other),
            Formula.any(Formula.less(one, other), Formula.less(other, one)))
        .where(signed(left), signed(right));
  }

  private static Truth less(LinearValue left, LinearValue right) {
    return new Truth(Formula.less(left.sum(), right.sum()), Formula.atMost(right.sum(), left.sum()))
        .where(left, right);
  }

  /** Splits by the signs, which avoids coefficients as large as the type. */
  private Truth unsignedLess(Term left, Term right) {
    LinearValue zero = LinearValue.of(Linear.ZERO);
    Truth leftHigh = less(signed(left), zero);
    Truth rightHigh = less(signed(right), zero);
    Truth ordered = less(signed(left), signed(right));
    return rightHigh.choose(leftHigh.and(ordered.not()).not(), leftHigh.not().and(ordered));
  }

  private LinearValue newValue(Term term) {
    List<Term> operands = term.operands();
    return switch (term.operator()) {
      case CONSTANT -> LinearValue.of(Linear.of(signedConstant(term)));
      case VARIABLE -> input(term);
      case NOT -> LinearValue.of(Linear.of(-1)).minus(value(operands.get(0)));
      case ADD -> value(operands.get(0)).plus(value(operands.get(1)));
      case SUB -> value(operands.get(0)).minus(value(operands.get(1)));
      case ITE -> choice(truth(operands.get(0)), operands.get(1), operands.get(2));
      case ZERO_EXTEND -> unsigned(operands.get(0));
      case SIGN_EXTEND -> signed(operands.get(0));
      case EXTRACT -> value(operands.get(0)).floorDivided(powerOfTwo(term.parameter()));
      case CONCAT ->
          value(operands.get(0))
              .times(powerOfTwo(operands.get(1).widthBits()))
              .plus(unsigned(operands.get(1)));
      case AND -> and(operands.get(0), operands.get(1));
      case OR, XOR ->
          value(operands.get(0))
              .plus(value(operands.get(1)))
              .minus(
                  and(operands.get(0), operands.get(1))
                      .times(term.operator() == Operator.OR ? BigInteger.ONE : BigInteger.TWO));
      case MUL ->
          operands.get(0).isConstant()
              ? withConstant(term.operator(), operands.get(1), operands.get(0))
              : withConstant(term.operator(), operands.get(0), operands.get(1));
      case UDIV, SDIV, UREM, SREM, SHL, LSHR, ASHR ->
          withConstant(term.operator(), operands.get(0), operands.get(1));
      case FLOAT_TO_SIGNED, FLOAT_TO_UNSIGNED ->
          Reals.rounded(reals.of(operands.get(0)), Operator.Rounding.TOWARD_ZERO).numerator();
      default -> LinearValue.NON_LINEAR;
    };
  }

  private LinearValue input(Term variable) {
    BigInteger half = powerOfTwo(Math.min(variable.widthBits(), inputBits) - 1);
    return LinearValue.of(
        Linear.of(
            variable.widthBits() == 1
                ? Variable.input(variable, BigInteger.ZERO, BigInteger.ONE)
                : Variable.input(variable, half.negate(), half.subtract(BigInteger.ONE))));
  }

  private LinearValue choice(Truth condition, Term whenTrue, Term whenFalse) {
    return LinearValue.choice(
        condition.holds(), value(whenTrue), condition.fails(), value(whenFalse));
  }

  /** An operation that is linear only if its right operand is a constant. */
  private LinearValue withConstant(Operator operator, Term left, Term right) {
    if (!right.isConstant()) {
      return LinearValue.NON_LINEAR;
    }
    BigInteger pattern = right.bigValue();
    BigInteger number = signedConstant(right);
    BigInteger scale = powerOfTwo(pattern.min(BigInteger.valueOf(left.widthBits())).intValue());
    boolean divides = number.signum() != 0;
    return switch (operator) {
      case MUL -> value(left).times(number);
      case SHL -> value(left).times(scale);
      case LSHR -> unsigned(left).floorDivided(scale);
      case ASHR -> signed(left).floorDivided(scale);
      case UDIV -> divides ? unsigned(left).floorDivided(pattern) : LinearValue.NON_LINEAR;
      case SDIV -> divides ? signed(left).truncatedQuotient(number) : LinearValue.NON_LINEAR;
      case UREM -> unsigned(left).minus(withConstant(Operator.UDIV, left, right).times(pattern));
      case SREM -> signed(left).minus(withConstant(Operator.SDIV, left, right).times(number));
      default -> LinearValue.NON_LINEAR;
    };
  }

  private LinearValue and(Term left, Term right) {
    if (left.isConstant() || right.isConstant()) {
      Term mask = left.isConstant() ? left : right;
      return BitwiseAnd.masked(
          value(left.isConstant() ? right : left), mask.bigValue(), mask.widthBits());
    }
    return BitwiseAnd.of(signed(left), signed(right));
  }

  private static BigInteger signedConstant(Term constant) {
    return Bits.signed(constant.bigValue(), constant.widthBits());
  }
}
