package org.farkas.strategy.compaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/**
 * Packs goals into few tests, over the formula of the unrolled unit. A goal is a row or a switch
 * label. Each test starts from the goal that the fewest confirmed tests show, and takes on more
 * goals until the solver finds no input with one more.
 */
@NullMarked
final class GoalPacking {
  private static final long QUERY_MILLIS = 150;

  private final UnrolledUnit unit;
  private final Confirmer confirmer;
  private final Budget budget;
  private final Term returns;
  private final Map<Object, Term> formulas = new HashMap<>();

  GoalPacking(UnrolledUnit unit, Confirmer confirmer, Budget budget) {
    this.unit = unit;
    this.confirmer = confirmer;
    this.budget = budget;
    this.returns = unit.returns();
    Map<Object, List<UnrolledUnit.Outcome>> outcomes = new LinkedHashMap<>();
    for (UnrolledUnit.Outcome outcome : unit.outcomes()) {
      goalsOf(outcome.shown())
          .forEach(goal -> outcomes.computeIfAbsent(goal, _ -> new ArrayList<>()).add(outcome));
    }
    outcomes.forEach((goal, all) -> formulas.put(goal, unit.reaches(all)));
  }

  static Set<Object> goalsOf(Observations shown) {
    Set<Object> goals = new LinkedHashSet<>(shown.rows());
    goals.addAll(shown.selections());
    return goals;
  }

  /**
   * Makes tests until every goal has one. Where a confirmed test does as well, that one is counted.
   *
   * @param tests what each confirmed test shows
   * @return the goals that a larger formula may pack better: all but those that needed a test of
   *     their own
   */
  List<Object> pack(Collection<?> goals, List<Set<Object>> tests) {
    Map<Object, Integer> frequency = new HashMap<>();
    tests.forEach(test -> test.forEach(goal -> frequency.merge(goal, 1, Integer::sum)));
    List<Object> left = new ArrayList<>(goals);
    List<Object> combinable = new ArrayList<>(goals);
    left.sort(Comparator.comparingInt(goal -> frequency.getOrDefault(goal, 0)));
    while (!left.isEmpty() && !budget.exhausted()) {
      Object first = left.getFirst();
      Set<Object> known =
          tests.stream()
              .filter(test -> test.contains(first))
              .max(Comparator.comparingLong(test -> left.stream().filter(test::contains).count()))
              .orElse(Set.of(first));
      Optional<Assignment> model = packed(left);
      List<Object> shown = model.map(found -> holding(left, found)).orElse(List.of());
      if (shown.size() > left.stream().filter(known::contains).count()) {
        confirmer.keep(unit.inputs(model.orElseThrow()));
        left.removeAll(shown);
      } else {
        left.removeAll(known);
      }
      if (shown.size() == 1) {
        combinable.remove(first);
      }
    }
    return combinable;
  }

  /** Inputs that return, and show the first goal and a maximal set of the others. */
  private Optional<Assignment> packed(List<Object> goals) {
    Optional<Assignment> best = solve(List.of(returns, formula(goals.getFirst())));
    while (best.isPresent() && !budget.exhausted()) {
      Map<Boolean, List<Term>> byTruth =
          goals.stream()
              .map(this::formula)
              .collect(Collectors.partitioningBy(new Evaluator(best.get())::holds));
      List<Term> constraints = new ArrayList<>(List.of(returns));
      constraints.addAll(byTruth.getOrDefault(true, List.of()));
      constraints.add(unit.terms().any(byTruth.getOrDefault(false, List.of())));
      Optional<Assignment> better = solve(constraints);
      if (better.isEmpty()) {
        break;
      }
      best = better;
    }
    return best;
  }

  private Optional<Assignment> solve(List<Term> constraints) {
    return unit.solve(constraints, budget.work(QUERY_MILLIS));
  }

  private List<Object> holding(List<Object> goals, Assignment model) {
    Evaluator evaluator = new Evaluator(model);
    return goals.stream().filter(goal -> evaluator.holds(formula(goal))).toList();
  }

  private Term formula(Object goal) {
    return formulas.getOrDefault(goal, unit.terms().bool(false));
  }
}
