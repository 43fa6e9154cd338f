package org.farkas.solve.milp;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.solve.Answer;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

class MilpSolverTest {
  private static final List<Operator> WITH_CONSTANT =
      List.of(
          Operator.MUL,
          Operator.AND,
          Operator.OR,
          Operator.XOR,
          Operator.UDIV,
          Operator.SDIV,
          Operator.UREM,
          Operator.SREM,
          Operator.SHL,
          Operator.LSHR,
          Operator.ASHR);
  private static final List<Operator> COMPARISONS =
      List.of(Operator.EQ, Operator.ULT, Operator.ULE, Operator.SLT, Operator.SLE);

  private final TermContext terms = Simplifications.newContext();
  private final Term x = terms.variable("x", 32, Term.VariableKind.INPUT);
  private final Term y = terms.variable("y", 32, Term.VariableKind.INPUT);

  private static ConditionTree path(int length, Term... conjuncts) {
    return new ConditionTree(List.of(conjuncts), length, List.of());
  }

  private static ConditionTree either(ConditionTree... alternatives) {
    return new ConditionTree(List.of(), 0, List.of(alternatives));
  }

  private static MilpSolver.Result solve(ConditionTree tree) {
    return new MilpSolver().solve(tree, true, CountedWork.limit(20_000));
  }

  private static int value(MilpSolver.Result result, Term variable) {
    assertThat(result.answer()).isInstanceOf(Answer.Sat.class);
    return ((Answer.Sat) result.answer()).model().value(variable).intValue();
  }

  private Term number(long value) {
    return terms.constant(32, value);
  }

  private Term above(Term term, long bound) {
    return terms.make(Operator.SLT, number(bound), term);
  }

  @Test
  void theShortestPathWinsAndThenTheSmallestInput() {
    assertThat(value(solve(either(path(3, above(x, 5)), path(2, above(x, 900)))), x))
        .isEqualTo(901);
  }

  @Test
  void inputsReachTheEndsOfTheirTypes() {
    MilpSolver.Result result =
        solve(path(1, above(x, Integer.MAX_VALUE - 1), terms.not(above(y, Integer.MIN_VALUE))));
    assertThat(value(result, x)).isEqualTo(Integer.MAX_VALUE);
    assertThat(value(result, y)).isEqualTo(Integer.MIN_VALUE);
  }

  @Test
  void aNonLinearAlternativeIsSwitchedOffInBothPolarities() {
    Term square = terms.eq(terms.make(Operator.MUL, x, y), number(49));
    for (Term nonLinear : List.of(square, terms.not(square))) {
      MilpSolver.Result result = solve(either(path(1, nonLinear), path(9, above(x, 70))));
      assertThat(value(result, x)).isEqualTo(71);
      assertThat(result.nonLinear()).isTrue();
      assertThat(result.guessed()).isFalse();
    }
  }

  @Test
  void aNonLinearConditionIsLeftOutAsALastResort() {
    Term square = terms.eq(terms.make(Operator.MUL, x, y), number(49));
    MilpSolver.Result lucky = solve(path(2, terms.not(square), above(x, 70)));
    assertThat(value(lucky, x)).isEqualTo(71);
    assertThat(lucky.guessed()).isFalse();
    assertThat(solve(path(2, square, above(x, 70))).guessed()).isTrue();
  }

  private Term real(double value) {
    return terms.constant(64, Double.doubleToLongBits(value));
  }

  @Test
  void realsAreDecimalFractionsThatAvoidBoundariesWhereRoundingDecides() {
    Term v = terms.variable("v", 64, Term.VariableKind.INPUT);
    MilpSolver.Result above = solve(path(1, terms.make(Operator.FLOAT_LT, real(2.5), v)));
    assertThat(((Answer.Sat) above.answer()).model().value(v).longValue())
        .isEqualTo(Double.doubleToLongBits(2.51));
    // 0.7 + 0.1 is below 0.8 in binary arithmetic.
    Term sum = terms.make(Operator.FLOAT_ADD, v, real(0.1));
    MilpSolver.Result rounded = solve(path(1, terms.make(Operator.FLOAT_LE, real(0.8), sum)));
    assertThat(rounded.answer()).isInstanceOf(Answer.Sat.class);
    assertThat(rounded.guessed()).isFalse();
    assertThat(rounded.nonLinear()).isFalse();
  }

