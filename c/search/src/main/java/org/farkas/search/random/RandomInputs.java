package org.farkas.search.random;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ShapeGuess;

/**
 * Boundary and random inputs, or all if they are few, run natively: what they reach needs no
 * solver.
 */
public final class RandomInputs implements Search {
  private static final long FRUITLESS_MILLIS_AT_FIRST = 200;

  /** With more objects it takes seconds to list the ways in which roomy inputs may share them. */
  static final int MOST_OBJECTS_AT_FIRST = 64;

  private static final long MAX_MILLIS = 2_000;

  /** Where all inputs can be run, that leaves nothing to be found. */
  private static final long MAX_MILLIS_FOR_ALL = 5_000;

  private static final int LEAST_TRIED = 10;
  private static final int FRUITLESS = 150;
  private static final int FRUITLESS_AT_FIRST = 30;
  private static final long JOINS_AFTER_MILLIS = 800;

  /** Where there are texts that the program may understand: few of them fit together. */
  private static final int PATIENCE_WITH_TEXTS = 5;

  /** Fruitless inputs of both shapes together whose runs come to no end: they take long. */
  private static final int FRUITLESS_ENDLESS = 8;

  private final UnitTask task;
  private final Confirmer confirmer;

  private final Map<ShapeGuess, SeedVectors> seeds = new HashMap<>();

  /** An eighth of the unit's time. */
  private final long shareMillis;

  /** Whether all inputs there are have been run. */
  private boolean exhaustive;

  private int endless;

  public RandomInputs(UnitTask task, Confirmer confirmer) {
    this(task, confirmer, task.budget().remainingMillis() / 8);
  }

  /** A search that tries the first inputs within half of the budget, and ends. */
  public static Search sweeping(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    return new Search() {
      @Override
      public boolean goesFirst() {
        return true;
      }

      @Override
      public boolean advance(Budget budget) {
        RandomInputs inputs = new RandomInputs(task, confirmer, budget.remainingMillis() / 2);
        inputs.begin();
        // No function goes without a try, however short its time.
        for (int i = 0;
            i < LEAST_TRIED
                && confirmer.nativeRuns() < LEAST_TRIED
                && confirmer.endlessRuns() == 0
                && !task.ledger().undecided().isEmpty()
                && !budget.cancelled();
            i++) {
          confirmer.confirm(inputs.seeds(ShapeGuess.FIRST).next());
        }
        return false;
      }
    };
  }

  private RandomInputs(UnitTask task, Confirmer confirmer, long shareMillis) {
    this.shareMillis = shareMillis;
    this.task = task;
    this.confirmer = confirmer;
  }

  /** The first inputs, before anybody searches: as long as they keep adding something. */
  public void begin() {
    exhaustive = runAll(task.budget().slice(Math.min(MAX_MILLIS_FOR_ALL, 3 * shareMillis)));
    if (!exhaustive) {
      run(ShapeGuess.FIRST, FRUITLESS_AT_FIRST, FRUITLESS_MILLIS_AT_FIRST);
      if (seeds(ShapeGuess.FIRST).objects() <= MOST_OBJECTS_AT_FIRST) {
        run(ShapeGuess.ROOMY, FRUITLESS_AT_FIRST, FRUITLESS_MILLIS_AT_FIRST);
      }
    }
  }

  @Override
  public boolean isCheap() {
    return true;
  }

  @Override
  public long joinsAfterMillis() {
    return JOINS_AFTER_MILLIS;
  }

  /** Where solvers stall, luck is worth more patience. It takes one turn, as long as that needs. */
  @Override
  public boolean advance(Budget budget) {
    if (!exhaustive) {
      run(ShapeGuess.FIRST, FRUITLESS, MAX_MILLIS);
      run(ShapeGuess.ROOMY, FRUITLESS, MAX_MILLIS);
    }
    return false;
  }

  /** Tries inputs of a shape until so many in a row, or those of so much time, add nothing. */
  private void run(ShapeGuess guess, int patience, long patienceMillis) {
    Budget all = task.budget();
    Budget untilGain = all;
    int fruitless = 0;
    for (int tried = 0;
        !untilGain.exhausted()
            && endless < FRUITLESS_ENDLESS
            && !task.ledger().undecided().isEmpty()
            && fruitless < patience * (seeds(guess).writesTexts() ? PATIENCE_WITH_TEXTS : 1);
        tried++) {
      long before = confirmer.endlessRuns();
      InputVector next = seeds(guess).next();
      boolean gained = confirmer.confirm(next);
      if (gained) {
        seeds(guess).keep(next);
      }
      fruitless = gained ? 0 : fruitless + 1;
      endless = gained ? 0 : endless + (confirmer.endlessRuns() > before ? 1 : 0);
      // Only now: before the first run the native program is built.
      all = tried == 0 ? all.slice(Math.min(MAX_MILLIS, shareMillis) / 2) : all;
      untilGain =
          tried < LEAST_TRIED
              ? all
              : tried == LEAST_TRIED || gained ? all.slice(patienceMillis) : untilGain;
    }
  }

  private SeedVectors seeds(ShapeGuess guess) {
    return seeds.computeIfAbsent(
        guess, _ -> SeedVectors.of(task, FirstGuess.enlarged(task, guess), task.seed()));
  }

  /** Runs all inputs there are, if they are few; false if there are others, or time was up. */
  private boolean runAll(Budget slice) {
    InputLayout layout = task.layout(ShapeGuess.FIRST);
    Optional<AllInputs> all = AllInputs.of(layout, task.options());
    for (int i = 0; i < all.map(AllInputs::size).orElse(0); i++) {
      if (slice.exhausted() || confirmer.endlessRuns() >= FRUITLESS_ENDLESS) {
        return false;
      }
      if (task.ledger().undecided().isEmpty()) {
        return true;
      }
      confirmer.confirm(all.orElseThrow().get(i));
    }
    return all.isPresent();
  }
}
