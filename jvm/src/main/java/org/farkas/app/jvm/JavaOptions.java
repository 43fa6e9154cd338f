package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.ConditionCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.MaskingMcdcCriterion;
import org.farkas.criteria.catalog.ExceptionsCriterion;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.job.Work;
import org.farkas.job.options.Samples;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.pool.Fixture;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.search.JavaStrategy;
import org.farkas.jvm.systems.ExceptionJtExpertSystem;
import org.jspecify.annotations.NullMarked;

/**
 * The options of {@code generate} for Java.
 *
 * @param hasFixedBudget whether the user has given the budget of {@code work}
 * @param framework empty for the one that the project has
 */
@NullMarked
public record JavaOptions(
    Criterion criterion,
    JavaStrategy strategy,
    Work work,
    boolean hasFixedBudget,
    List<Fixture> fixtures,
    Optional<Samples> samples,
    boolean assertsAllCalls,
    Optional<JUnit> framework,
    boolean install,
    boolean allowsEffects,
    Path out,
    boolean force,
    boolean allowUncontained) {
  /** The criteria that need the decisions of the source. */
  static final List<Criterion> OF_SOURCE =
      List.of(new ConditionCriterion(), new MaskingMcdcCriterion());

  /** The criterion of this name, if Java has it. Exceptional exits include the branches. */
  public static Optional<Criterion> criterion(String names) {
    Set<String> parts = Set.copyOf(List.of(names.split("\\s*,\\s*", -1)));
    if (!Set.of("branch", "condition", "mcdc", ExceptionsCriterion.NAME, MutationCriterion.NAME)
        .containsAll(parts)) {
      return Optional.empty();
    }
    List<Criterion> chosen = new ArrayList<>();
    if (parts.contains(ExceptionsCriterion.NAME)) {
      chosen.add(ExceptionJtExpertSystem.criterion());
    } else if (parts.contains("branch")) {
      chosen.add(new BranchCriterion());
    }
    OF_SOURCE.stream().filter(it -> parts.contains(it.name())).forEach(chosen::add);
    if (parts.contains(MutationCriterion.NAME)) {
      chosen.add(new MutationCriterion());
    }
    return Optional.of(Criterion.union(chosen));
  }

  /** The targets that a run with this criterion searches for. */
  static Criterion coverage(Criterion criterion) {
    List<Criterion> parts = criterion.parts().stream().filter(Criterion::showsTargets).toList();
    return parts.isEmpty() ? new BranchCriterion() : Criterion.union(parts);
  }

  static boolean needsSource(Criterion criterion) {
    return criterion.parts().stream().anyMatch(OF_SOURCE::contains);
  }

  /** Has every target that a proof about a unit can claim. */
  static Criterion provable(ClassUnit unit) {
    return Criterion.union(
        Stream.concat(
                Stream.of(new BranchCriterion()),
                OF_SOURCE.stream().filter(_ -> unit.hasSourceDecisions()))
            .toList());
  }

  static boolean hasMutants(Criterion criterion) {
    return criterion.parts().contains(new MutationCriterion());
  }
}
