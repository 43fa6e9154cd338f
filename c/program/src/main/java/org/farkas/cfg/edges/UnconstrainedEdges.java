package org.farkas.cfg.edges;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.Dominators;
import org.farkas.cfg.PostDominators;
import org.farkas.model.EdgeLabel;
import org.farkas.model.EdgeModel;
import org.jspecify.annotations.NullMarked;

/**
 * The edges that dominate no other edge and post-dominate no other edge, up to basic blocks. Paths
 * from the entry to the exit that cover them cover all edges (Bertolino and Marré, 1994). They are
 * found as the leaves of the dominator tree of the edge graph that are extended leaves of its
 * post-dominator tree (Lapierre, 1998).
 */
@NullMarked
public final class UnconstrainedEdges {
  private final FlowGraph graph;
  private final Dominators dominators;
  private final PostDominators postDominators;

  /** The edges that the entry reaches. */
  private final List<Integer> reached;

  private UnconstrainedEdges(FlowGraph graph) {
    this.graph = graph;
    DirectedGraph edgeGraph = graph.edgeGraph();
    dominators = Dominators.of(edgeGraph, FlowGraph.ENTRY);
    postDominators = PostDominators.of(edgeGraph);
    reached = IntStream.range(0, graph.edges().size()).filter(dominators::reached).boxed().toList();
  }

  public static UnconstrainedEdges of(FlowGraph graph) {
    return new UnconstrainedEdges(graph);
  }

  /** The unconstrained basic blocks, each as the indexes of its edges in the order of execution. */
  public List<List<Integer>> blocks() {
    Set<Integer> dominating = new HashSet<>();
    Map<Integer, List<Integer>> postDominated = new HashMap<>();
    for (int edge : reached) {
      dominators.immediateDominator(edge).ifPresent(dominating::add);
      postDominated
          .computeIfAbsent(postDominators.immediatePostDominator(edge), _ -> new ArrayList<>())
          .add(edge);
    }
    List<List<Integer>> blocks = new ArrayList<>();
    for (int leaf : reached) {
      if (!dominating.contains(leaf)) {
        // A basic block is a chain in both trees, in opposite directions.
        List<Integer> block = new ArrayList<>(List.of(leaf));
        List<Integer> children = postDominated.getOrDefault(leaf, List.of());
        while (children.size() == 1) {
          block.add(children.getFirst());
          children = postDominated.getOrDefault(children.getFirst(), List.of());
        }
        if (children.isEmpty()) {
          blocks.add(List.copyOf(block.reversed()));
        }
      }
    }
    return blocks;
  }

  /**
   * Chooses the labels to cover. Each unconstrained block gives its label. A block may have none,
   * such as the failing side of an {@code assert}; then the labels that it would have implied are
   * chosen in its place.
   */
  public EdgeModel.Summary summary() {
    Set<Integer> covered = new HashSet<>();
    Set<Integer> chosen = new HashSet<>();
    Stream.concat(blocks().stream().flatMap(List::stream), reached.stream())
        .filter(edge -> label(edge).isPresent())
        .forEachOrdered(edge -> choose(edge, covered, chosen));
    return new EdgeModel.Summary(
        reached.size(),
        reached.stream()
            .filter(edge -> !chosen.contains(edge))
            .flatMap(edge -> label(edge).stream())
            .collect(Collectors.toSet()));
  }

  /** Chooses an edge unless a chosen one implies it, and drops the chosen ones that it implies. */
  private void choose(int edge, Set<Integer> covered, Set<Integer> chosen) {
    if (covered.contains(edge)) {
      return;
    }
    Deque<Integer> implied = new ArrayDeque<>(List.of(edge));
    while (!implied.isEmpty()) {
      int next = implied.pop();
      chosen.remove(next);
      if (next < graph.edges().size() && covered.add(next)) {
        dominators.immediateDominator(next).ifPresent(implied::push);
        implied.push(postDominators.immediatePostDominator(next));
      }
    }
    chosen.add(edge);
  }

  private Optional<EdgeLabel> label(int edge) {
    return graph.edges().get(edge).label();
  }
}
