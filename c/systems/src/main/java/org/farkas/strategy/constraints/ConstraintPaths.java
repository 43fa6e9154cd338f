package org.farkas.strategy.constraints;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.search.UnitTask;
import org.farkas.search.unrolled.DecisionGraphs;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.solve.cp.ConstraintModel;
import org.farkas.solve.cp.DecisionGraph;
import org.farkas.testcase.InputLayout;
import org.jspecify.annotations.NullMarked;

/** Enumerates the paths of a unit by labelling the decisions of its constraint model first. */
@NullMarked
final class ConstraintPaths {
  private static final int MAX_FAILURES = 1_000;

  /** A model without a new path in this time is left: most wider models only repeat the search. */
  private static final long TRIAL_MILLIS = 500;

  private ConstraintPaths() {}

  /**
   * Finds inputs for each path that returns. Without a limit on iterations, the unrolling grows
   * until no loop is cut.
   */
  static void enumerate(
      UnitTask task,
      InputLayout layout,
      boolean shared,
      Optional<Integer> iterations,
      Consumer<Assignment> found) {
    Budget budget = task.budget();
    int k = iterations.orElse(ConstraintSearch.FIRST_ITERATIONS);
    for (; k <= iterations.orElse(ConstraintSearch.MAX_ITERATIONS); k *= 2) {
      try (UnrolledUnit unit = new UnrolledUnit(task, layout, shared, k, new SolverStatistics())) {
        if (unit.build(budget)) {
          DecisionGraph graph = DecisionGraphs.of(unit);
          if (graph.size() > ConstraintSearch.MAX_TERMS || unit.ends().isEmpty()) {
            return;
          }
          enumerate(graph, true, budget, found);
        }
        if (budget.remainingMillis() <= 0 || iterations.isPresent() || !unit.cutByUnrolling()) {
          return;
        }
      }
    }
  }

  /**
   * Finds inputs for each path of a graph that returns, with growing input domains.
   *
   * @param allDomains whether to go on after the first domains that give a path
   */
  static void enumerate(
      DecisionGraph graph, boolean allDomains, Budget budget, Consumer<Assignment> found) {
    Predicate<ConstraintModel.Solution> report =
        solution -> {
          if (solution.exact() || new Evaluator(solution.inputs()).holdAll(graph.entry())) {
            found.accept(solution.inputs());
          }
          return budget.exhausted();
        };
    Optional<ConstraintModel> next = Optional.of(new ConstraintModel(graph, budget));
    while (next.isPresent()) {
      ConstraintModel model = next.get();
      List<ConstraintModel.Solution> first = new ArrayList<>();
      model.enumerate(MAX_FAILURES, budget.work(TRIAL_MILLIS), first::add);
      if (!first.isEmpty() && !report.test(first.getFirst())) {
        model.enumerate(MAX_FAILURES, budget.work(budget.remainingMillis()), report);
      }
      boolean widens = (allDomains || first.isEmpty()) && !budget.exhausted();
      next = widens ? model.wider() : Optional.empty();
    }
  }
}
