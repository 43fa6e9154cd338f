package org.farkas.evolve.fitness;

import org.jspecify.annotations.NullMarked;

/** A fitness function for one target, as a sum over its branches. */
@FunctionalInterface
@NullMarked
public interface BranchFitness {
  /** What one branch adds, given the distances of all. */
  double share(double[] distances, int branch);

  default double total(double[] distances) {
    double sum = 0;
    for (int branch = 0; branch < distances.length; branch++) {
      sum += share(distances, branch);
    }
    return sum;
  }
}
