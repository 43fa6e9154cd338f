package org.farkas.criteria.pairs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.farkas.model.FlatDecision;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;
import org.jspecify.annotations.NullMarked;

/**
 * For a decision of n conditions, n + 1 rows that hold a unique-cause pair for every condition.
 * Fewer rows cannot. They also give full masking MC/DC.
 *
 * <p>The construction follows the expression. For {@code l && r}, every true row of {@code l} is
 * continued by one fixed true row of {@code r}, and every row of {@code r} follows one fixed true
 * row of {@code l}. The two sets share one row. For {@code l || r} the same holds with false rows.
 */
@NullMarked
public final class MinimalRows {
  private MinimalRows() {}

  /** An evaluation of a part of the decision; the other conditions are not evaluated. */
  private record Partial(List<ConditionValue> values, boolean outcome) {}

  public static List<DecisionRow> of(Decision decision) {
    FlatDecision flat = FlatDecision.of(decision.tree());
    Deque<List<Partial>> operands = new ArrayDeque<>();
    int position = 0;
    for (int i = 0; i < flat.size(); i++) {
      operands.push(
          switch (flat.node(i)) {
            case DecisionTree.Leaf _ -> leaf(decision, position++);
            case DecisionTree.Not _ ->
                operands.pop().stream()
                    .map(row -> new Partial(row.values(), !row.outcome()))
                    .toList();
            case DecisionTree.And _ -> joined(operands.pop(), operands.pop(), true);
            case DecisionTree.Or _ -> joined(operands.pop(), operands.pop(), false);
          });
    }
    return operands.pop().stream()
        .map(row -> new DecisionRow(decision.id(), row.values(), row.outcome()))
        .toList();
  }

  private static List<Partial> leaf(Decision decision, int position) {
    List<Partial> rows = new ArrayList<>();
    for (boolean value : List.of(true, false)) {
      ConditionValue[] values = new ConditionValue[decision.conditions().size()];
      Arrays.fill(values, ConditionValue.NOT_EVALUATED);
      values[position] = ConditionValue.of(value);
      rows.add(new Partial(List.of(values), value));
    }
    return rows;
  }

  /** Joins two operands; {@code neutral} is the value of the left one that evaluates the right. */
  private static List<Partial> joined(List<Partial> right, List<Partial> left, boolean neutral) {
    Partial fixedLeft = first(left, neutral);
    Partial fixedRight = first(right, neutral);
    List<Partial> rows = new ArrayList<>();
    left.forEach(row -> rows.add(row.outcome() == neutral ? continued(row, fixedRight) : row));
    right.stream()
        .filter(row -> !row.equals(fixedRight))
        .forEach(row -> rows.add(continued(fixedLeft, row)));
    return rows;
  }

  private static Partial first(List<Partial> rows, boolean outcome) {
    return rows.stream().filter(row -> row.outcome() == outcome).findFirst().orElseThrow();
  }

  private static Partial continued(Partial left, Partial right) {
    ConditionValue[] values = left.values().toArray(ConditionValue[]::new);
    Arrays.setAll(values, i -> values[i].evaluated() ? values[i] : right.values().get(i));
    return new Partial(List.of(values), right.outcome());
  }
}
