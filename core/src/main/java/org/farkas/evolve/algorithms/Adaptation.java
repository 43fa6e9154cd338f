package org.farkas.evolve.algorithms;

import org.jspecify.annotations.NullMarked;

/** The operators that turn DCS-ET into EGAF, in the order of the ablation. */
@NullMarked
public enum Adaptation {
  /** The second parent satisfies the branches that the first fails. */
  PAIRWISE_SELECTION,
  /** One child takes each gene from the parent in which it is fitter. */
  CROSSOVER,
  /** Only genes that influence a failing branch mutate. */
  MUTATION_RATE,
  /** Branch distances give the size of a mutation. */
  MUTATION_VALUE,
  /**
   * Not in the thesis: with {@link #MUTATION_VALUE}, some steps are exactly a branch distance, and
   * some have any order of magnitude. The former move chains of equal genes; the latter help where
   * a distance has another scale than the gene.
   */
  EXTRA_STEPS
}
