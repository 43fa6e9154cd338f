package org.farkas.report;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.farkas.base.ProjectFiles;
import org.farkas.criteria.Label;
import org.farkas.criteria.PairTarget;
import org.farkas.criteria.Target;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.jspecify.annotations.NullMarked;

/**
 * Gives each target a key, {@code file:function:ordinal}, that is the same in every run that sees
 * the target. Ids do not have this property: they number the decisions of a whole translation unit,
 * including those of its headers and the marks that only some criteria add.
 */
@NullMarked
public final class TargetKeys {
  private final DecisionModel model;

  /** By the id of a decision, its name within its function, such as {@code d2}. */
  private final List<String> decisionNames = new ArrayList<>();

  /** By the id of a switch, its name within its function, such as {@code s0}. */
  private final List<String> switchNames = new ArrayList<>();

  private final Map<String, String> prefixes = new HashMap<>();

  public TargetKeys(DecisionModel model) {
    this.model = model;
    Map<List<String>, Integer> counts = new HashMap<>();
    model
        .decisions()
        .forEach(each -> decisionNames.add(next(counts, each.function(), series(each.kind()))));
    model.switches().forEach(each -> switchNames.add(next(counts, each.function(), "s")));
  }

  /** Marks that exist only for some criteria are numbered apart, so that they shift nothing. */
  private static String series(Decision.Kind kind) {
    return kind.onRequest() ? kind.name().toLowerCase(Locale.ROOT) : "d";
  }

  private static String next(Map<List<String>, Integer> counts, String function, String series) {
    return series + (counts.merge(List.of(function, series), 1, Integer::sum) - 1);
  }

  public String of(Target target) {
    return of(
        target.function(),
        switch (target.label()) {
          case Label.DecisionOutcome label ->
              decisionNames.get(label.decision()) + "." + label.outcome();
          case Label.Row label ->
              decisionNames.get(label.row().decision()) + ".row." + label.row().pattern();
          case Label.SwitchCase label ->
              switchNames.get(label.switchId()) + ".case" + label.caseIndex();
          case Label.ConditionOutcome label
              when target.kind() == Target.Kind.STATEMENT
                  || target.kind() == Target.Kind.ENTRY
                  || ProbeCriterion.probeOf(model, target).isPresent() ->
              decisionNames.get(model.conditions().get(label.condition()).decision());
          case Label.ConditionOutcome label ->
              conditionName(label.condition())
                  + (label.unmasked() ? "." : ".value.")
                  + label.outcome();
        });
  }

  public String of(PairTarget pair) {
    return of(pair.function(), conditionName(pair.condition()) + ".unique-cause");
  }

  /** The key of an item that is no target of a ledger, such as a path. */
  public String of(String function, String ordinal) {
    return prefixes.computeIfAbsent(function, this::prefix) + ordinal;
  }

  private String conditionName(int condition) {
    int decision = model.conditions().get(condition).decision();
    int position = model.decisions().get(decision).conditions().indexOf(condition);
    return decisionNames.get(decision) + ".c" + position;
  }

  private String prefix(String function) {
    Path file =
        model.function(function).map(each -> Path.of(each.where().file())).orElse(model.file());
    return ProjectFiles.name(file) + ":" + function + ":";
  }
}
