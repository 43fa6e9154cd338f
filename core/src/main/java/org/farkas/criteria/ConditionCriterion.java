package org.farkas.criteria;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;

/**
 * Condition coverage: each condition of each decision that is not constant evaluates to true and to
 * false, whether or not that decides the outcome, in evaluations that end.
 */
public final class ConditionCriterion implements Criterion {
  @Override
  public String name() {
    return "condition";
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    List<Target> targets = new ArrayList<>();
    for (Decision decision : Decisions.in(source, functions)) {
      for (Condition condition : Decisions.conditions(source, decision)) {
        targets.add(value(decision, condition, true));
        targets.add(value(decision, condition, false));
      }
    }
    return Decisions.inOrder(targets);
  }

  private static Target value(Decision decision, Condition condition, boolean value) {
    return Decisions.value(
        decision, condition, Target.Kind.CONDITION, value, String.valueOf(value));
  }
}
