package org.farkas.app.jvm.queue;

import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * The limits of the steps between the search of a class and its suite.
 *
 * @param finishMillis for faults, and for the calls that cover no target
 * @param strengthenMillis 0 if the suite is not strengthened
 * @param checkMillis for repeating tests with other dates and random draws; empty for no limit
 */
@NullMarked
public record SuiteTimes(
    long finishMillis,
    long shrinkMillis,
    long strengthenMillis,
    long proofMillis,
    OptionalLong checkMillis) {
  private static final long MIN_SHRINK_MILLIS = 3_000, MIN_PROOF_MILLIS = 2_000;

  /** Strengthening may take this part of the time that the search and the delivery take. */
  private static final double STRENGTHENING_SHARE = 0.35;

  /** In less time it would only build and load the mutated class. */
  private static final long MIN_STRENGTHENING_MILLIS = 300,
      MIN_STRENGTHENING_MILLIS_PER_TARGET = 10;

  /**
   * For a class with a budget of its own.
   *
   * @param searchMillis what its search has used of that
   * @param deliveryMillis what its trials usually take
   */
  public static SuiteTimes of(long budgetMillis, long searchMillis, long deliveryMillis) {
    return new SuiteTimes(
        Math.max(0, budgetMillis - searchMillis),
        Math.max(MIN_SHRINK_MILLIS, budgetMillis / 3),
        (long) (STRENGTHENING_SHARE * (double) (searchMillis + deliveryMillis)),
        Math.max(MIN_PROOF_MILLIS, budgetMillis / 10),
        OptionalLong.empty());
  }

  /** Divides what a total budget has for these steps. Short tests matter most. */
  static SuiteTimes within(long millis, int targets) {
    long strengthening = millis * 3 / 10;
    return new SuiteTimes(
        millis / 5,
        millis * 3 / 5,
        strengthening < MIN_STRENGTHENING_MILLIS + MIN_STRENGTHENING_MILLIS_PER_TARGET * targets
            ? 0
            : strengthening,
        millis / 10,
        OptionalLong.of(millis));
  }
}
