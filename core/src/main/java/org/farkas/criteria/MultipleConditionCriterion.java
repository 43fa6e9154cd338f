package org.farkas.criteria;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.base.DiagnosticException;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;

/**
 * Multiple-condition coverage: every row of each decision's truth table that short circuit allows.
 */
public final class MultipleConditionCriterion implements Criterion {
  /** Of one decision; more are refused. */
  static final int MAX_ROWS = 4096;

  @Override
  public String name() {
    return "multiple-condition";
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    List<Target> targets = new ArrayList<>();
    for (Decision decision : Decisions.in(source, functions)) {
      targets.addAll(
          Decisions.rows(source, decision, MAX_ROWS).orElseThrow(() -> tooMany(decision)));
    }
    return Decisions.inOrder(targets);
  }

  private static DiagnosticException tooMany(Decision decision) {
    return DiagnosticException.user(
        "too-many-rows",
        "%s: the decision has %d conditions and more than %d truth table rows"
            .formatted(decision.where(), decision.conditions().size(), MAX_ROWS),
        "use --criterion mcdc, or do not test this function");
  }
}
