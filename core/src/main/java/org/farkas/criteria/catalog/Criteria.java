package org.farkas.criteria.catalog;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.ConditionCriterion;
import org.farkas.criteria.ConditionDecisionCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.MaskingMcdcCriterion;
import org.farkas.criteria.MultipleConditionCriterion;
import org.farkas.criteria.PathsCriterion;
import org.farkas.criteria.StatementCriterion;
import org.farkas.criteria.UniqueCauseMcdcCriterion;
import org.farkas.criteria.ValuesCriterion;
import org.jspecify.annotations.NullMarked;

/** Finds criteria by name. */
@NullMarked
public final class Criteria {
  /** The control-flow criteria with targets, in the order in which they are shown. */
  public static final List<Criterion> ALL =
      List.of(
          new StatementCriterion(),
          new BranchCriterion(),
          new ConditionCriterion(),
          new ConditionDecisionCriterion(),
          new MultipleConditionCriterion(),
          new MaskingMcdcCriterion(),
          new UniqueCauseMcdcCriterion(),
          new ValuesCriterion(),
          new UnconstrainedEdgesCriterion());

  private Criteria() {}

  /** The criterion of this name, or the union of several whose names are separated by commas. */
  public static Optional<Criterion> named(String name) {
    return withTargets(name).or(() -> PathsCriterion.parse(name)).or(() -> union(name));
  }

  /** The single criterion of this name, unless it is about paths. */
  private static Optional<Criterion> withTargets(String name) {
    return name.equals(MutationCriterion.NAME)
        ? Optional.of(new MutationCriterion())
        : ALL.stream()
            .filter(criterion -> criterion.name().equals(name))
            .findFirst()
            .or(() -> ProbeCriterion.parse(name));
  }

  /** Empty if a name is unknown or repeated. */
  private static Optional<Criterion> union(String list) {
    String[] names = list.split(",", -1);
    List<Criterion> parts =
        Arrays.stream(names).flatMap(name -> withTargets(name.strip()).stream()).toList();
    return Set.copyOf(parts).size() == names.length
        ? Optional.of(Criterion.union(parts))
        : Optional.empty();
  }
}
