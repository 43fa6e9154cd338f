package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** Chooses the parents of an island. */
@NullMarked
final class Selection {
  /** The expected number of times that the fittest individual is chosen, for one per individual. */
  private static final double PRESSURE = 1.7;

  private static final int TOURNAMENT = 10;

  private Selection() {}

  /**
   * Linear ranking with stochastic universal sampling, in random order.
   *
   * @param ranked at least two individuals, the fittest first
   */
  static List<Individual> byRank(List<Individual> ranked, int count, RandomGenerator random) {
    int size = ranked.size();
    List<Individual> chosen = new ArrayList<>(count);
    double offset = random.nextDouble();
    int rank = 0;
    double reach = PRESSURE;
    for (int i = 0; i < count; i++) {
      double pointer = (i + offset) * size / count;
      while (reach < pointer && rank < size - 1) {
        rank++;
        reach += PRESSURE - 2 * (PRESSURE - 1) * rank / (size - 1);
      }
      chosen.add(ranked.get(rank));
    }
    Collections.shuffle(chosen, random);
    return chosen;
  }

  /** Pairwise selection: a tournament that the least similar wins, and of those the least fit. */
  static Individual complement(Individual first, List<Individual> island, RandomGenerator random) {
    Individual winner = island.get(random.nextInt(island.size()));
    double least = similarity(first, winner);
    for (int i = 1; i < TOURNAMENT; i++) {
      Individual rival = island.get(random.nextInt(island.size()));
      double similarity = similarity(first, rival);
      if (similarity < least || (similarity == least && winner.isFitterThan(rival))) {
        winner = rival;
        least = similarity;
      }
    }
    return winner;
  }

  /** The scalar product of the distances: 0 if each branch is satisfied by one of the two. */
  static double similarity(Individual first, Individual second) {
    double product = 0;
    for (int branch = 0; branch < first.distances().length; branch++) {
      if (first.distance(branch) != 0 && second.distance(branch) != 0) {
        product += first.distance(branch) * second.distance(branch);
      }
    }
    return product;
  }
}
