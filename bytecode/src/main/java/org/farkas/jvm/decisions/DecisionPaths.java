package org.farkas.jvm.decisions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.farkas.model.Decision;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * The rows of a decision as paths through the bytecode.
 *
 * @param rows without those that constants exclude
 * @param count of all rows
 * @param steps by edge, what it adds to the index of the row
 */
@NullMarked
public record DecisionPaths(List<Row> rows, int count, Map<Integer, Step> steps) {
  private static final int MAX_ROWS = 4_096;

  /** For each condition that a row evaluates, its path has the edges of which a run takes one. */
  public record Row(DecisionRow values, int index, List<List<Integer>> path) {}

  /** What a run does on an edge. The last edge of a row sets its probe. */
  public record Step(boolean first, int increment, boolean last) {}

  /** Empty if it has too many rows, or its jumps are not connected as the source says. */
  public static Optional<DecisionPaths> of(
      Decision decision, SourceBody.Choice source, BodyMatch match) {
    EvaluationTree tree = EvaluationTree.of(decision);
    List<DecisionRow> all = tree.rows(MAX_ROWS).orElse(List.of());
    DecisionPaths paths = new DecisionPaths(new ArrayList<>(), all.size(), new TreeMap<>());
    List<SourceBody.Leaf> leaves = source.leaves();
    long[] increments = tree.increments();
    Map<Integer, AbstractInsnNode> targets = new HashMap<>();
    for (int index = 0; index < all.size(); index++) {
      DecisionRow row = all.get(index);
      IntFunction<List<Integer>> edges =
          i -> leaves.get(i).exits().when(row.values().get(i) == ConditionValue.TRUE);
      List<Integer> evaluated =
          IntStream.range(0, leaves.size())
              .filter(i -> row.values().get(i).evaluated())
              .boxed()
              .toList();
      if (evaluated.stream().anyMatch(i -> edges.apply(i).isEmpty())) {
        continue;
      }
      List<Integer> variable =
          evaluated.stream().filter(i -> leaves.get(i).constant().isEmpty()).toList();
      if (variable.isEmpty()
          || variable.stream().anyMatch(i -> edges.apply(i).contains(SourceBody.START))) {
        return Optional.empty();
      }
      List<List<Integer>> path = variable.stream().map(i -> match.numbers(edges.apply(i))).toList();
      for (int i = 0; i < variable.size(); i++) {
        boolean last = i == variable.size() - 1;
        int end = last ? leaves.size() : variable.get(i + 1);
        Step step =
            new Step(
                i == 0,
                IntStream.range(i == 0 ? 0 : variable.get(i), end)
                    .filter(it -> row.values().get(it) == ConditionValue.FALSE)
                    .map(it -> (int) increments[it])
                    .sum(),
                last);
        int successor = last && row.outcome() ? -1 : end;
        if (!edges.apply(variable.get(i)).stream()
                .map(match::target)
                .allMatch(it -> targets.computeIfAbsent(successor, _ -> it).equals(it))
            || !path.get(i).stream()
                .allMatch(it -> paths.steps.computeIfAbsent(it, _ -> step).equals(step))) {
          return Optional.empty();
        }
      }
      paths.rows.add(new Row(row, index, path));
    }
    return Optional.of(paths).filter(_ -> !all.isEmpty());
  }
}
