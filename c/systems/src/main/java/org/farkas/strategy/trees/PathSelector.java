package org.farkas.strategy.trees;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.farkas.base.Budget;
import org.farkas.expr.Term;
import org.farkas.search.confirm.RunComparison;
import org.jspecify.annotations.NullMarked;

/**
 * Selects the partial execution tree of one target: the paths that reach it with a given number of
 * repeats. A path stops at the first place where it satisfies the target. A tree of many paths is
 * handed out in parts, those closest to the target first.
 */
@NullMarked
final class PathSelector {
  private static final int PATHS_PER_PART = 128;
  private static final int NODES_PER_PART = 4_000;

  private final ExecutionTree tree;
  private final Goal goal;
  private final int minRepeats;
  private final int maxRepeats;
  private final PriorityQueue<Visit> frontier =
      new PriorityQueue<>(
          Comparator.comparingInt(Visit::distance)
              .thenComparing(Comparator.comparingLong(Visit::order).reversed()));
  private long visits;

  /**
   * A node that is still to be looked at.
   *
   * @param passed present if the path has satisfied the target; the conditions for that
   */
  private record Visit(TreeNode node, Optional<List<Term>> passed, int distance, long order) {}

  PathSelector(ExecutionTree tree, Goal goal, int minRepeats, int maxRepeats) {
    this.tree = tree;
    this.goal = goal;
    this.minRepeats = minRepeats;
    this.maxRepeats = maxRepeats;
    offer(tree.root(), Optional.empty());
  }

  boolean finished() {
    return frontier.isEmpty();
  }

  /** The next part of the tree; empty if the nodes that were looked at have no path to the goal. */
  Optional<PartialTree> next(Budget budget) {
    frontier.removeIf(visit -> visit.node().unsolvable());
    List<PartialTree.Leaf> leaves = new ArrayList<>();
    int looked = 0;
    while (!finished()
        && leaves.size() < PATHS_PER_PART
        && looked < NODES_PER_PART
        && !budget.exhausted()) {
      visit(frontier.remove(), leaves);
      looked++;
    }
    leaves.removeIf(leaf -> leaf.node().repeats < minRepeats);
    return leaves.isEmpty() ? Optional.empty() : Optional.of(new PartialTree(leaves));
  }

  private void visit(Visit visit, List<PartialTree.Leaf> leaves) {
    TreeNode node = visit.node();
    tree.expand(node);
    goal.noteObstacles(node);
    if (visit.passed().isPresent()) {
      passed(node, visit.passed().get(), leaves);
      return;
    }
    for (TreeNode.Hit hit : node.hits) {
      if (hit.target().equals(goal.target())) {
        passed(node, hit.when().stream().toList(), leaves);
        if (hit.when().isEmpty()) {
          return;
        }
      }
    }
    node.children.forEach(child -> offer(child, Optional.empty()));
  }

  private void passed(TreeNode node, List<Term> conditions, List<PartialTree.Leaf> leaves) {
    if (!goal.needsCleanEnd() || node.end.filter(RunComparison::isClean).isPresent()) {
      leaves.add(new PartialTree.Leaf(node, conditions));
    } else {
      node.children.forEach(child -> offer(child, Optional.of(conditions)));
    }
  }

  private void offer(TreeNode node, Optional<List<Term>> passed) {
    if (node.feasibility == TreeNode.Feasibility.UNSOLVABLE
        || (passed.isEmpty() && !goal.reachableFrom(node))) {
      return;
    }
    if (node.repeats > maxRepeats) {
      goal.noteMoreRepeats();
    } else {
      frontier.add(new Visit(node, passed, passed.isPresent() ? 0 : goal.distance(node), visits++));
    }
  }
}
