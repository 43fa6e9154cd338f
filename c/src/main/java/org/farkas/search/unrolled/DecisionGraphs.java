package org.farkas.search.unrolled;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.solve.cp.DecisionGraph;
import org.farkas.trace.DecisionRow;
import org.jspecify.annotations.NullMarked;

/** Groups the outcomes of an unrolled unit into the nodes of a constraint model. */
@NullMarked
public final class DecisionGraphs {
  private DecisionGraphs() {}

  /** Rows of one decision with the same predecessors exclude each other, so they form a node. */
  private record Key(int decision, Set<Integer> after, boolean first) {}

  /** The graph of a unit that is built. Edge numbers are indices into the unit's outcomes. */
  public static DecisionGraph of(UnrolledUnit unit) {
    Map<Key, List<DecisionGraph.Edge>> edges = new LinkedHashMap<>();
    for (int number = 0; number < unit.outcomes().size(); number++) {
      UnrolledUnit.Outcome outcome = unit.outcomes().get(number);
      // A switch label has no row. It becomes a node of its own, with one edge.
      DecisionRow row =
          outcome.shown().rows().isEmpty()
              ? new DecisionRow(-1 - number, List.of(), true)
              : outcome.shown().rows().getLast();
      edges
          .computeIfAbsent(
              new Key(row.decision(), outcome.after(), outcome.first()), _ -> new ArrayList<>())
          .add(
              new DecisionGraph.Edge(
                  number, unit.reaches(List.of(outcome)), row.outcome(), clauses(row)));
    }
    List<DecisionGraph.Node> nodes = new ArrayList<>();
    edges.forEach((key, own) -> nodes.add(new DecisionGraph.Node(key.after(), key.first(), own)));
    return new DecisionGraph(unit.entry(), nodes, unit.returns());
  }

  private static List<Integer> clauses(DecisionRow row) {
    if (row.values().size() == 1) {
      return List.of();
    }
    return row.values().stream()
        .map(
            value ->
                switch (value) {
                  case TRUE -> 1;
                  case FALSE -> -1;
                  default -> 0;
                })
        .toList();
  }
}
