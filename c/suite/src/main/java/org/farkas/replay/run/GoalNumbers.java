package org.farkas.replay.run;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.farkas.criteria.Label;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.SwitchInfo;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;
import org.jspecify.annotations.NullMarked;

/**
 * Numbers the outcomes of a file's conditions, decisions and switches as {@code coverage.h} does.
 */
@NullMarked
final class GoalNumbers {
  private final DecisionModel source;
  private final int firstOfDecisions;

  /** By switch, the goal of its first label; then the first goal of rows. */
  private final int[] firstOfSwitch;

  GoalNumbers(DecisionModel source) {
    this.source = source;
    this.firstOfDecisions = 2 * source.conditions().size();
    this.firstOfSwitch = new int[source.switches().size() + 1];
    firstOfSwitch[0] = firstOfDecisions + 2 * source.decisions().size();
    for (SwitchInfo each : source.switches()) {
      firstOfSwitch[each.id() + 1] = firstOfSwitch[each.id()] + each.cases().size();
    }
  }

  /** Writes what {@code farkas_read_goals} reads. */
  void write(Collection<Label> wanted, MessageWriter message) {
    message.number(firstOfDecisions).number(firstOfSwitch[source.switches().size()]);
    writeSwitches(message);
    Set<Integer> byRows = new HashSet<>();
    List<Integer> goals = new ArrayList<>();
    for (Label label : wanted) {
      switch (label) {
        case Label.SwitchCase(int id, int index) -> goals.add(firstOfSwitch[id] + index);
        case Label.DecisionOutcome(int decision, boolean value) -> goals.add(goal(decision, value));
        case Label.Row(DecisionRow row) when isSimple(row.decision()) ->
            goals.add(goal(row.decision(), row.outcome()));
        case Label.Row(DecisionRow row) -> byRows.add(row.decision());
        case Label.ConditionOutcome(int condition, boolean value, boolean unmasked) -> {
          int decision = source.conditions().get(condition).decision();
          if (unmasked && !isSimple(decision)) {
            byRows.add(decision);
          } else {
            goals.add(mark(condition, value));
          }
        }
      }
    }
    List<Condition> conditions = byRows.isEmpty() ? List.of() : source.conditions();
    message.number(conditions.size());
    conditions.forEach(
        each -> message.number(byRows.contains(each.decision()) ? each.decision() + 1L : 0));
    message.number(goals.size());
    goals.forEach(message::number);
  }

  /** A decision of one condition has no marks of its own. */
  private boolean isSimple(int decision) {
    return source.decisions().get(decision).conditions().size() == 1;
  }

  private int goal(int decision, boolean outcome) {
    if (!isSimple(decision)) {
      return firstOfDecisions + mark(decision, outcome);
    }
    Decision simple = source.decisions().get(decision);
    boolean negated = !EvaluationTree.of(simple).start().next(true).row().outcome();
    return mark(simple.conditions().getFirst(), outcome != negated);
  }

  private static int mark(int id, boolean outcome) {
    return 2 * id + (outcome ? 1 : 0);
  }

  private void writeSwitches(MessageWriter message) {
    List<long[]> labels = new ArrayList<>();
    message.number(source.switches().size());
    for (SwitchInfo each : source.switches()) {
      int first = labels.size();
      int otherwise = 0;
      for (int i = 0; i < each.cases().size(); i++) {
        SwitchInfo.CaseLabel label = each.cases().get(i);
        if (label.isDefault()) {
          otherwise = i;
        } else {
          labels.add(new long[] {label.low(), label.high(), firstOfSwitch[each.id()] + (long) i});
        }
      }
      labels.subList(first, labels.size()).sort(Comparator.comparingLong(label -> label[0]));
      message.number(first).number(labels.size() - (long) first);
      message.number(firstOfSwitch[each.id()] + (long) otherwise);
    }
    message.number(labels.size());
    labels.forEach(label -> Arrays.stream(label).forEach(message::number));
  }
}
