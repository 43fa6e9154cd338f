package org.farkas.solve.cp;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.jspecify.annotations.NullMarked;

/**
 * The decisions of an unrolled unit, as an acyclic graph.
 *
 * @param entry the constraints on all inputs
 * @param nodes in topological order
 * @param returns true if the run returns without a fault, within the unrolling
 */
@NullMarked
public record DecisionGraph(List<Term> entry, List<Node> nodes, Term returns) {

  /** The number of terms that a model of the graph must translate. */
  public int size() {
    List<Term> roots = new ArrayList<>(entry);
    roots.add(returns);
    nodes.forEach(node -> node.edges().forEach(edge -> roots.add(edge.taken())));
    return Terms.reachable(roots, Term::operands).size();
  }

  /**
   * One evaluation of a decision. A run takes at most one of its edges.
   *
   * @param after the numbers of the edges that can come directly before it
   * @param first whether it can also be the first decision of a run
   */
  public record Node(Set<Integer> after, boolean first, List<Edge> edges) {}

  /**
   * One row of a decision's truth table.
   *
   * @param number unique in the graph
   * @param taken true if the run takes this edge
   * @param clauses for each condition of a compound decision: 1 true, -1 false, 0 not evaluated
   */
  public record Edge(int number, Term taken, boolean outcome, List<Integer> clauses) {}
}
