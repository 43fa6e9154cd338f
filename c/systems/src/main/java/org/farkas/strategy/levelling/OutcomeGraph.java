package org.farkas.strategy.levelling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.farkas.cfg.DirectedGraph;
import org.farkas.criteria.Label;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/**
 * The flow graph of an unrolled unit, reduced to its decisions and switches.
 *
 * <p>Node 0 is the entry, and the next nodes are the outcomes. The others are conditionals: one for
 * each evaluation, with its outcomes as sides, and one for each branch that has no outcomes, such
 * as a branch inside a library function.
 */
@NullMarked
final class OutcomeGraph {
  private final List<UnrolledUnit.Outcome> outcomes;
  private final List<List<Integer>> successors = new ArrayList<>();
  private final DependenceScores scores;

  /** Outcomes with the same key are the sides of one evaluation. */
  private record Evaluation(boolean isSwitch, int id, Set<Integer> after) {
    static Evaluation of(UnrolledUnit.Outcome outcome) {
      Observations shown = outcome.shown();
      return shown.rows().isEmpty()
          ? new Evaluation(true, shown.selections().getFirst().switchId(), outcome.after())
          : new Evaluation(false, shown.rows().getFirst().decision(), outcome.after());
    }
  }

  OutcomeGraph(List<UnrolledUnit.Outcome> outcomes) {
    this.outcomes = outcomes;
    Map<Evaluation, List<Integer>> sides = new LinkedHashMap<>();
    successors.add(new ArrayList<>());
    for (UnrolledUnit.Outcome outcome : outcomes) {
      sides
          .computeIfAbsent(Evaluation.of(outcome), _ -> new ArrayList<>())
          .add(add(new ArrayList<>()));
    }
    sides.forEach(
        (evaluation, own) -> {
          own.sort(Comparator.comparing(this::pattern).reversed()); // true before false
          int node = add(own);
          if (evaluation.after().isEmpty()) {
            successors.getFirst().add(node);
          }
          evaluation.after().forEach(outcome -> successors.get(outcome + 1).add(node));
        });
    Map<List<Integer>, Integer> branches = new HashMap<>();
    for (int node = 0; node <= outcomes.size(); node++) {
      if (successors.get(node).size() > 1) {
        successors.set(node, List.of(branches.computeIfAbsent(successors.get(node), this::add)));
      }
    }
    this.scores =
        new DependenceScores(DirectedGraph.of(successors), node -> node > outcomes.size());
  }

  private int add(List<Integer> next) {
    successors.add(next);
    return successors.size() - 1;
  }

  private String pattern(int node) {
    return outcomes.get(node - 1).shown().rows().stream()
        .map(DecisionRow::pattern)
        .findFirst()
        .orElse("");
  }

  /**
   * The top paths, each as indices of outcomes in the order of execution.
   *
   * @param unseen by the index of an outcome, the open labels that it satisfies
   */
  List<List<Integer>> topPaths(int count, IntFunction<Set<Label>> unseen) {
    return scores
        .<Label>topPaths(count, node -> node <= outcomes.size() ? unseen.apply(node - 1) : Set.of())
        .stream()
        .map(
            path ->
                path.stream()
                    .filter(node -> node <= outcomes.size())
                    .map(node -> node - 1)
                    .toList())
        .toList();
  }
}
