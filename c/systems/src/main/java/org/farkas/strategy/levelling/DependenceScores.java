package org.farkas.strategy.levelling;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.farkas.cfg.ControlDependence;
import org.farkas.cfg.DepthFirstOrder;
import org.farkas.cfg.DirectedGraph;
import org.jspecify.annotations.NullMarked;

/**
 * Scores the control-dependence graph of an acyclic flow graph, and finds its top paths.
 *
 * <p>A <em>conditional</em> is a node whose successors are its sides. Its score is the largest sum
 * of the scores of the conditionals that depend on one side, plus 1 if one of its own sides is
 * unseen. That side is its wanted outcome; among equal sums an unseen side wins, then the first.
 */
@NullMarked
final class DependenceScores {
  private final DirectedGraph flow;

  /** The conditionals, each after all that can follow it. */
  private final List<Integer> bottomUp;

  private final DepthFirstOrder order;
  private final Map<ControlDependence.Edge, List<Integer>> dependents = new HashMap<>();
  private final List<Integer> roots = new ArrayList<>();

  /** Prepares a graph whose entry is node 0. */
  DependenceScores(DirectedGraph flow, IntPredicate conditional) {
    this.flow = flow;
    this.order = DepthFirstOrder.from(flow, 0);
    this.bottomUp = order.postorder().stream().filter(conditional::test).toList();
    ControlDependence dependence = ControlDependence.of(flow);
    for (int node : bottomUp) {
      if (dependence.edgesOf(node).isEmpty()) {
        roots.add(node);
      }
      dependence
          .edgesOf(node)
          .forEach(edge -> dependents.computeIfAbsent(edge, _ -> new ArrayList<>()).add(node));
    }
  }

  /**
   * Up to {@code count} paths, the best first. Each is scored as if the ones before it were seen.
   *
   * @param unseen for the node of a side, the unseen targets that it shows
   * @return for each path the nodes of its sides, in the order of execution
   */
  <T> List<List<Integer>> topPaths(int count, IntFunction<Set<T>> unseen) {
    List<List<Integer>> paths = new ArrayList<>();
    Set<T> pretended = new HashSet<>();
    while (paths.size() < count) {
      List<Integer> path = topPath(side -> !pretended.containsAll(unseen.apply(side)));
      if (path.isEmpty()) {
        break;
      }
      paths.add(path);
      path.forEach(side -> pretended.addAll(unseen.apply(side)));
    }
    return paths;
  }

  private List<Integer> topPath(IntPredicate unseen) {
    long[] scores = new long[flow.size()];
    int[] wanted = new int[flow.size()];
    for (int node : bottomUp) {
      List<Integer> sides = flow.successors(node);
      long best = -1;
      boolean anyUnseen = false;
      for (int side = 0; side < sides.size(); side++) {
        boolean own = unseen.test(sides.get(side));
        long sum = dependents(node, side).stream().mapToLong(each -> scores[each]).sum();
        long rank = 2 * sum + (own ? 1 : 0);
        if (rank > best) {
          best = rank;
          wanted[node] = side;
        }
        anyUnseen |= own;
      }
      scores[node] = best / 2 + (anyUnseen ? 1 : 0);
    }
    List<Integer> path = new ArrayList<>();
    Deque<Integer> open = new ArrayDeque<>(roots);
    while (!open.isEmpty()) {
      int node = open.pop();
      if (scores[node] > 0) {
        scores[node] = 0; // it is on the path once
        path.add(flow.successors(node).get(wanted[node]));
        open.addAll(dependents(node, wanted[node]));
      }
    }
    path.sort(Comparator.comparingInt(side -> -order.postorderNumber(side)));
    return path;
  }

  private List<Integer> dependents(int node, int side) {
    return dependents.getOrDefault(new ControlDependence.Edge(node, side), List.of());
  }
}
