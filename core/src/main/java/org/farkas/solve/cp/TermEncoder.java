package org.farkas.solve.cp;

import static org.farkas.expr.Bits.powerOfTwo;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.chocosolver.solver.Model;
import org.chocosolver.solver.variables.BoolVar;
import org.chocosolver.solver.variables.IntVar;
import org.farkas.expr.Bits;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.farkas.expr.eval.Assignment;
import org.jspecify.annotations.NullMarked;

/**
 * Translates terms into constraints. A Boolean term becomes a Boolean variable, and any other term
 * a sum that equals its signed value. A term with an unsupported operator becomes an unconstrained
 * variable, so a condition on floats is dropped.
 */
@NullMarked
final class TermEncoder {
  private static final int VARIABLE_BITS = 30;
  private static final int MAX_INDEX_BITS = 8;

  private final Model model;
  private final Formulas formulas;
  private final IntegerOperations integers;
  private final int inputBits;
  private final Map<Term, BoolVar> truths = new HashMap<>();
  private final Map<Term, Sum> signed = new HashMap<>();
  private final Map<Term, Sum> unsigned = new HashMap<>();
  private final Map<Term, Sum> inputs = new LinkedHashMap<>();

  /** Limits wider inputs to the signed numbers of {@code inputBits} bits. */
  TermEncoder(Model model, Formulas formulas, int inputBits) {
    this.model = model;
    this.formulas = formulas;
    this.integers = new IntegerOperations(model, formulas);
    this.inputBits = inputBits;
  }

  /** The variable that is true if and only if a Boolean term is. */
  BoolVar encode(Term condition) {
    // Operands have smaller ids than their users, so this order needs no recursion.
    Terms.reachable(List.of(condition), term -> known(term) ? List.of() : operands(term)).stream()
        .filter(term -> !known(term))
        .sorted(Comparator.comparingInt(Term::id))
        .forEachOrdered(this::translate);
    return truth(condition);
  }

  List<IntVar> inputVariables() {
    return inputs.values().stream().flatMap(sum -> sum.factors().keySet().stream()).toList();
  }

  /** Whether an input has more bits than the model gives it. */
  boolean narrowsInputs() {
    return inputs.keySet().stream().anyMatch(input -> input.widthBits() > inputBits);
  }

  /** The inputs, once the search has fixed them. */
  Assignment assignment() {
    Map<Term, BigInteger> values = new LinkedHashMap<>();
    inputs.forEach((term, sum) -> values.put(term, Bits.pattern(sum.value(), term.widthBits())));
    return new Assignment(values, Map.of());
  }

  private boolean known(Term term) {
    return truths.containsKey(term) || signed.containsKey(term);
  }

  private static boolean supported(Term term) {
    return switch (term.operator()) {
      case CONSTANT, VARIABLE, NOT, AND, OR, XOR, ADD, SUB, MUL, UDIV, SDIV, UREM, SREM -> true;
      case EQ, ULT, ULE, SLT, SLE, ITE, CONCAT, EXTRACT, ZERO_EXTEND, SIGN_EXTEND ->
          term.operands().stream().allMatch(each -> each.widthBits() != Term.ARRAY);
      case SHL, LSHR, ASHR -> term.operand(1).isConstant();
      default -> false;
    };
  }

  private static List<Term> operands(Term term) {
    if (!supported(term)) {
      return List.of();
    }
    if (term.operator() != Operator.ITE || term.widthBits() == 1) {
      return term.operands();
    }
    List<Term> operands = new ArrayList<>(List.of(term.operand(0)));
    for (Term side : term.operands().subList(1, 3)) {
      operands.addAll(continuesRead(term, side) ? operands(side) : List.of(side));
    }
    return operands;
  }

  /**
   * Whether one side of a choice is part of the same array read. The machine reads an array by a
   * tree of choices over the bits of the index; the whole tree becomes one element constraint.
   */
  private static boolean continuesRead(Term choice, Term side) {
    Term bit = choice.operand(0);
    return side.operator() == Operator.ITE
        && bit.operator() == Operator.EXTRACT
        && bit.parameter() < MAX_INDEX_BITS
        && side.operand(0).operator() == Operator.EXTRACT
        && side.operand(0).parameter() < bit.parameter();
  }

  private void translate(Term term) {
    int width = term.widthBits();
    if (width == 1) {
      truths.put(term, supported(term) ? newTruth(term) : formulas.relaxedTruth());
    } else {
      BigInteger low = powerOfTwo(width - 1).negate();
      Sum sum = supported(term) ? newSum(term) : Sum.of(formulas.relaxedNumber(low, low.not()));
      signed.put(term, integers.shortened(integers.wrapped(sum, low, width)));
    }
  }

  private BoolVar truth(Term term) {
    return Objects.requireNonNull(truths.get(term));
  }

  private Sum signed(Term term) {
    return term.widthBits() == 1
        ? Sum.ZERO.minus(unsigned(term))
        : Objects.requireNonNull(signed.get(term));
  }

  private Sum unsigned(Term term) {
    return term.widthBits() == 1
        ? Sum.of(truth(term))
        : unsigned.computeIfAbsent(
            term, _ -> integers.wrapped(signed(term), BigInteger.ZERO, term.widthBits()));
  }

