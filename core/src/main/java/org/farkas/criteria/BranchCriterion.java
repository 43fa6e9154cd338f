package org.farkas.criteria;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.GroupedList;
import org.farkas.model.SwitchInfo;

/**
 * Branch coverage: both outcomes of every decision that steers control flow (if, while, do, for,
 * {@code ?:}) and is not constant, and every label of every switch, the implicit default included.
 */
public final class BranchCriterion implements Criterion {
  @Override
  public String name() {
    return "branch";
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    List<Target> targets = new ArrayList<>();
    for (Decision decision : GroupedList.among(source.decisions(), Decision::function, functions)) {
      if (decision.kind().controlling() && decision.hasTargets()) {
        targets.add(Decisions.outcome(decision, true));
        targets.add(Decisions.outcome(decision, false));
      }
    }
    targets.addAll(labels(source, functions));
    return Decisions.inOrder(targets);
  }

  /** One target for each switch label in these functions. */
  static List<Target> labels(DecisionModel source, Set<String> functions) {
    List<Target> targets = new ArrayList<>();
    for (SwitchInfo info : GroupedList.among(source.switches(), SwitchInfo::function, functions)) {
      if (info.hasTargets()) {
        for (int i = 0; i < info.cases().size(); i++) {
          targets.add(label(info, i));
        }
      }
    }
    return targets;
  }

  private static Target label(SwitchInfo info, int index) {
    SwitchInfo.CaseLabel label = info.cases().get(index);
    String text =
        label.implicit() ? "no label of switch (%s) matches".formatted(info.text()) : label.text();
    return new Target(
        "s" + info.id() + ".case" + index,
        Target.Kind.SWITCH_CASE,
        label.implicit() ? info.where() : label.where(),
        text,
        "taken",
        new Label.SwitchCase(info.id(), index),
        info.function());
  }
}
