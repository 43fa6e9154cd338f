package org.farkas.criteria;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.GroupedList;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;

/** Targets that several criteria make of a decision. */
public final class Decisions {
  private Decisions() {}

  /** The decisions in the bodies of these functions that are not constant. */
  static List<Decision> in(DecisionModel source, Set<String> functions) {
    return GroupedList.among(source.decisions(), Decision::function, functions).stream()
        .filter(Decision::counts)
        .filter(decision -> !isOnlyDueToMessages(source, decision))
        .toList();
  }

  private static boolean isOnlyDueToMessages(DecisionModel source, Decision decision) {
    int others = conditions(source, decision).size();
    return others < decision.conditions().size()
        && others <= (decision.kind().controlling() ? 0 : 1);
  }

  /** Its conditions without messages. So {@code x && "text"} is a decision only where x is one. */
  static List<Condition> conditions(DecisionModel source, Decision decision) {
    return decision.conditions().stream()
        .map(source.conditions()::get)
        .filter(condition -> !condition.message())
        .toList();
  }

  /** What was marked on request in the bodies of these functions. */
  public static List<Decision> of(Decision.Kind kind, DecisionModel source, Set<String> functions) {
    return GroupedList.among(source.decisions(), Decision::function, functions).stream()
        .filter(decision -> decision.kind() == kind && decision.hasTargets())
        .toList();
  }

  /** A condition evaluates to a value, whether or not that decides the outcome. */
  static Target value(
      Decision decision, Condition condition, Target.Kind kind, boolean value, String outcome) {
    return new Target(
        "c" + condition.id() + ".value." + value,
        kind,
        condition.where(),
        condition.text(),
        outcome,
        new Label.ConditionOutcome(condition.id(), value, false),
        decision.function());
  }

  /** The decision has this outcome. */
  static Target outcome(Decision decision, boolean outcome) {
    return outcome(decision, Target.Kind.DECISION, outcome);
  }

  static Target outcome(Decision decision, Target.Kind kind, boolean outcome) {
    return new Target(
        "d" + decision.id() + "." + outcome,
        kind,
        decision.where(),
        decision.text(),
        String.valueOf(outcome),
        new Label.DecisionOutcome(decision.id(), outcome),
        decision.function());
  }

  /** One target for each row that short circuit allows; nothing if there are more than that. */
  static Optional<List<Target>> rows(DecisionModel source, Decision decision, int limit) {
    return EvaluationTree.of(decision)
        .rows(limit)
        .map(
            rows ->
                rows.stream()
                    .filter(row -> !hasFalseMessage(source, decision, row))
                    .map(row -> row(decision, row))
                    .toList());
  }

  private static boolean hasFalseMessage(DecisionModel source, Decision decision, DecisionRow row) {
    return IntStream.range(0, decision.conditions().size())
        .anyMatch(
            i ->
                row.values().get(i) == ConditionValue.FALSE
                    && source.conditions().get(decision.conditions().get(i)).message());
  }

  private static Target row(Decision decision, DecisionRow row) {
    return new Target(
        "d" + decision.id() + ".row." + row.pattern(),
        Target.Kind.ROW,
        decision.where(),
        decision.text(),
        row.pattern(),
        new Label.Row(row),
        decision.function());
  }

  /** The targets by their place in the source. */
  public static List<Target> inOrder(List<Target> targets) {
    return targets.stream().sorted(Comparator.comparing(Target::where)).toList();
  }

  /** The target of a mark, which is covered where its only condition is true. */
  public static Target mark(DecisionModel source, Decision mark, Target.Kind kind, String outcome) {
    return value(mark, source.conditions().get(mark.conditions().getFirst()), kind, true, outcome);
  }
}
