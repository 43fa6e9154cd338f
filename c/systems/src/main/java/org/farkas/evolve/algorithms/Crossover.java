package org.farkas.evolve.algorithms;

import org.jspecify.annotations.NullMarked;

/** Makes one child of two parents. Genes that influence no branch come from the first. */
@NullMarked
final class Crossover {
  private Crossover() {}

  /** Discrete recombination: each gene comes from either parent. */
  static long[] uniform(Individual first, Individual second, SearchRun run) {
    long[] child = first.values().clone();
    for (int gene : run.influence().relevantGenes()) {
      if (run.random().nextBoolean()) {
        child[gene] = second.value(gene);
      }
    }
    return child;
  }

  /** Each gene comes from the parent in which it is fitter, and from the first if it is optimal. */
  static long[] adaptive(Individual first, Individual second, InfluenceMatrix influence) {
    long[] child = first.values().clone();
    double[] inFirst = influence.geneFitness(first);
    double[] inSecond = influence.geneFitness(second);
    for (int gene : influence.relevantGenes()) {
      if (inSecond[gene] < inFirst[gene]) {
        child[gene] = second.value(gene);
      }
    }
    return child;
  }
}
