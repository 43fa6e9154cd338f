package org.farkas.criteria.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Label;
import org.farkas.criteria.McdcStructure;
import org.farkas.criteria.Target;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.EdgeLabel;
import org.farkas.model.EdgeModel;
import org.farkas.model.Evaluation;
import org.farkas.model.GroupedList;
import org.farkas.model.SwitchInfo;
import org.jspecify.annotations.NullMarked;

/**
 * The unconstrained edges of each function: the branches that no other branch implies. A function
 * without branches has its entry as the only target.
 */
@NullMarked
public final class UnconstrainedEdgesCriterion implements Criterion {
  @Override
  public String name() {
    return "unconstrained-edges";
  }

  @Override
  public Set<Decision.Kind> onRequest() {
    return McdcStructure.MARKS;
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    Map<String, EdgeModel.Summary> edges =
        functions.stream().collect(Collectors.toMap(name -> name, source.edges()::of));
    // A branch that the compiler evaluates or discards is no target, so it must imply none.
    Set<String> withoutImplications =
        Stream.concat(
                GroupedList.among(source.decisions(), Decision::function, functions).stream()
                    .filter(each -> each.evaluation() == Evaluation.COMPILE_TIME)
                    .map(Decision::function),
                GroupedList.among(source.switches(), SwitchInfo::function, functions).stream()
                    .filter(each -> !each.hasTargets())
                    .map(SwitchInfo::function))
            .collect(Collectors.toSet());
    return Stream.concat(
            McdcStructure.targets(source, functions).stream()
                .filter(target -> target.kind() == Target.Kind.ENTRY),
            new BranchCriterion().targets(source, functions).stream())
        .filter(
            target ->
                withoutImplications.contains(target.function())
                    || !Objects.requireNonNull(edges.get(target.function()))
                        .implied()
                        .contains(edge(target)))
        .sorted(Comparator.comparing(Target::where))
        .toList();
  }

  private static EdgeLabel edge(Target target) {
    return switch (target.label()) {
      case Label.DecisionOutcome label -> new EdgeLabel.Outcome(label.decision(), label.outcome());
      case Label.SwitchCase label -> new EdgeLabel.Case(label.switchId(), label.caseIndex());
      case Label.ConditionOutcome _, Label.Row _ -> new EdgeLabel.Entry();
    };
  }
}