  private BoolVar newTruth(Term term) {
    if (term.isConstant()) {
      return model.boolVar(term.isTrue());
    }
    if (term.operator() == Operator.VARIABLE) {
      BoolVar input = model.boolVar();
      inputs.put(term, Sum.of(input));
      return input;
    }
    Term left = term.operands().getFirst();
    Term right = term.operands().getLast();
    return switch (term.operator()) {
      case NOT -> formulas.not(truth(left));
      case AND -> formulas.and(truth(left), truth(right));
      case OR -> formulas.or(truth(left), truth(right));
      case XOR -> formulas.xor(truth(left), truth(right));
      case ITE -> formulas.choose(truth(left), truth(term.operand(1)), truth(right));
      case EQ -> formulas.equal(signed(left), signed(right));
      case SLT -> formulas.less(signed(left), signed(right));
      case SLE -> formulas.atMost(signed(left), signed(right));
      case ULT -> formulas.less(unsigned(left), unsigned(right));
      case ULE -> formulas.atMost(unsigned(left), unsigned(right));
      default -> formulas.less(Sum.ZERO, integers.wrapped(newSum(term), BigInteger.ZERO, 1));
    };
  }

  /** A sum that is congruent to the term modulo 2^width. */
  private Sum newSum(Term term) {
    if (term.operands().isEmpty()) {
      return term.isConstant() ? Sum.of(term.bigValue()) : input(term);
    }
    Term left = term.operands().getFirst();
    Term right = term.operands().getLast();
    return switch (term.operator()) {
      case NOT -> Sum.of(BigInteger.ONE.negate()).minus(signed(left));
      case AND -> integers.bitwise(signed(left), signed(right), formulas::and);
      case OR -> integers.bitwise(signed(left), signed(right), formulas::or);
      case XOR -> integers.bitwise(signed(left), signed(right), formulas::xor);
      case ADD -> signed(left).plus(signed(right));
      case SUB -> signed(left).minus(signed(right));
      case MUL -> integers.product(signed(left), signed(right));
      case SDIV -> integers.quotient(signed(left), signed(right));
      case UDIV -> integers.quotient(unsigned(left), unsigned(right));
      case SREM -> integers.remainder(signed(left), signed(right));
      case UREM -> integers.remainder(unsigned(left), unsigned(right));
      case SHL -> signed(left).times(scale(right));
      case LSHR -> integers.floorQuotient(unsigned(left), scale(right));
      case ASHR -> integers.floorQuotient(signed(left), scale(right));
      case ITE -> choice(term);
      case CONCAT -> signed(left).times(powerOfTwo(right.widthBits())).plus(unsigned(right));
      case EXTRACT -> integers.floorQuotient(signed(left), powerOfTwo(term.parameter()));
      case ZERO_EXTEND -> unsigned(left);
      case SIGN_EXTEND -> signed(left);
      default -> throw new IllegalArgumentException("no integer operator: " + term);
    };
  }

  private static BigInteger scale(Term shift) {
    return powerOfTwo(shift.bigValue().min(BigInteger.valueOf(shift.widthBits())).intValue());
  }

  private Sum input(Term variable) {
    int width = Math.min(variable.widthBits(), inputBits);
    // An input that is too wide for one variable gets a second one for its high bits.
    int lowBits = width > VARIABLE_BITS ? VARIABLE_BITS : 0;
    BigInteger least = powerOfTwo(width - lowBits - 1).negate();
    Sum sum =
        Sum.of(formulas.variable(least, least.not()))
            .times(powerOfTwo(lowBits))
            .plus(Sum.of(formulas.variable(BigInteger.ZERO, Bits.wideMask(lowBits))));
    inputs.put(variable, sum);
    return sum;
  }

  private Sum choice(Term term) {
    List<BoolVar> guards = new ArrayList<>();
    List<Sum> values = new ArrayList<>();
    addCases(term, model.boolVar(true), guards, values);
    Sum chosen = integers.choice(guards, values);
    Term condition = term.operand(0);
    if (condition.operator() != Operator.SLT && condition.operator() != Operator.SLE) {
      return chosen;
    }
    // Without the condition, the bounds of a saturating counter would grow until it is relaxed.
    Sum excess =
        signed(condition.operand(0))
            .minus(signed(condition.operand(1)))
            .plus(condition.operator() == Operator.SLT ? BigInteger.ONE : BigInteger.ZERO);
    Sum whenTrue = values.getFirst().given(excess);
    Sum whenFalse = values.getLast().given(Sum.of(BigInteger.ONE).minus(excess));
    return chosen.within(
        whenTrue.low().min(whenFalse.low()), whenTrue.high().max(whenFalse.high()));
  }

  private void addCases(Term choice, BoolVar outer, List<BoolVar> guards, List<Sum> values) {
    BoolVar condition = truth(choice.operand(0));
    for (int side = 1; side <= 2; side++) {
      BoolVar guard = formulas.and(outer, side == 1 ? condition : formulas.not(condition));
      if (continuesRead(choice, choice.operand(side))) {
        addCases(choice.operand(side), guard, guards, values);
      } else {
        guards.add(guard);
        values.add(signed(choice.operand(side)));
      }
    }
  }
}
