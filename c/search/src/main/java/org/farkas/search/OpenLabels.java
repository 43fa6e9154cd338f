package org.farkas.search;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.criteria.Label;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.PairTarget;
import org.farkas.criteria.pairs.MinimalRows;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.trace.DecisionRow;
import org.jspecify.annotations.NullMarked;

/**
 * What searches for tests aim at: the labels of the undecided targets and, for open unique-cause
 * pairs whose rows are too many to be targets, the unseen ones of the {@link MinimalRows}.
 */
@NullMarked
public final class OpenLabels {
  private OpenLabels() {}

  /** The labels at this moment, the rows for pairs first. */
  public static SequencedSet<Label> of(Ledger ledger) {
    SequencedSet<Label> labels = new LinkedHashSet<>();
    ledger.openPairs().stream()
        .filter(pair -> !pair.listed())
        .map(PairTarget::decision)
        .distinct()
        .forEach(
            id -> labels.addAll(unseenMinimalRows(ledger, ledger.source().decisions().get(id))));
    ledger.undecided().forEach(target -> labels.add(target.label()));
    return labels;
  }

  /** The {@link MinimalRows} of a decision that no test shows. */
  public static List<Label> unseenMinimalRows(Ledger ledger, Decision decision) {
    Set<DecisionRow> seen = ledger.rows().keySet();
    return MinimalRows.of(decision).stream()
        .filter(row -> !seen.contains(row))
        .<Label>map(Label.Row::new)
        .toList();
  }

  /** Both outcomes of all conditions of the decision that a label is about. */
  public static Stream<Label.ConditionOutcome> conditionOutcomes(
      DecisionModel source, Label label) {
    return decision(source, label).stream()
        .boxed()
        .flatMap(id -> source.decisions().get(id).conditions().stream())
        .flatMap(id -> Stream.of(true, false).map(it -> new Label.ConditionOutcome(id, it, false)));
  }

  /** The decision that a label is about, if it is about one. */
  public static OptionalInt decision(DecisionModel source, Label label) {
    if (label instanceof Label.ConditionOutcome each) {
      return OptionalInt.of(source.conditions().get(each.condition()).decision());
    }
    if (label instanceof Label.DecisionOutcome each) {
      return OptionalInt.of(each.decision());
    }
    return label instanceof Label.Row(DecisionRow row)
        ? OptionalInt.of(row.decision())
        : OptionalInt.empty();
  }
}
