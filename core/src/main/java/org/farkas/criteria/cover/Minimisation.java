package org.farkas.criteria.cover;

import org.jspecify.annotations.NullMarked;

/**
 * How hard Farkas tries to make a suite small.
 *
 * @param exactMillis per unit, for tests that cover several targets at once and for the minimum set
 *     cover; with 0 the suite is a greedy cover
 */
@NullMarked
public record Minimisation(long exactMillis) {
  public static final Minimisation GREEDY = new Minimisation(0);

  /** Exact if that takes under a second. */
  public static final Minimisation DEFAULT = new Minimisation(1_000);

  public boolean exact() {
    return exactMillis > 0;
  }

  /** The share of the set cover. */
  public long coverMillis() {
    return exactMillis / 4;
  }

  /** The share of the search for tests that cover several targets at once. */
  public long compactionMillis() {
    return exactMillis - coverMillis();
  }
}
