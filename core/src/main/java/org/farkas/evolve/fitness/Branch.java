package org.farkas.evolve.fitness;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A condition, with the outcome that a target needs of it.
 *
 * @param genes the indices of the inputs that influence it: its column of the influence matrix
 * @param arity the number of distinct variables in it
 * @param tightness the share of their values that satisfy it, from 0 to 1
 */
@NullMarked
public record Branch(Set<Integer> genes, int arity, double tightness) {
  private static final double BASE = 10;

  /** The difficulty coefficient DC: few variables weigh most, then few solutions. */
  public double difficulty() {
    return BASE * BASE / Math.max(1, arity) + BASE * (1 - tightness) + 1;
  }
}
