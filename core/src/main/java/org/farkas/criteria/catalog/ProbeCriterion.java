package org.farkas.criteria.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Decisions;
import org.farkas.criteria.Label;
import org.farkas.criteria.Target;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.Probe;
import org.jspecify.annotations.NullMarked;

/**
 * The criteria whose targets are {@link Probe}s: the data-flow family of Rapps and Weyuker (1985),
 * boundary values, and the violation of a postcondition.
 *
 * @param kind of the probes that are targets
 * @param uses that count, if the probes are pairs of a definition and a use
 * @param everyDefinition whether a definition without such a use needs any other use
 */
@NullMarked
public record ProbeCriterion(
    String name, Decision.Kind kind, Set<Probe.Use> uses, boolean everyDefinition)
    implements Criterion {
  private static final String POSTCONDITION = "postcondition=";
  private static final Set<Probe.Use> BOTH = Set.of(Probe.Use.COMPUTATION, Probe.Use.PREDICATE);

  /** Those without an argument, in the order in which they are shown. */
  public static final List<ProbeCriterion> PLAIN =
      List.of(
          new ProbeCriterion("boundary", Decision.Kind.BOUNDARY, BOTH, false),
          new ProbeCriterion("all-defs", Decision.Kind.DEFINITION, Set.of(Probe.Use.ANY), false),
          new ProbeCriterion("all-uses", Decision.Kind.DEF_USE, BOTH, false),
          ofUses("all-c-uses", Probe.Use.COMPUTATION, false),
          ofUses("all-p-uses", Probe.Use.PREDICATE, false),
          ofUses("all-c-uses-some-p-uses", Probe.Use.COMPUTATION, true),
          ofUses("all-p-uses-some-c-uses", Probe.Use.PREDICATE, true),
          new ProbeCriterion("all-du-paths", Decision.Kind.DU_PATH_2, BOTH, false));

  private static ProbeCriterion ofUses(String name, Probe.Use use, boolean everyDefinition) {
    return new ProbeCriterion(name, Decision.Kind.DEF_USE, Set.of(use), everyDefinition);
  }

  /** The name of the criterion whose only target violates this postcondition. */
  public static String ofPostcondition(String function) {
    return POSTCONDITION + function;
  }

  /** The postcondition that a criterion checks. */
  public static Optional<String> postcondition(Criterion criterion) {
    return criterion.parts().stream()
        .map(Criterion::name)
        .filter(name -> name.startsWith(POSTCONDITION))
        .map(name -> name.substring(POSTCONDITION.length()))
        .findFirst();
  }

  static Optional<Criterion> parse(String name) {
    if (name.matches(POSTCONDITION + "[\\w$]+")) {
      return Optional.of(new ProbeCriterion(name, Decision.Kind.POSTCONDITION, BOTH, false));
    }
    Stream<ProbeCriterion> bounded =
        Decision.Kind.DU_PATHS.stream()
            .map(
                kind -> new ProbeCriterion("all-du-paths=" + kind.iterations(), kind, BOTH, false));
    return Stream.<Criterion>concat(PLAIN.stream(), bounded)
        .filter(each -> each.name().equals(name))
        .findFirst();
  }

  /** The probe that a target asks for, if it is one of these criteria. */
  public static Optional<Probe> probeOf(DecisionModel source, Target target) {
    return target.label() instanceof Label.ConditionOutcome label
        ? source.decisions().get(source.conditions().get(label.condition()).decision()).probe()
        : Optional.empty();
  }

  /** Whether a proof that the target's label is unreachable makes the target infeasible. */
  public static boolean provable(DecisionModel source, Target target) {
    return probeOf(source, target).flatMap(Probe::obstacle).isEmpty();
  }

  @Override
  public Set<Decision.Kind> onRequest() {
    return everyDefinition ? Set.of(kind, Decision.Kind.DEFINITION) : Set.of(kind);
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    List<Decision> probes =
        Decisions.of(kind, source, functions).stream()
            .filter(each -> defUse(each).map(pair -> uses.contains(pair.use())).orElse(true))
            .collect(Collectors.toCollection(ArrayList::new));
    if (everyDefinition) {
      Set<Integer> used = new HashSet<>();
      probes.forEach(each -> defUse(each).ifPresent(pair -> used.add(pair.definition())));
      Decisions.of(Decision.Kind.DEFINITION, source, functions).stream()
          .filter(
              each -> defUse(each).filter(pair -> !used.contains(pair.definition())).isPresent())
          .forEach(probes::add);
    }
    return probes.stream()
        .map(each -> target(source, each))
        .sorted(Comparator.comparing(Target::where))
        .toList();
  }

  private static Optional<Probe.DefUse> defUse(Decision decision) {
    return decision.probe().flatMap(Probe::defUse);
  }

  private static Target target(DecisionModel source, Decision probe) {
    return Decisions.mark(
        source,
        probe,
        probe.kind() == Decision.Kind.BOUNDARY
            ? Target.Kind.BOUNDARY
            : probe.kind() == Decision.Kind.POSTCONDITION
                ? Target.Kind.POSTCONDITION
                : Target.Kind.DEF_USE,
        probe.probe().orElseThrow().outcome());
  }
}
