package org.farkas.strategy.strengthen;

import org.farkas.criteria.Criterion;
import org.farkas.criteria.catalog.MutationCriterion;
import org.jspecify.annotations.NullMarked;

/**
 * How much work the strengthening of one unit gets. By default it is a fraction of what the search
 * took, so that a run is not much longer than one without it.
 */
@NullMarked
public record StrengtheningTime(long millis, int triesPerMutant) {
  private static final long LEAST_MILLIS = 250;
  private static final long MOST_MILLIS = 3_000;
  private static final long MILLIS_PER_TEST = 50;
  private static final long LEAST_MILLIS_PER_TEST = 15;
  private static final int SEARCH_DIVISOR = 3;
  private static final int TRIES = 120;

  /** If mutants are the targets, they get the time of a search. */
  private static final int TRIES_FOR_TARGETS = 3_000;

  /**
   * The same for so many tests, within a limit. Distinct values in all functions kill more mutants
   * than a search in a few.
   */
  public StrengtheningTime forTests(int tests, boolean fixedBudget, long mostMillis) {
    long wanted =
        millis
            + (fixedBudget
                ? 0
                : Math.clamp(MILLIS_PER_TEST * tests - LEAST_MILLIS, 0, MOST_MILLIS));
    long least = mostMillis <= 0 ? 0 : LEAST_MILLIS_PER_TEST * tests;
    return new StrengtheningTime(
        Math.min(wanted, Math.max(least, mostMillis)),
        mostMillis < least && triesPerMutant == TRIES ? 0 : triesPerMutant);
  }

  /**
   * The work after a search.
   *
   * @param searchedMillis how long the search took
   * @param budgetMillis how long it was allowed to take
   */
  public static StrengtheningTime after(long searchedMillis, long budgetMillis, Criterion asked) {
    long usual = Math.min(MOST_MILLIS, LEAST_MILLIS + searchedMillis / SEARCH_DIVISOR);
    return asked.parts().contains(new MutationCriterion())
        ? new StrengtheningTime(Math.max(usual, budgetMillis / 2), TRIES_FOR_TARGETS)
        : new StrengtheningTime(usual, TRIES);
  }
}
