package org.farkas.frontend.clang.flow;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.cfg.edges.FlowGraph;
import org.farkas.frontend.clang.ast.AstNode.Extent;
import org.farkas.model.ControlFlow;
import org.farkas.model.EdgeLabel;
import org.jspecify.annotations.NullMarked;

/**
 * A control-flow graph under construction. Its branches name places in the text, because decisions
 * are numbered and callees are known only after the whole file is read.
 */
@NullMarked
final class GraphDraft {
  /** The callee of a call through a pointer. */
  static final String ANY_FUNCTION = "";

  /** Stands for C++ code without a graph that may throw. */
  static final String THROWING = "(throwing)";

  private final List<Edge> edges = new ArrayList<>();
  private final SortedMap<Integer, Set<String>> calls = new TreeMap<>();

  /** By node with a call, where control goes if the call does not return. */
  private final Map<Integer, Integer> escapes = new HashMap<>();

  private final Map<Integer, ControlFlow.Node> descriptions = new HashMap<>();
  private int nodes = FlowGraph.STOP + 1;
  private boolean terminates;

  /** Where an exception goes: the choice among the handlers of the innermost try, or the end. */
  private int escape = FlowGraph.STOP;

  /** The edges that go to whatever comes next. */
  private List<Exit> frontier = List.of(new Exit(FlowGraph.START, Optional.empty()));

  /** The node whose only edge is the frontier, if there is one. */
  private OptionalInt current = OptionalInt.empty();

  /** One side of a branch. */
  sealed interface Side {}

  /** An outcome of the decision that has this first condition. */
  record Outcome(Extent firstCondition, boolean outcome) implements Side {}

  /** A label of the switch that has this operand. */
  record Case(Extent operand, int index) implements Side {}

  /** An edge whose end is not known yet. */
  record Exit(int from, Optional<Side> side) {}

  /** The edges that leave a condition. */
  record Sides(List<Exit> whenTrue, List<Exit> whenFalse) {}

  /** A switch, with the cursor kinds of its labels so far. */
  record OpenSwitch(int node, Extent operand, List<Integer> labels) {
    List<Exit> addLabel(int kind) {
      labels.add(kind);
      return List.of(new Exit(node, Optional.of(new Case(operand, labels.size() - 1))));
    }
  }

  private record Edge(Exit exit, int to) {}

  /** The number that the next node will get. */
  int nextNode() {
    return nodes;
  }

  /** Adds a node at the frontier. */
  int node() {
    int node = nodes++;
    jumpTo(node);
    frontier = List.of(new Exit(node, Optional.empty()));
    current = OptionalInt.of(node);
    return node;
  }

  /** The node at which control stands; a new one after a branch or a join. */
  int currentNode() {
    return current.isPresent() ? current.getAsInt() : node();
  }

  /** Says what a node stands for in the source, unless that was said before. */
  void describe(int node, ControlFlow.Node description) {
    descriptions.putIfAbsent(node, description);
  }

  /** Removes the frontier and returns it. */
  List<Exit> take() {
    List<Exit> taken = frontier;
    frontier = List.of();
    current = OptionalInt.empty();
    return taken;
  }

  /** Adds edges to the frontier. */
  void join(List<Exit> exits) {
    if (!exits.isEmpty()) {
      frontier = Stream.concat(take().stream(), exits.stream()).toList();
    }
  }

  /** Ends the frontier in a choice that traces do not show, and that may be constant. */
  Sides unmarked(Optional<Boolean> constant) {
    List<Exit> plain = take();
    return new Sides(
        constant.orElse(true) ? plain : List.of(), constant.orElse(false) ? List.of() : plain);
  }

  /** Adds the code of both sides of a choice, and joins them. */
  void alternatives(Sides sides, Runnable whenTrue, Runnable whenFalse) {
    join(sides.whenTrue());
    whenTrue.run();
    List<Exit> afterTrue = take();
    join(sides.whenFalse());
    whenFalse.run();
    join(afterTrue);
  }

  void forEachEdge(ObjIntConsumer<Exit> action) {
    edges.forEach(edge -> action.accept(edge.exit(), edge.to()));
  }

  /** Ends the frontier at a node. */
  void jumpTo(int node) {
    connect(take(), node);
  }

  void connect(List<Exit> exits, int node) {
    exits.forEach(exit -> edges.add(new Edge(exit, node)));
  }

  /** Notes a call that returns unless the callee turns out to end the run or to throw. */
  void call(String callee) {
    calls.computeIfAbsent(currentNode(), _ -> new HashSet<>()).add(callee);
    escapes.put(currentNode(), escape);
  }

  /** Adds code whose exceptions go to a node, and from there to where they go now. */
  void guarded(int handlers, Runnable code) {
    int outer = escape;
    connect(List.of(new Exit(handlers, Optional.empty())), outer);
    escape = handlers;
    code.run();
    escape = outer;
  }

  /** Notes a {@code throw}, or a call that never returns. */
  void terminate() {
    terminates = true;
    jumpTo(escape);
  }

  /** Whether a call of this function may not return, given others of which that is known. */
  boolean mayTerminate(Set<String> terminating) {
    return terminates
        || calls.values().stream().flatMap(Set::stream).anyMatch(terminating::contains);
  }

  /**
   * The finished graph.
   *
   * @param terminating functions that may not return; a call of one gets an edge to the end, or to
   *     the handlers
   * @param implicit whether pictures omit these edges
   */
  FlowGraph graph(
      Function<Side, Optional<EdgeLabel>> labels, Set<String> terminating, boolean implicit) {
    // libclang shows some expressions twice. Neither copy may imply the other.
    Map<Side, Long> copies =
        edges.stream()
            .flatMap(edge -> edge.exit().side().stream())
            .collect(Collectors.groupingBy(side -> side, Collectors.counting()));
    List<FlowGraph.Edge> all = new ArrayList<>();
    for (Edge edge : edges) {
      Exit exit = edge.exit();
      Optional<EdgeLabel> label =
          exit.from() == FlowGraph.START
              ? Optional.of(new EdgeLabel.Entry())
              : exit.side().filter(side -> copies.getOrDefault(side, 0L) == 1).flatMap(labels);
      all.add(new FlowGraph.Edge(exit.from(), edge.to(), label));
    }
    calls.forEach(
        (node, callees) -> {
          if (callees.stream().anyMatch(terminating::contains)) {
            int to = escapes.getOrDefault(node, FlowGraph.STOP);
            all.add(new FlowGraph.Edge(node, to, Optional.empty(), implicit));
          }
        });
    return new FlowGraph(
        all,
        IntStream.range(0, nodes)
            .mapToObj(node -> descriptions.getOrDefault(node, ControlFlow.Node.UNNAMED))
            .toList());
  }
}
