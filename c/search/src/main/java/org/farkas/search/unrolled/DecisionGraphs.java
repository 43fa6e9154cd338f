package org.farkas.search.unrolled;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.farkas.solve.cp.DecisionGraph;
import org.farkas.trace.DecisionRow;
import org.jspecify.annotations.NullMarked;

/** Groups the outcomes of an unrolled unit into the nodes of a constraint model. */
@NullMarked
public final class DecisionGraphs {
  private DecisionGraphs() {}

  /** Where an outcome stands: directly after these outcomes of decisions, or first in a run. */
  private record Position(Set<Integer> after, boolean first) {}

  /** Rows of one decision at the same position exclude each other, so they form a node. */
  private record Key(int decision, Position position) {}

  /** The graph of a unit that is built. Edge numbers are indices into the unit's outcomes. */
  public static DecisionGraph of(UnrolledUnit unit) {
    return of(unit, _ -> true);
  }

  /**
   * The same with only some of the probes. No node depends on a probe, so the state that only the
   * other probes read stays out of the model.
   *
   * @param probes gets the index of a probe's outcome
   */
  public static DecisionGraph of(UnrolledUnit unit, IntPredicate probes) {
    Map<Key, List<DecisionGraph.Edge>> edges = new LinkedHashMap<>();
    List<Position> following = new ArrayList<>();
    for (int number = 0; number < unit.outcomes().size(); number++) {
      UnrolledUnit.Outcome outcome = unit.outcomes().get(number);
      Position position = position(outcome, following);
      boolean probe = unit.isProbe(number);
      following.add(probe ? position : new Position(Set.of(number), false));
      if (probe && !probes.test(number)) {
        continue;
      }
      // A probe or a switch label becomes a node of its own, with one edge.
      DecisionRow row =
          probe || outcome.shown().rows().isEmpty()
              ? new DecisionRow(-1 - number, List.of(), true)
              : outcome.shown().rows().getLast();
      edges
          .computeIfAbsent(new Key(row.decision(), position), _ -> new ArrayList<>())
          .add(
              new DecisionGraph.Edge(
                  number, unit.reaches(List.of(outcome)), row.outcome(), clauses(row)));
    }
    List<DecisionGraph.Node> nodes = new ArrayList<>();
    edges.forEach(
        (key, own) ->
            nodes.add(new DecisionGraph.Node(key.position().after(), key.position().first(), own)));
    return new DecisionGraph(unit.entry(), nodes, unit.returns());
  }

  /** Joins the positions that follow the predecessors of an outcome. */
  private static Position position(UnrolledUnit.Outcome outcome, List<Position> following) {
    Set<Integer> after = new LinkedHashSet<>();
    boolean first = outcome.first();
    for (int earlier : outcome.after()) {
      after.addAll(following.get(earlier).after());
      first |= following.get(earlier).first();
    }
    return new Position(after, first);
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
