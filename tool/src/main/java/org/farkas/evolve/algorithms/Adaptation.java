package org.farkas.evolve.algorithms;

import org.jspecify.annotations.NullMarked;

/** The operators that turn DCS-ET into EGAF, in the order of the thesis's ablation. */
@NullMarked
public enum Adaptation {
  /** The second parent satisfies the branches that the first fails. */
  PAIRWISE_SELECTION,
  /** One child takes each gene from the parent in which it is fitter. */
  CROSSOVER,
  /** Only genes that influence a failing branch mutate. */
  MUTATION_RATE,
  /** Branch distances give the size of a mutation. */
  MUTATION_VALUE
}
