package org.farkas.solve.cp;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.chocosolver.solver.Model;
import org.chocosolver.solver.constraints.extension.Tuples;
import org.chocosolver.solver.variables.BoolVar;
import org.chocosolver.solver.variables.IntVar;
import org.jspecify.annotations.NullMarked;

/**
 * The control-flow part of the model. Each decision and each of its clauses has a variable: 1 for
 * true, -1 for false, 0 for not on the path. A table ties them to the edge that the run takes.
 */
@NullMarked
final class NodeVariables {
  private final List<DecisionGraph.Node> nodes;
  private final List<List<IntVar>> variables = new ArrayList<>();
  private final Map<Integer, BoolVar> taken = new HashMap<>();
  private final Map<Integer, Integer> nodeOfEdge = new HashMap<>();

  NodeVariables(DecisionGraph graph, Model model, Formulas formulas, TermEncoder encoder) {
    nodes = graph.nodes();
    for (DecisionGraph.Node node : nodes) {
      int edges = node.edges().size();
      // The columns are the decision, its clauses, and the edge from 1, or 0 for none.
      IntVar[] columns = new IntVar[node.edges().getFirst().clauses().size() + 2];
      for (int i = 0; i < columns.length; i++) {
        columns[i] = i < columns.length - 1 ? model.intVar(-1, 1) : model.intVar(0, edges, false);
      }
      IntVar chosen = columns[columns.length - 1];
      Tuples rows = new Tuples(true);
      rows.add(new int[columns.length]);
      for (int i = 0; i < edges; i++) {
        DecisionGraph.Edge edge = node.edges().get(i);
        List<Integer> row = new ArrayList<>(edge.clauses());
        row.addFirst(edge.outcome() ? 1 : -1);
        row.add(i + 1);
        rows.add(row.stream().mapToInt(Integer::intValue).toArray());
        taken.put(edge.number(), encoder.encode(edge.taken()));
        nodeOfEdge.put(edge.number(), variables.size());
        model.reifyXeqC(chosen, i + 1, taken(edge.number()));
      }
      model.table(columns, rows).post();
      if (!node.first()) {
        // Control dependence. The converse follows from the conditions of the edges.
        List<BoolVar> clause = new ArrayList<>();
        node.after().stream().sorted().map(this::taken).forEachOrdered(clause::add);
        clause.add(model.arithm(columns[0], "=", 0).reify());
        formulas.require(formulas.any(clause));
      }
      variables.add(List.of(columns).subList(0, columns.length - 1));
    }
  }

  BoolVar taken(int edge) {
    return Objects.requireNonNull(taken.get(edge));
  }

  /** The variables of all decisions and clauses, in topological order. */
  List<IntVar> all() {
    return variables.stream().flatMap(List::stream).toList();
  }

  /** The variables of the decisions between the entry and an edge. */
  List<IntVar> before(int edge) {
    BitSet found = new BitSet();
    found.set(node(edge));
    for (int at = node(edge); at >= 0; at = found.previousSetBit(at - 1)) {
      nodes.get(at).after().forEach(earlier -> found.set(node(earlier)));
    }
    return IntStream.range(0, nodes.size())
        .filter(found::get)
        .mapToObj(variables::get)
        .flatMap(List::stream)
        .toList();
  }

  private int node(int edge) {
    return Objects.requireNonNull(nodeOfEdge.get(edge));
  }
}
