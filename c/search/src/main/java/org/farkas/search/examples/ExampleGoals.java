package org.farkas.search.examples;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import org.farkas.criteria.Label;
import org.farkas.criteria.Ledger;
import org.farkas.search.OpenLabels;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/**
 * What an example may be kept for: an open target that it covers, or a decision with open targets
 * that it is the first to evaluate.
 */
@NullMarked
final class ExampleGoals {
  private final Ledger ledger;
  private final Set<Goal> reached = new HashSet<>();

  sealed interface Goal {}

  record Covers(Label label) implements Goal {}

  record ReachesDecision(int decision) implements Goal {}

  record ReachesSwitch(int switchId) implements Goal {}

  ExampleGoals(Ledger ledger) {
    this.ledger = ledger;
  }

  /** All goals that a run meets, wanted or not, roughly in its order. */
  SequencedSet<Goal> metBy(Observations seen) {
    SequencedSet<Goal> goals = new LinkedHashSet<>();
    ledger.satisfiedBy(seen).forEach(target -> goals.add(new Covers(target.label())));
    for (DecisionRow row : seen.rows()) {
      goals.add(new Covers(new Label.Row(row)));
      goals.add(new ReachesDecision(row.decision()));
    }
    seen.selections().forEach(each -> goals.add(new ReachesSwitch(each.switchId())));
    return goals;
  }

  /** Those of the goals that are still wanted. */
  List<Goal> wanted(Collection<Goal> goals) {
    Set<Goal> open = new HashSet<>();
    for (Label label : OpenLabels.of(ledger)) {
      open.add(new Covers(label));
      if (!goals.contains(new Covers(label))) {
        OpenLabels.decision(ledger.source(), label)
            .ifPresent(id -> open.add(new ReachesDecision(id)));
        if (label instanceof Label.SwitchCase each) {
          open.add(new ReachesSwitch(each.switchId()));
        }
      }
    }
    return goals.stream().filter(each -> open.contains(each) && !reached.contains(each)).toList();
  }

  /** Notes a test or a starting point, so that no other example is kept for the same decisions. */
  void note(Observations seen) {
    metBy(seen).stream().filter(each -> !(each instanceof Covers)).forEach(reached::add);
  }
}
