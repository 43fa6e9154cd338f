package org.farkas.evolve.fitness;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The user's choices for {@code --strategy evolve}; what is empty is left to the search. */
@NullMarked
public record EvolutionOptions(
    Optional<String> algorithm,
    Optional<FitnessFunction> fitness,
    Optional<Hybrid> hybrid,
    Set<Adaptation> disabled) {
  public static final EvolutionOptions DEFAULT =
      new EvolutionOptions(Optional.empty(), Optional.empty(), Optional.empty(), Set.of());
}