  @Test
  void aSumDoesNotWrapAround() {
    Term wrapped = terms.not(above(terms.make(Operator.ADD, x, y), 0));
    MilpSolver.Result result = solve(path(1, above(x, 0), above(y, 0), wrapped));
    assertThat(result.answer()).isInstanceOf(Answer.Unsat.class);
    assertThat(result.nonLinear()).isFalse();
  }

  @Test
  void mComesFromTheBoundsOfTheVariables() {
    Term small = terms.variable("small", 8, Term.VariableKind.INPUT);
    Term negative = terms.make(Operator.SLT, small, terms.constant(8, -100));
    String text = solve(either(path(1, negative), path(2))).program().lpText();
    assertThat(text).containsPattern("\\+ 1 x\\d+ \\+ 228 z\\d+ <= 127\n").contains("-128 <= x");
  }

  /** Narrow arithmetic is exact, so the program has a solution if and only if the term has one. */
  @Test
  void narrowConditionsAgreeWithEnumeration() {
    Term a = terms.variable("a", 4, Term.VariableKind.INPUT);
    Term b = terms.variable("b", 4, Term.VariableKind.INPUT);
    List<Term> leaves =
        List.of(
            terms.convert(Operator.SIGN_EXTEND, a, 8),
            terms.convert(Operator.ZERO_EXTEND, b, 8),
            terms.make(Operator.CONCAT, a, b));
    Set<Boolean> seen = new HashSet<>();
    for (int seed = 0; seed < 150; seed++) {
      Random random = new Random(seed);
      Term condition = terms.and(comparison(random, leaves, 2), comparison(random, leaves, 2));
      boolean satisfiable =
          IntStream.range(0, 256)
              .mapToObj(i -> Map.of(a, BigInteger.valueOf(i / 16), b, BigInteger.valueOf(i % 16)))
              .anyMatch(values -> new Evaluator(new Assignment(values, Map.of())).holds(condition));
      seen.add(satisfiable);
      MilpSolver.Result result = solve(path(1, condition));
      assertThat(result.answer())
          .as("seed %d", seed)
          .isInstanceOf(satisfiable ? Answer.Sat.class : Answer.Unsat.class);
      assertThat(result.guessed()).as("seed %d", seed).isFalse();
    }
    assertThat(seen).hasSize(2);
  }

  @Test
  @InTier(Tier.ALL)
  void solutionsOfWideConditionsSatisfyTheTerms() {
    List<Term> wide =
        List.of(
            terms.convert(Operator.SIGN_EXTEND, x, 64), terms.convert(Operator.ZERO_EXTEND, y, 64));
    int solved = 0;
    for (int seed = 0; seed < 100; seed++) {
      Term condition = comparison(new Random(seed), seed % 2 == 0 ? List.of(x, y) : wide, 2);
      MilpSolver.Result result = solve(path(1, condition));
      Answer answer = result.answer();
      if (answer instanceof Answer.Unknown unknown) {
        assertThat(unknown.reason()).as("seed %d", seed).isEqualTo(Answer.Reason.TIMEOUT);
      }
      if (answer instanceof Answer.Sat sat && !result.nonLinear()) {
        assertThat(new Evaluator(sat.model()).holds(condition)).isTrue();
        solved++;
      }
    }
    assertThat(solved).isGreaterThan(60);
  }

  private Term comparison(Random random, List<Term> leaves, int depth) {
    Term compared =
        terms.make(
            pick(random, COMPARISONS),
            number(random, leaves, depth),
            number(random, leaves, depth));
    return random.nextBoolean() ? compared : terms.not(compared);
  }

  private Term number(Random random, List<Term> leaves, int depth) {
    if (depth == 0) {
      return pick(random, leaves);
    }
    Term left = number(random, leaves, depth - 1);
    Term right = number(random, leaves, depth - 1);
    long constant = (1 + random.nextInt(12)) * (random.nextInt(4) == 0 ? -1L : 1L);
    return switch (random.nextInt(10)) {
      case 0 -> terms.make(Operator.ADD, left, right);
      case 1 -> terms.make(Operator.SUB, left, right);
      case 4, 5 ->
          terms.make(pick(random, List.of(Operator.AND, Operator.OR, Operator.XOR)), left, right);
      case 2 -> terms.not(left);
      case 3 -> terms.ite(comparison(random, leaves, depth - 1), left, right);
      default ->
          terms.make(pick(random, WITH_CONSTANT), left, terms.constant(left.widthBits(), constant));
    };
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
