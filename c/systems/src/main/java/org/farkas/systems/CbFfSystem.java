package org.farkas.systems;

import java.util.Optional;
import java.util.Set;
import org.farkas.evolve.fitness.Adaptation;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.evolve.EvolveSearch;
import org.jspecify.annotations.NullMarked;

/**
 * CB-FF: simulated annealing, with a fitness that weighs branches by their difficulty.
 *
 * <p>Source: A. Sakti, "Automatic Test Data Generation Using Constraint Programming and Search
 * Based Software Engineering Techniques" (PhD thesis, 2014).
 */
@NullMarked
public final class CbFfSystem {
  public static final EvolutionOptions PUBLISHED =
      new EvolutionOptions(
          Optional.of("annealing"),
          Optional.of(FitnessFunction.DIFFICULTY_LEVEL),
          Optional.empty(),
          Set.of(Adaptation.EXTRA_STEPS, Adaptation.SEEDING));

  private CbFfSystem() {}

  /** The system, with the user's options in place of the published ones. */
  public static Strategy strategy(EvolutionOptions given) {
    return EvolveSearch.strategy(given.or(PUBLISHED));
  }
}
