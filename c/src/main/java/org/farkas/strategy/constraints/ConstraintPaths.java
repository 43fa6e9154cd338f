package org.farkas.strategy.constraints;

import java.util.Optional;
import java.util.function.Consumer;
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

  private ConstraintPaths() {}

  /**
   * Finds inputs for each path that returns. Without a limit on iterations, the unrolling grows
   * until no loop is cut.
   */
  static String enumerate(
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
          if (unit.terms().size() > ConstraintSearch.MAX_TERMS || unit.ends().isEmpty()) {
            return "the constraint model for %d iterations is too large".formatted(k);
          }
          enumerate(DecisionGraphs.of(unit), budget, found);
        }
        if (budget.remainingMillis() <= 0 || budget.exhausted()) {
          return budget.cancelled() ? "interrupted" : "time ran out";
        }
        if (iterations.isPresent() || !unit.cutByUnrolling()) {
          return "--strategy constraints does not prove that the other paths are infeasible";
        }
      }
    }
    return "loops were explored for %d iterations".formatted(ConstraintSearch.MAX_ITERATIONS);
  }

  private static void enumerate(DecisionGraph graph, Budget budget, Consumer<Assignment> found) {
    Optional<ConstraintModel> model = Optional.of(new ConstraintModel(graph, budget));
    while (model.isPresent()) {
      model
          .get()
          .enumerate(
              MAX_FAILURES,
              budget.work(Math.max(0, budget.remainingMillis())),
              solution -> {
                if (solution.exact() || new Evaluator(solution.inputs()).holdAll(graph.entry())) {
                  found.accept(solution.inputs());
                }
                return budget.exhausted();
              });
      model = budget.exhausted() ? Optional.empty() : model.get().wider();
    }
  }
}
