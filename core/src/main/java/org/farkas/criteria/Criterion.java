package org.farkas.criteria;

import java.util.List;
import java.util.Set;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.Mutant;

/** Turns a unit into targets. */
public interface Criterion {
  /** The name on the command line and in results. */
  String name();

  /**
   * The targets in the bodies of {@code functions}, by place in the source.
   *
   * @param functions names of functions, see {@link Scope}
   */
  List<Target> targets(DecisionModel source, Set<String> functions);

  /** Whether its {@link #targets} are items of a result, and not only a means to other items. */
  default boolean showsTargets() {
    return true;
  }

  /** What is searched for only to decide {@link #pairs}, and is no item of a result. */
  default List<Target> auxiliary(DecisionModel source, Set<String> functions) {
    return List.of();
  }

  /** What takes two rows to cover, by place in the source. */
  default List<PairTarget> pairs(DecisionModel source, Set<String> functions) {
    return List.of();
  }

  /** The mutants that a suite is to kill. */
  default List<Mutant> mutants(DecisionModel source, Set<String> functions) {
    return List.of();
  }

  /** What must be marked for it that otherwise is not. */
  default Set<Decision.Kind> onRequest() {
    return Set.of();
  }

  /** The criteria that this one consists of: itself, if it is a single one. */
  default List<Criterion> parts() {
    return List.of(this);
  }

  /** How many items a result has for these functions. */
  default int count(DecisionModel source, Set<String> functions) {
    long shown =
        parts().stream()
            .filter(Criterion::showsTargets)
            .flatMap(part -> part.targets(source, functions).stream())
            .distinct()
            .count();
    return (int) shown + pairs(source, functions).size() + mutants(source, functions).size();
  }

  /** Several criteria in one run. */
  static Criterion union(List<Criterion> parts) {
    return parts.size() == 1 ? parts.getFirst() : new CriteriaUnion(parts);
  }
}
