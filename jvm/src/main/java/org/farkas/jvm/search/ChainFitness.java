package org.farkas.jvm.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.evolve.fitness.BranchFitness;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.expr.eval.Evaluator;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.relaxed.Parameter;
import org.farkas.jvm.relaxed.RelaxedMethod;
import org.farkas.jvm.sequence.Sequence;
import org.jspecify.annotations.NullMarked;

/**
 * Applies a {@link FitnessFunction} to the control-dependence chain of each open branch (CB-FF:
 * Sakti, 2014, chapter 6). The run gives the distances of the conditions that it reached, and the
 * relaxed model gives the others. If several chains lead to a branch, the best one counts.
 */
@NullMarked
final class ChainFitness {
  private static final int MAX_CHAINS = 4;
  private static final int MAX_LENGTH = 24;
  private static final long BRANCH_NANOS = 300;
  private static final long TERM_NANOS = 100;

  private final Goals goals;
  private final ModelBank models;
  private final FitnessFunction function;
  private final Budget budget;
  private final Map<Integer, List<List<Integer>>> paths = new HashMap<>();
  private final Map<List<Integer>, BranchFitness> functions = new HashMap<>();
  private final Map<MethodFacts, List<Integer>> openByMethod = new HashMap<>();

  ChainFitness(Goals goals, ModelBank models, FitnessFunction function, Budget budget) {
    this.goals = goals;
    this.models = models;
    this.function = function;
    this.budget = budget;
  }

  /** Sets the goals to measure, and returns the edges whose distances runs must record for them. */
  BitSet aimAt(BitSet open) {
    openByMethod.clear();
    BitSet edges = new BitSet();
    for (int goal : open.stream().filter(each -> !models.edges(each).isEmpty()).toArray()) {
      openByMethod.computeIfAbsent(goals.method(goal), _ -> new ArrayList<>()).add(goal);
      chains(goal).forEach(chain -> chain.forEach(each -> models.edges(each).forEach(edges::set)));
    }
    return edges;
  }

  /** The chains of branches that end with a goal, outermost first, without back edges of loops. */
  private List<List<Integer>> chains(int goal) {
    // Parents have smaller numbers, so this order needs no recursion.
    for (int next = paths.size(); next <= goal; next++) {
      int last = next;
      List<List<Integer>> longer =
          goals.parents(last).stream()
              .filter(parent -> parent < last)
              .flatMap(parent -> paths.getOrDefault(parent, List.of()).stream())
              .limit(MAX_CHAINS)
              .map(
                  chain ->
                      Stream.concat(chain.stream(), Stream.of(last))
                          .skip(chain.size() < MAX_LENGTH ? 0 : 1)
                          .toList())
              .toList();
      paths.put(last, longer.isEmpty() ? List.of(List.of(last)) : longer);
    }
    return paths.getOrDefault(goal, List.of());
  }

  /**
   * The fitness of a run for the open branches that it approached.
   *
   * @param measured by branch, the distance that the run recorded
   */
  Map<Integer, Double> of(Sequence test, Map<Integer, Double> measured) {
    Map<MethodFacts, Integer> entered = new LinkedHashMap<>();
    measured.keySet().forEach(goal -> entered.putIfAbsent(goals.method(goal), goal));
    Map<Integer, Double> fitness = new HashMap<>();
    entered.forEach(
        (method, anyGoal) -> {
          Optional<Evaluator> call = call(test, anyGoal);
          for (int goal : openByMethod.getOrDefault(method, List.of())) {
            for (List<Integer> chain : chains(goal)) {
              if (chain.stream().anyMatch(measured::containsKey)) {
                fitness.merge(goal, total(chain, measured, call), Math::min);
              }
            }
          }
          call.ifPresent(each -> budget.spend(TERM_NANOS * each.size()));
        });
    return fitness;
  }

  private Optional<Evaluator> call(Sequence test, int goal) {
    List<Parameter> parameters = models.model(goal).parameters();
    return models
        .lastCall(test, goal)
        .map(each -> each.arguments(parameters))
        .filter(arguments -> arguments.size() == parameters.size())
        .map(RelaxedMethod::evaluator);
  }

  private double total(
      List<Integer> chain, Map<Integer, Double> measured, Optional<Evaluator> call) {
    budget.spend(BRANCH_NANOS * chain.size());
    double[] distances = new double[chain.size()];
    boolean diverged = false;
    for (int i = 0; i < distances.length; i++) {
      int branch = chain.get(i);
      double distance = measured.getOrDefault(branch, Double.POSITIVE_INFINITY);
      // Without an earlier branch to blame, an exception kept the run from this condition.
      if (diverged && !measured.containsKey(branch) && call.isPresent()) {
        distance = models.model(branch).distance(models.edges(branch), call.get());
      }
      diverged |= distance > 0;
      // In a sum of doubles, d / (d + 1) would not tell large distances apart.
      distances[i] = Math.log1p(distance);
    }
    return functions
        .computeIfAbsent(chain, _ -> function.of(chain.stream().map(models::hardness).toList()))
        .total(distances);
  }

  /** The comparison of an outer branch that kept a run from a goal. */
  Optional<Messages.Comparison> obstacle(int goal, Candidate run) {
    Messages.Result result = run.result();
    if (result == null || models.edges(goal).isEmpty()) {
      return Optional.empty();
    }
    return chains(goal).stream()
        .flatMap(List::stream)
        .flatMap(
            branch ->
                result.comparisons().stream()
                    .filter(
                        each -> each.distance() > 0 && models.edges(branch).contains(each.edge())))
        .findFirst();
  }
}
