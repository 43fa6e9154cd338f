package org.farkas.evolve.fitness;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** A metaheuristic for one target. */
@FunctionalInterface
@NullMarked
public interface Optimiser {
  /**
   * Searches until a candidate has only zero distances, the problem is exhausted, or about {@code
   * maxEvaluations} candidates were run. The same random numbers give the same search.
   */
  Result search(
      Problem problem,
      BranchFitness fitness,
      Breeder breeder,
      long maxEvaluations,
      RandomGenerator random);

  /** The best candidate of a search, and how many were run. */
  @SuppressWarnings("ArrayRecordComponent") // candidates are arrays, for speed
  record Result(long[] best, boolean hit, long evaluations) {}
}
