package org.farkas.solve.cp;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.chocosolver.solver.Model;
import org.chocosolver.solver.constraints.Constraint;
import org.chocosolver.solver.variables.BoolVar;
import org.chocosolver.solver.variables.IntVar;
import org.jspecify.annotations.NullMarked;

/** Posts Boolean operations and comparisons of sums, and makes the variables of the relaxation. */
@NullMarked
final class Formulas {
  /** The largest absolute value of a variable: the size of a Choco domain must fit an int. */
  static final int MAX_VALUE = (1 << 30) - 1;

  private static final BigInteger MAX_FACTOR = BigInteger.ONE.shiftLeft(30);
  private static final int MAX_ENUMERATED = 32;
  private static final int MAX_CASES = 128;

  private final Model model;
  private final List<IntVar> relaxed = new ArrayList<>();

  Formulas(Model model) {
    this.model = model;
  }

  /** The unconstrained variables that replace what Choco cannot express. */
  List<IntVar> relaxed() {
    return relaxed;
  }

  BoolVar relaxedTruth() {
    BoolVar free = model.boolVar();
    relaxed.add(free);
    return free;
  }

  /** An unconstrained variable, in as much of a range as Choco can hold. */
  IntVar relaxedNumber(BigInteger low, BigInteger high) {
    IntVar free = variable(low, high);
    relaxed.add(free);
    return free;
  }

  IntVar variable(BigInteger low, BigInteger high) {
    int least = clamped(low.min(high));
    int most = clamped(high.max(low));
    return model.intVar(least, most, most - least > MAX_ENUMERATED);
  }

  private static int clamped(BigInteger number) {
    return number.max(BigInteger.valueOf(-MAX_VALUE)).min(BigInteger.valueOf(MAX_VALUE)).intValue();
  }

  BoolVar not(BoolVar operand) {
    return operand.isInstantiated() ? model.boolVar(operand.getValue() == 0) : operand.not();
  }

  BoolVar and(BoolVar left, BoolVar right) {
    return junction(List.of(left, right), 0);
  }

  BoolVar or(BoolVar left, BoolVar right) {
    return any(List.of(left, right));
  }

  BoolVar any(List<BoolVar> operands) {
    return junction(operands, 1);
  }

  private BoolVar junction(List<BoolVar> operands, int absorbing) {
    if (operands.stream().anyMatch(each -> each.isInstantiatedTo(absorbing))) {
      return model.boolVar(absorbing == 1);
    }
    BoolVar[] open =
        operands.stream().filter(each -> !each.isInstantiated()).distinct().toArray(BoolVar[]::new);
    if (open.length <= 1) {
      return open.length == 1 ? open[0] : model.boolVar(absorbing == 0);
    }
    BoolVar result = model.boolVar();
    (absorbing == 1 ? model.max(result, open) : model.min(result, open)).post();
    return result;
  }

  BoolVar xor(BoolVar left, BoolVar right) {
    return choose(left, not(right), right);
  }

  BoolVar choose(BoolVar condition, BoolVar whenTrue, BoolVar whenFalse) {
    return or(and(condition, whenTrue), and(not(condition), whenFalse));
  }

  BoolVar equal(Sum left, Sum right) {
    return compare(left.minus(right), "=", MAX_CASES);
  }

  BoolVar atMost(Sum left, Sum right) {
    return compare(left.minus(right), "<=", MAX_CASES);
  }

  BoolVar less(Sum left, Sum right) {
    return atMost(left.plus(BigInteger.ONE), right);
  }

  void require(BoolVar truth) {
    model.arithm(truth, "=", 1).post();
  }

  /** Posts {@code sum = 0} or {@code sum <= 0}. */
  void require(Sum sum, String relation) {
    if (!sum.isConstant() && fitsScalar(sum)) {
      scalar(sum, relation).post();
    } else {
      require(compare(sum, relation, MAX_CASES));
    }
  }

  /** Compares with zero. Factors that are too large, such as 2^32, are removed by a case split. */
  private BoolVar compare(Sum sum, String relation, int cases) {
    boolean equality = relation.equals("=");
    if (sum.low().signum() > 0 || (equality && sum.high().signum() < 0)) {
      return model.boolVar(false);
    }
    if (sum.high().signum() <= 0 && (!equality || sum.low().signum() == 0)) {
      return model.boolVar(true);
    }
    if (fitsScalar(sum)) {
      return scalar(sum, relation).reify();
    }
    IntVar largest =
        sum.factors().entrySet().stream()
            .max(Comparator.comparing(each -> each.getValue().abs()))
            .orElseThrow()
            .getKey();
    double needed = 1;
    for (Map.Entry<IntVar, BigInteger> each : sum.factors().entrySet()) {
      if (each.getKey().equals(largest) || each.getValue().abs().compareTo(MAX_FACTOR) > 0) {
        needed *= each.getKey().getDomainSize();
      }
    }
    if (needed > cases) {
      return relaxedTruth();
    }
    List<BoolVar> alternatives = new ArrayList<>();
    for (int value = largest.getLB(); value <= largest.getUB(); value++) {
      BoolVar holds = compare(sum.with(largest, value), relation, cases / largest.getDomainSize());
      alternatives.add(and(model.arithm(largest, "=", value).reify(), holds));
    }
    return any(alternatives);
  }

  private static boolean fitsScalar(Sum sum) {
    return sum.constant().abs().compareTo(BigInteger.valueOf(Integer.MAX_VALUE)) < 0
        && sum.factors().values().stream().allMatch(each -> each.abs().compareTo(MAX_FACTOR) <= 0);
  }

  private Constraint scalar(Sum sum, String relation) {
    return model.scalar(
        sum.factors().keySet().toArray(IntVar[]::new),
        sum.factors().values().stream().mapToInt(BigInteger::intValueExact).toArray(),
        relation,
        -sum.constant().intValueExact(),
        Integer.MAX_VALUE); // Choco must not split the sum: the parts may exceed an int
  }
}
