package org.farkas.cfg.edges;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.DepthFirstOrder;
import org.farkas.cfg.DirectedGraph;
import org.farkas.model.ControlFlow;
import org.farkas.model.EdgeLabel;
import org.jspecify.annotations.NullMarked;

/**
 * The control-flow graph of one function. A node is a statement, and a compound condition is one
 * node. Edges may be parallel.
 *
 * @param edges the first one is the only edge that leaves {@link #START}
 * @param nodes by their numbers, what they stand for in the source
 */
@NullMarked
public record FlowGraph(List<Edge> edges, List<ControlFlow.Node> nodes) {
  public static final int START = ControlFlow.START;
  public static final int STOP = ControlFlow.STOP;

  /** The index of the entry edge. */
  static final int ENTRY = 0;

  public FlowGraph {
    edges = List.copyOf(edges);
    nodes = List.copyOf(nodes);
  }

  ControlFlow controlFlow() {
    return new ControlFlow(
        nodes,
        edges.stream()
            .filter(each -> !each.implicit())
            .map(each -> new ControlFlow.Edge(each.from(), each.to(), each.label(), false))
            .toList());
  }

  /**
   * A transfer of control.
   *
   * @param label empty if traces do not show the edge; no two edges have the same
   * @param implicit whether it stands for an exception that a call may throw; pictures omit it
   */
  public record Edge(int from, int to, Optional<EdgeLabel> label, boolean implicit) {
    public Edge(int from, int to, Optional<EdgeLabel> label) {
      this(from, to, label, false);
    }
  }

  /**
   * The edge graph: node i is edge i, and (a, b) is followed by every (b, c). A last node stands
   * for the exit. Edges that the entry does not reach have no successors. An edge without a path to
   * {@link #STOP} is followed by the exit too, because an endless run can be stopped anywhere.
   */
  DirectedGraph edgeGraph() {
    Map<Integer, List<Integer>> leaving = new HashMap<>();
    int exit = edges.size();
    leaving.put(STOP, List.of(exit));
    for (int i = 0; i < edges.size(); i++) {
      leaving.computeIfAbsent(edges.get(i).from(), _ -> new ArrayList<>()).add(i);
    }
    List<List<Integer>> successors = new ArrayList<>();
    edges.forEach(
        edge -> successors.add(new ArrayList<>(leaving.getOrDefault(edge.to(), List.of()))));
    successors.add(List.of());
    DirectedGraph plain = DirectedGraph.of(successors);
    DepthFirstOrder fromEntry = DepthFirstOrder.from(plain, ENTRY);
    DepthFirstOrder toExit = DepthFirstOrder.from(plain.reversed(), exit);
    for (int i = 0; i < edges.size(); i++) {
      if (!fromEntry.reached(i)) {
        successors.get(i).clear();
      } else if (!toExit.reached(i)) {
        successors.get(i).add(exit);
      }
    }
    return DirectedGraph.of(successors);
  }
}
