package org.farkas.source;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.source.BuildDependence.Construct;
import org.jspecify.annotations.NullMarked;

/**
 * What the source of a function tells the build's compiler, and Farkas's IR does not keep.
 *
 * @param dependence a construct that this compiler may treat differently
 */
@NullMarked
public record SourceFacts(Optional<Construct> dependence, List<Contract> contracts) {
  public static final SourceFacts NONE = new SourceFacts(Optional.empty(), List.of());

  /**
   * Something that an optimiser relies on, such as {@code restrict}. A run that breaks it has
   * undefined behaviour.
   *
   * @param key equal for the same contract in two versions
   * @param text as a message names it
   */
  public record Contract(String key, String text, SourceSpan where) {}

  /** Equal in two versions that differ only in the places of their facts. */
  public Set<String> keys() {
    return Stream.concat(
            dependence.map(Construct::text).stream(), contracts.stream().map(Contract::key))
        .collect(Collectors.toSet());
  }
}
