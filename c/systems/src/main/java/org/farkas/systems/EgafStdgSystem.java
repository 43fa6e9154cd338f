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
 * EGAF-STDG: a genetic algorithm on schemas, with a royal road fitness.
 *
 * <p>Source: A. Sakti, "Automatic Test Data Generation Using Constraint Programming and Search
 * Based Software Engineering Techniques" (PhD thesis, 2014).
 */
@NullMarked
public final class EgafStdgSystem {
  public static final EvolutionOptions PUBLISHED =
      new EvolutionOptions(
          Optional.of("egaf"),
          Optional.of(FitnessFunction.ROYAL_ROAD),
          Optional.empty(),
          Set.of(Adaptation.EXTRA_STEPS, Adaptation.SEEDING));

  private EgafStdgSystem() {}

  /** The system, with the user's options in place of the published ones. */
  public static Strategy strategy(EvolutionOptions given) {
    return EvolveSearch.strategy(given.or(PUBLISHED));
  }
}
