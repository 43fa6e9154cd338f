package org.farkas.testing;

import java.util.function.LongPredicate;
import org.farkas.schedule.RefinementCounts;
import org.farkas.search.StrategyResult;

/**
 * Runs a prover on a trap, which is a target that looks infeasible but is reachable. A prover that
 * runs out of budget proves nothing wrong either, so a trap only counts if the prover finished.
 */
public final class Traps {
  private static final int GROWTH = 4;

  /** More than the 60 steps that refinement spends on one target before it turns to the next. */
  private static final int LEAST_REFINEMENTS = 64;

  private Traps() {}

  /**
   * Returns whether refinement has split {@value #LEAST_REFINEMENTS} nodes. It unrolls a counting
   * loop split by split, so no affordable budget ends it on a trap that takes many iterations.
   */
  public static boolean refinedDeeply(StrategyResult result) {
    return result.refinement().map(RefinementCounts::refinements).orElse(0) >= LEAST_REFINEMENTS;
  }

  /**
   * Repeats an attempt with growing budgets of counted work until the prover finishes.
   *
   * @param attempt runs the prover with the given budget in milliseconds, asserts that its verdicts
   *     are sound, and returns whether it finished
   * @throws AssertionError if the prover does not finish within {@code mostMillis}
   */
  public static void runToEnd(long firstMillis, long mostMillis, LongPredicate attempt) {
    for (long millis = firstMillis; millis <= mostMillis; millis *= GROWTH) {
      if (attempt.test(millis)) {
        return;
      }
    }
    throw new AssertionError(
        "the prover did not finish within " + mostMillis + " ms of counted work");
  }
}
