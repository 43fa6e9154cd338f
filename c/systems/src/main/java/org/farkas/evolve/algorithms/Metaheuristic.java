package org.farkas.evolve.algorithms;

import java.util.random.RandomGenerator;
import org.farkas.evolve.fitness.BranchFitness;
import org.farkas.evolve.fitness.Breeder;
import org.farkas.evolve.fitness.Optimiser;
import org.farkas.evolve.fitness.Problem;
import org.jspecify.annotations.NullMarked;

/** An optimiser that works on a {@link SearchRun}. */
@NullMarked
abstract class Metaheuristic implements Optimiser {
  @Override
  public final Result search(
      Problem problem,
      BranchFitness fitness,
      Breeder breeder,
      long maxEvaluations,
      RandomGenerator random) {
    return search(new SearchRun(problem, fitness, breeder, maxEvaluations, random));
  }

  abstract Result search(SearchRun run);
}
