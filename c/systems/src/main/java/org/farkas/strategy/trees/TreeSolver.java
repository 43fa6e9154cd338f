package org.farkas.strategy.trees;

import java.util.List;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.base.WorkLimit;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.solve.milp.ConditionTree;
import org.farkas.solve.milp.IntegerProgram;
import org.farkas.solve.milp.MilpSolver;
import org.jspecify.annotations.NullMarked;

/** Solves the partial trees of one execution tree with the chosen backend. */
@NullMarked
final class TreeSolver {
  private static final long TREE_MILLIS = 2_000;
  private static final long PREFIX_MILLIS = 200;
  private static final int PRUNED_PATHS = 8;

  private final ExecutionTree tree;
  private final TreeOptions.Backend backend;
  private final Budget budget;
  private final SolverStatistics statistics;
  private final MilpSolver milp = new MilpSolver();

  /**
   * An answer. Unsatisfiable is no proof.
   *
   * @param program the integer program, if the backend has one
   * @param nonLinear whether the backend met a condition that it cannot solve
   * @param guessed whether the solution may miss the target
   */
  record Solution(
      Answer answer, Optional<IntegerProgram> program, boolean nonLinear, boolean guessed) {}

  TreeSolver(
      ExecutionTree tree, TreeOptions.Backend backend, Budget budget, SolverStatistics statistics) {
    this.tree = tree;
    this.backend = backend;
    this.budget = budget;
    this.statistics = statistics;
  }

  Solution solve(PartialTree paths) {
    return solve(paths, true, TREE_MILLIS);
  }

  private Solution solve(PartialTree paths, boolean optimise, long millis) {
    ConditionTree condition = paths.condition();
    WorkLimit limit = budget.work(millis);
    return switch (backend) {
      case SMT ->
          new Solution(
              tree.solver().check(new Query(condition.constraints(tree.terms()), limit)),
              Optional.empty(),
              /* nonLinear= */ false,
              /* guessed= */ false);
      case MILP -> {
        MilpSolver.Result result = milp.solve(condition, optimise, limit);
        statistics.query(limit.spentNanos());
        yield new Solution(
            result.answer(), Optional.of(result.program()), result.nonLinear(), result.guessed());
      }
    };
  }

  /**
   * Marks the shortest unsolvable prefixes of some paths that had no solution. Without this, a
   * large tree could spend all its parts below one contradiction.
   */
  void prune(PartialTree failed) {
    failed.leaves().stream()
        .map(PartialTree.Leaf::node)
        .filter(leaf -> !leaf.unsolvable())
        .limit(PRUNED_PATHS)
        .forEachOrdered(leaf -> bisect(leaf.path()));
  }

  private void bisect(List<TreeNode> path) {
    int low = 0;
    int high = path.size();
    while (low < high && !budget.exhausted()) {
      int middle = (low + high) >>> 1;
      TreeNode node = path.get(middle);
      if (node.feasibility == TreeNode.Feasibility.UNKNOWN) {
        switch (solve(PartialTree.of(node), false, PREFIX_MILLIS).answer()) {
          case Answer.Sat _ ->
              node.path().forEach(each -> each.feasibility = TreeNode.Feasibility.SOLVABLE);
          case Answer.Unsat _ -> node.feasibility = TreeNode.Feasibility.UNSOLVABLE;
          case Answer.Unknown _ -> {}
        }
      }
      if (node.feasibility == TreeNode.Feasibility.SOLVABLE) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
  }
}
