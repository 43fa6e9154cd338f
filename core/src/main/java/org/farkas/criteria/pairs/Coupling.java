package org.farkas.criteria.pairs;

import java.util.List;
import org.farkas.model.Condition;
import org.jspecify.annotations.NullMarked;

/**
 * Conditions of one decision that cannot change independently, so that a condition has no
 * unique-cause pair.
 *
 * @param conditions at least two, in the order of the decision
 * @param strong whether they are one condition written several times, negated or not; otherwise
 *     they only depend on each other, as {@code x > 5} and {@code x > 3} do
 */
@NullMarked
public record Coupling(List<Condition> conditions, boolean strong) {
  public Coupling {
    conditions = List.copyOf(conditions);
  }

  /** One phrase for the user. */
  public String text() {
    List<String> names =
        conditions.stream()
            .map(
                each ->
                    "`%s` (%d:%d)"
                        .formatted(each.text(), each.where().line(), each.where().column()))
            .toList();
    return "coupled conditions: %s and %s %s"
        .formatted(
            String.join(", ", names.subList(0, names.size() - 1)),
            names.getLast(),
            strong ? "test the same thing" : "depend on each other");
  }
}
