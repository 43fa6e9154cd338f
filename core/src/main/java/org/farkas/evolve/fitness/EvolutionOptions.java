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
    Set<Adaptation> disabled,
    Optional<Integer> evaluations) {
  public static final EvolutionOptions DEFAULT =
      new EvolutionOptions(Optional.empty(), Optional.empty(), Optional.empty(), Set.of());

  /** Without a limit on the evaluations for a target. */
  public EvolutionOptions(
      Optional<String> algorithm,
      Optional<FitnessFunction> fitness,
      Optional<Hybrid> hybrid,
      Set<Adaptation> disabled) {
    this(algorithm, fitness, hybrid, disabled, Optional.empty());
  }
}
