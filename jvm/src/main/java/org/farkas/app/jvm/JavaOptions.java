package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.ExceptionsCriterion;
import org.farkas.job.Work;
import org.farkas.jvm.search.JavaStrategy;
import org.jspecify.annotations.NullMarked;

/** The options of {@code generate} for Java. */
@NullMarked
public record JavaOptions(
    Criterion criterion,
    JavaStrategy strategy,
    Work work,
    Path out,
    boolean force,
    boolean allowUncontained) {
  /** The criterion of this name, if Java has it. Exceptional exits include the branches. */
  public static Optional<Criterion> criterion(String names) {
    Set<String> parts = Set.copyOf(List.of(names.split("\\s*,\\s*", -1)));
    return !Set.of("branch", ExceptionsCriterion.NAME).containsAll(parts)
        ? Optional.empty()
        : Optional.of(
            parts.contains(ExceptionsCriterion.NAME)
                ? new ExceptionsCriterion()
                : new BranchCriterion());
  }
}
