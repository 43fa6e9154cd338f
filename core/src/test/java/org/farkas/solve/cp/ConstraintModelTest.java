package org.farkas.solve.cp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConstraintModelTest {
  private final TermContext terms = Simplifications.newContext();
  private final Budget budget = CountedWork.budget(60_000);
  private final Term x = terms.variable("x", 32, Term.VariableKind.INPUT);
  private final Term y = terms.variable("y", 32, Term.VariableKind.INPUT);

  /** Independent decisions in a row. The true edge of decision i has the number 2i. */
  private ConstraintModel model(Term entry, Term... conditions) {
    List<DecisionGraph.Node> nodes = new ArrayList<>();
    for (Term condition : conditions) {
      int edge = 2 * nodes.size();
      nodes.add(
          new DecisionGraph.Node(
              edge == 0 ? Set.of() : Set.of(edge - 2, edge - 1),
              edge == 0,
              List.of(
                  new DecisionGraph.Edge(edge, condition, true, List.of()),
                  new DecisionGraph.Edge(edge + 1, terms.not(condition), false, List.of()))));
    }
    return new ConstraintModel(new DecisionGraph(List.of(entry), nodes, terms.bool(true)), budget);
  }

  private Optional<ConstraintModel.Solution> solve(ConstraintModel model, int edge) {
    return model.solve(edge, true, 10_000, budget.work(1_000));
  }

  private Optional<ConstraintModel.Solution> solveWidening(Term condition) {
    Optional<ConstraintModel> model = Optional.of(model(terms.bool(true), condition));
    for (; model.isPresent(); model = model.get().wider()) {
      Optional<ConstraintModel.Solution> found = solve(model.get(), 0);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Term less(Term left, Term right) {
    return terms.make(Operator.SLT, left, right);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "ADD", "SUB", "MUL", "AND", "OR", "XOR", "SDIV", "UDIV", "SREM", "UREM", "SHL", "LSHR",
        "ASHR", "ULT", "SLE"
      })
  void anOperatorHasExactlyTheValueOfTheEvaluator(Operator operator) {
    Random random = new Random(1);
    Term a = terms.variable("a", 8, Term.VariableKind.INPUT);
    Term b = terms.variable("b", 8, Term.VariableKind.INPUT);
    boolean shift = Set.of(Operator.SHL, Operator.LSHR, Operator.ASHR).contains(operator);
    for (int i = 0; i < 12; i++) {
      Term one = terms.constant(8, random.nextInt(256));
      Term other = terms.constant(8, 1 + random.nextInt(shift ? 9 : 255));
      Term result = terms.make(operator, a, shift || i % 2 == 0 ? other : b);
      ConstraintModel model =
          model(
              terms.and(terms.eq(a, one), terms.eq(b, other)),
              terms.eq(result, terms.make(operator, one, other)));
      assertThat(solve(model, 0)).as("%s %s", one, other).isPresent();
      assertThat(solve(model, 1)).as("%s %s", one, other).isEmpty();
    }
  }

  @Test
  void noModelLosesTheValueOfARandomTerm() {
    Random random = new Random(2);
    for (int i = 0; i < 60; i++) {
      Term one = randomConstant(random);
      Term other = randomConstant(random);
      long seed = random.nextLong();
      Term condition =
          terms.eq(
              randomTerm(new Random(seed), 2, x, y), randomTerm(new Random(seed), 2, one, other));
      Term fixed = terms.and(terms.eq(x, one), terms.eq(y, other));
      assertThat(solveWidening(terms.and(fixed, condition))).as("term %d", i).isPresent();
    }
  }

  private Term randomConstant(Random random) {
    return terms.constant(32, (random.nextInt() >> random.nextInt(32)) & 0xFFFF_FFFFL);
  }

  private Term randomTerm(Random random, int depth, Term one, Term other) {
    if (depth == 0) {
      return List.of(one, other, randomConstant(random)).get(random.nextInt(3));
    }
    Term left = randomTerm(random, depth - 1, one, other);
    Term right = randomTerm(random, depth - 1, one, other);
    return switch (random.nextInt(8)) {
      case 0 -> terms.make(Operator.ADD, left, right);
      case 1 -> terms.make(Operator.SUB, left, right);
      case 2 -> terms.make(Operator.XOR, left, right);
      case 3 -> terms.make(Operator.AND, left, right);
      case 4 -> terms.make(Operator.LSHR, left, terms.constant(32, random.nextInt(32)));
      case 5 -> terms.make(Operator.SREM, left, terms.constant(32, 1 + random.nextInt(1_000)));
      case 6 -> terms.convert(Operator.ZERO_EXTEND, terms.extract(left, 4, 8), 32);
      default -> terms.ite(terms.make(Operator.ULT, left, right), left, right);
    };
  }

  @Test
  void theWidestModelReachesAllOfIntAndWrapsAround() {
    Term sum = terms.make(Operator.ADD, x, y);
    Term condition =
        terms.and(
            terms.eq(x, terms.constant(32, Integer.MAX_VALUE)),
            terms.eq(sum, terms.constant(32, 0x8000_0004L)));
    assertThat(solveWidening(condition).orElseThrow().inputs().value(y)).isEqualTo(5);
  }

  @Test
  void aCycleOfComparisonsEndsWithoutEmptyingWideDomains() {
    Term z = terms.variable("z", 32, Term.VariableKind.INPUT);
    assertThat(solveWidening(terms.all(List.of(less(x, y), less(y, z), less(z, x))))).isEmpty();
    assertThat(budget.remainingMillis()).as("counted work").isGreaterThan(59_000);
  }

  @Test
  void aConditionOnFloatsIsDroppedAndTheRestIsSolved() {
    Term floats = terms.make(Operator.FLOAT_LT, y, terms.constant(32, 0xC000_0000L));
    ConstraintModel.Solution found =
        solveWidening(terms.and(floats, terms.eq(x, terms.constant(32, 77)))).orElseThrow();
    assertThat(found.inputs().value(x)).isEqualTo(77);
    assertThat(found.exact()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCounterThatStopsDoublingIsNotRelaxed(boolean negated) {
    Term limit = terms.constant(32, 1 << 10);
    Term counter = x;
    for (int i = 0; i < 60; i++) {
      Term doubled = terms.make(Operator.ADD, counter, counter);
      counter =
          negated
              ? terms.ite(terms.make(Operator.SLE, limit, counter), counter, doubled)
              : terms.ite(less(counter, limit), doubled, counter);
      counter = terms.ite(less(counter, terms.constant(32, 1)), terms.constant(32, 1), counter);
    }
    Term reachable = terms.eq(counter, terms.constant(32, 127 << 4));
    Term unreachable = terms.eq(counter, terms.constant(32, 2_047));

    assertThat(solve(model(terms.bool(true), reachable), 0).orElseThrow().exact()).isTrue();
    assertThat(solve(model(terms.bool(true), unreachable), 0)).isEmpty();
  }

  @Test
  void noPathIsSolvedTwice() {
    ConstraintModel model =
        model(terms.bool(true), less(x, y), less(y, x), less(x, terms.constant(32, 0)));
    assertThat(solve(model, 0)).isPresent();
    List<ConstraintModel.Solution> others = new ArrayList<>();
    model.enumerate(1_000, budget.work(1_000), each -> !others.add(each));
    assertThat(others).hasSize(5).doesNotHaveDuplicates().allMatch(ConstraintModel.Solution::exact);
    assertThat(solve(model, 0)).isEmpty();
    assertThat(solve(model.wider().orElseThrow(), 0)).isEmpty();
  }
}
