package org.farkas.strategy.levelling;

import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.entry.GuessGrowth;
import org.farkas.search.spi.Search;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.ShapeGuess;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Search guided by the control-dependence graph (CDG) of the unrolled unit. What earlier tests have
 * covered counts as seen. When an unrolling has nothing left, the next one has twice the
 * iterations, and larger inputs if a guessed size was in the way.
 */
@NullMarked
public final class CdgSearch implements Search {
  private static final int FIRST_ITERATIONS = 1;
  private static final int MAX_ITERATIONS = 256;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final LevellingOptions options;
  private final Retries retries;
  private ShapeGuess guess;
  private int iterations = FIRST_ITERATIONS;
  private @Nullable UnrolledUnit unit;
  private @Nullable CdgRound round;
  private boolean finished;
  private long states;

  public CdgSearch(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics, LevellingOptions options) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.options = options;
    this.retries = new Retries(options.retries());
    this.guess = FirstGuess.of(task);
  }

  @Override
  public boolean advance(Budget budget) {
    while (!finished && !budget.exhausted()) {
      if (retries.usedUp() || OpenLabels.of(task.ledger()).isEmpty()) {
        finished = true;
      } else if (unit == null) {
        unit = new UnrolledUnit(task, task.layout(guess), guess.sharing(), iterations, statistics);
      } else if (round == null) {
        round = unit.build(budget) ? new CdgRound(task, confirmer, unit) : null;
      } else {
        switch (round.tryTopPaths(options.topPaths())) {
          case PROGRESS -> retries.record(true);
          case FAILURE -> retries.record(false);
          case NOTHING_LEFT -> grow(unit);
        }
      }
    }
    return !finished;
  }

  private void grow(UnrolledUnit ended) {
    Optional<ShapeGuess> larger =
        GuessGrowth.grown(guess, task.layout(guess), ended.blockingGuesses());
    boolean deeper = ended.cutByUnrolling() && iterations < MAX_ITERATIONS;
    guess = larger.orElse(guess);
    iterations *= deeper ? 2 : 1;
    finished = larger.isEmpty() && !deeper;
    close();
  }

  @Override
  public void explainOpenTargets() {
    retries.explain(task.ledger(), confirmer, finished);
  }

  @Override
  public long states() {
    return states + (unit == null ? 0 : unit.states());
  }

  @Override
  public void close() {
    states = states();
    if (round != null) {
      round.close();
    }
    if (unit != null) {
      unit.close();
    }
    round = null;
    unit = null;
  }
}
