package org.farkas.systems;

import java.util.Optional;
import java.util.Set;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.evolve.EvolveSearch;
import org.jspecify.annotations.NullMarked;

/**
 * CSB-STDG: a search whose start and mutations come from a constraint solver.
 *
 * <p>Source: A. Sakti, "Automatic Test Data Generation Using Constraint Programming and Search
 * Based Software Engineering Techniques" (PhD thesis, 2014).
 */
@NullMarked
public final class CsbStdgSystem {
  public static final EvolutionOptions PUBLISHED =
      new EvolutionOptions(Optional.empty(), Optional.empty(), Optional.of(Hybrid.BOTH), Set.of());

  private CsbStdgSystem() {}

  /** The system, with the user's options in place of the published ones. */
  public static Strategy strategy(EvolutionOptions given) {
    return EvolveSearch.strategy(given.or(PUBLISHED));
  }
}
