package org.farkas.job;

import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.criteria.cover.Minimisation;
import org.jspecify.annotations.NullMarked;

/**
 * How much is searched, and on how many threads.
 *
 * @param budgetMillis per unit
 * @param deterministic whether the budget limits counted work instead of time
 * @param seed of the random choices
 * @param jobs units that are processed at the same time
 * @param workers searches of one unit that run at the same time
 * @param minimisation what is done after the search to make the suite small
 * @param strengthen whether values are changed and tests are added, so that the suite kills mutants
 */
@NullMarked
public record Work(
    long budgetMillis,
    boolean deterministic,
    long seed,
    int jobs,
    int workers,
    Minimisation minimisation,
    boolean strengthen) {
  /**
   * With the next share, this leaves 3 % of a permitted overrun of 20 % for choosing and naming.
   */
  private static final double SIMPLIFICATION_SHARE = 0.1;

  private static final double STRENGTHENING_SHARE = 0.07;

  /** With the default minimisation, and without strengthening. */
  public Work(long budgetMillis, boolean deterministic, long seed, int jobs, int workers) {
    this(budgetMillis, deterministic, seed, jobs, workers, Minimisation.DEFAULT, false);
  }

  /** Real time on one thread. */
  public static Work ofMillis(long budgetMillis) {
    return new Work(budgetMillis, false, 1, 1, 1);
  }

  /** The same for one pass of one unit. */
  public Work ofPass(long otherSeed, int otherWorkers, Minimisation otherMinimisation) {
    return new Work(
        budgetMillis, deterministic, otherSeed, 1, otherWorkers, otherMinimisation, strengthen);
  }

  /** The same with another budget. */
  public Work withBudget(long millis) {
    return new Work(millis, deterministic, seed, jobs, workers, minimisation, strengthen);
  }

  /** The budget of a unit, starting now, as a part of the budget of the whole run. */
  public Budget budget(Budget whole) {
    return deterministic ? whole.ofWork(budgetMillis) : whole.slice(budgetMillis);
  }

  /**
   * How long tests may be compacted and simplified after the budget has ended. Time that the user
   * has given to the minimisation comes on top. Counted work has no such limit.
   */
  public long simplificationOverrunMillis() {
    long asked = minimisation.equals(Minimisation.DEFAULT) ? 0 : minimisation.exactMillis();
    return deterministic ? Integer.MAX_VALUE : asked + (long) (SIMPLIFICATION_SHARE * budgetMillis);
  }

  /** How long tests may be strengthened beyond what the search has left of the budget. */
  public long strengtheningOverrunMillis() {
    return deterministic ? Integer.MAX_VALUE : (long) (STRENGTHENING_SHARE * budgetMillis);
  }

  /** The budget of a minimum set cover, always in counted work; empty if none is wanted. */
  public Optional<Budget> coverBudget(Budget whole) {
    return minimisation.exact()
        ? Optional.of(whole.ofWork(minimisation.coverMillis()))
        : Optional.empty();
  }
}
