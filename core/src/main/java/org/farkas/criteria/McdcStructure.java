package org.farkas.criteria;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.jspecify.annotations.NullMarked;

/**
 * What DO-178C's definition of MC/DC requires besides conditions: every function is entered, and
 * every switch takes each of its labels.
 */
@NullMarked
public final class McdcStructure {
  public static final Set<Decision.Kind> MARKS = Set.of(Decision.Kind.ENTRY);

  private McdcStructure() {}

  /** The entry and label targets of these functions, by place in the source. */
  public static List<Target> targets(DecisionModel source, Set<String> functions) {
    Stream<Target> entries =
        Decisions.of(Decision.Kind.ENTRY, source, functions).stream()
            .map(entry -> Decisions.mark(source, entry, Target.Kind.ENTRY, "entered"));
    return Stream.concat(entries, BranchCriterion.labels(source, functions).stream())
        .sorted(Comparator.comparing(Target::where))
        .toList();
  }
}
