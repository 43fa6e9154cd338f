package org.farkas.systems;

import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.spi.LateSearch;
import org.farkas.strategy.constraints.ConstraintSearch;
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

  private CsbStdgSystem() {}

  /** The system; its name stands for the published options, where the user gives no others. */
  public static Strategy strategy(EvolutionOptions options) {
    return EvolveSearch.strategy(
        options, 20_000, LateSearch.after(100, ConstraintSearch.proofs(CpaStdgSystem.PROVERS)));
  }
}
