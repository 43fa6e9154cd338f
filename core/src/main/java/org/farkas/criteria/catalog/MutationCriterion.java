package org.farkas.criteria.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Decisions;
import org.farkas.criteria.Label;
import org.farkas.criteria.McdcStructure;
import org.farkas.criteria.Target;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.GroupedList;
import org.farkas.model.Mutant;
import org.farkas.model.Probe;
import org.jspecify.annotations.NullMarked;

/**
 * Mutation adequacy: a test of the delivered suite fails on each mutant. Only a run of that suite
 * can show this, so a mutant is no {@link Target}. Searches get the targets that a kill needs
 * instead: branches, function entries, and the probe of each mutant if the language has one.
 */
@NullMarked
public record MutationCriterion() implements Criterion {
  public static final String NAME = "mutation";

  /** The id of a mutant's item in results, and of its probe in certificates. */
  public static String id(int mutant) {
    return "m" + mutant;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Set<Decision.Kind> onRequest() {
    return Set.of(Decision.Kind.ENTRY, Decision.Kind.MUTANT);
  }

  @Override
  public boolean showsTargets() {
    return false;
  }

  @Override
  public List<Mutant> mutants(DecisionModel source, Set<String> functions) {
    return GroupedList.among(source.mutants(), Mutant::function, functions);
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    return Stream.of(
            new BranchCriterion().targets(source, functions).stream(),
            McdcStructure.targets(source, functions).stream()
                .filter(each -> each.kind() == Target.Kind.ENTRY),
            Decisions.of(Decision.Kind.MUTANT, source, functions).stream()
                .map(MutationCriterion::target))
        .flatMap(each -> each)
        .sorted(Comparator.comparing(Target::where))
        .toList();
  }

  private static Target target(Decision mark) {
    Probe probe = mark.probe().orElseThrow();
    return new Target(
        id(probe.mutant().orElseThrow()),
        Target.Kind.MUTANT,
        mark.where(),
        mark.text(),
        probe.outcome(),
        new Label.ConditionOutcome(mark.conditions().getFirst(), true, false),
        mark.function());
  }
}
