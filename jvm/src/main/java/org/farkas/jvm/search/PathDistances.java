package org.farkas.jvm.search;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.Goal;
import org.jspecify.annotations.NullMarked;

/** The distances of one run from the rows of decisions. Each condition that fails adds up to 1. */
@NullMarked
final class PathDistances {
  private final Map<Integer, Messages.Comparison> byEdge = new HashMap<>();

  PathDistances(Messages.Result run) {
    run.comparisons().forEach(it -> byEdge.put(it.edge(), it));
  }

  /** Empty if the run has not reached the decision. */
  Optional<Double> to(Goal goal) {
    return nearest(goal).map(this::distance);
  }

  /** The first comparison that keeps the run from the nearest path. */
  Optional<Messages.Comparison> obstacle(Goal goal) {
    return nearest(goal).stream()
        .flatMap(List::stream)
        .flatMap(it -> closest(it).stream())
        .filter(it -> it.distance() > 0)
        .findFirst();
  }

  private Optional<List<List<Integer>>> nearest(Goal goal) {
    return goal.edges().stream().noneMatch(byEdge::containsKey)
        ? Optional.empty()
        : goal.paths().stream().min(Comparator.comparingDouble(this::distance));
  }

  private double distance(List<List<Integer>> path) {
    return path.stream()
        .mapToDouble(
            step -> closest(step).map(it -> 1 - 1 / (1 + Math.log1p(it.distance()))).orElse(1.0))
        .sum();
  }

  private Optional<Messages.Comparison> closest(List<Integer> edges) {
    return edges.stream()
        .flatMap(it -> Stream.ofNullable(byEdge.get(it)))
        .min(Comparator.comparingDouble(Messages.Comparison::distance));
  }
}
