package org.farkas.frontend.clang.flow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.farkas.cfg.edges.FlowGraph;
import org.farkas.frontend.clang.ast.AstNode;
import org.jspecify.annotations.NullMarked;

/**
 * The control flow of one function between chosen expressions and declarations, the events.
 *
 * @param events by node, what happens there; most nodes have no event
 * @param successors by node, the edges that leave it
 */
@NullMarked
public record EventGraph<E>(Map<Integer, E> events, List<List<Edge>> successors) {
  /** The node at which the function begins. */
  public static final int START = FlowGraph.START;

  /**
   * An edge.
   *
   * @param branch the offset of the decision's first condition or of the switch's operand; -1 for
   *     an edge that is no outcome
   * @param outcome 1 for true, 0 for false, or the index of a label
   */
  public record Edge(int to, int branch, int outcome) {}

  /** Builds the graphs of one preprocessed text. */
  public static final class Reader {
    private final String text;
    private final NoReturnFunctions noReturn = new NoReturnFunctions();

    public Reader(String text) {
      this.text = text;
    }

    /** The graph of a body, in which each event follows the evaluation of its node's operands. */
    public <E> EventGraph<E> read(AstNode body, Function<AstNode, Optional<E>> eventAt) {
      Map<Integer, E> events = new TreeMap<>();
      GraphDraft draft =
          BodyFlow.observed(
              body,
              text,
              noReturn,
              (node, graph) -> eventAt.apply(node).ifPresent(e -> events.put(graph.node(), e)));
      List<List<Edge>> successors = new ArrayList<>();
      IntStream.range(0, draft.nextNode()).forEach(_ -> successors.add(new ArrayList<>()));
      draft.forEachEdge((exit, to) -> successors.get(exit.from()).add(edge(exit, to)));
      return new EventGraph<>(events, successors);
    }

    private static Edge edge(GraphDraft.Exit exit, int to) {
      return exit.side()
          .map(
              side ->
                  switch (side) {
                    case GraphDraft.Outcome each ->
                        new Edge(to, each.firstCondition().start(), each.outcome() ? 1 : 0);
                    case GraphDraft.Case each -> new Edge(to, each.operand().start(), each.index());
                  })
          .orElse(new Edge(to, -1, 0));
    }
  }
}
