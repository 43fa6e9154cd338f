package org.farkas.evolve.fitness;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** The source of a search's first candidates, and of informed mutations. */
@NullMarked
public interface Breeder {
  /** Exactly this many candidates, for a first population or a restart. */
  List<long[]> population(int size, RandomGenerator random);

  /**
   * A copy of a candidate in which a solver has chosen one gene. Empty if there is no solver or it
   * has found nothing. It costs as much as thousands of evaluations.
   */
  default Optional<long[]> solved(long[] candidate, int gene) {
    return Optional.empty();
  }
}
