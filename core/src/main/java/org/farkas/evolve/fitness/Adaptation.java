package org.farkas.evolve.fitness;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** What {@code --disable} switches off. The first four turn DCS-ET into EGAF. */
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
   * a distance has another scale than the gene. Annealing and the plain evolutionary algorithm get
   * steps of any order of magnitude too.
   */
  EXTRA_STEPS,
  /**
   * Not in the thesis: annealing cools from 1 to 1e-9, and restarts. Otherwise it cools once, from
   * 10 to 1.
   */
  DEEP_COOLING,
  /** Not in the thesis: populations hold small values, constants and variants of a known test. */
  SEEDING;

  /** Its name in {@code --disable}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
