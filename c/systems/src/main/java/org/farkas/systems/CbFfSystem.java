package org.farkas.systems;

import org.farkas.evolve.fitness.EvolutionOptions;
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

  private CbFfSystem() {}

  /** The system; its name stands for the published options, where the user gives no others. */
  public static Strategy strategy(EvolutionOptions options) {
    return EvolveSearch.strategy(options, 10_000);
  }
}
