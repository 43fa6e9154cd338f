package org.farkas.testing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.farkas.base.Budget;
import org.farkas.base.WorkLimit;

/** Budgets and limits that measure counted work, so that a result does not depend on load. */
public final class CountedWork {
  /** Real time after which a search or a query is taken to hang. No test comes close to it. */
  public static final long HANG_GUARD_MILLIS = 600_000;

  private CountedWork() {}

  /** Returns a budget of counted work for a search. */
  public static Budget budget(long millis) {
    return guarded(Budget.ofMillis(HANG_GUARD_MILLIS)).ofWork(millis);
  }

  /** Returns a limit of counted work for one solver query. */
  public static WorkLimit limit(long millis) {
    return Budget.ofMillis(HANG_GUARD_MILLIS).ofWork(millis).work(millis);
  }

  /**
   * Returns the budget and cancels it after {@link #HANG_GUARD_MILLIS}. Counted budgets ignore the
   * deadline of the budget that they were made from, but they share its cancellation.
   */
  public static Budget guarded(Budget budget) {
    CompletableFuture.delayedExecutor(HANG_GUARD_MILLIS, TimeUnit.MILLISECONDS)
        .execute(budget::cancel);
    return budget;
  }
}
