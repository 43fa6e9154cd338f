package org.farkas.strategy.levelling;

import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.expr.eval.Assignment;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.ConcolicMachine;
import org.farkas.search.concolic.ConcolicPath;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.entry.GuessGrowth;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.ShapeGuess;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Concolic search that flips the conditions of one level together: if they are independent, two
 * tests cover both sides of all of them.
 *
 * <p>When it stops and a guessed size of the inputs was in the way, it starts again with larger
 * inputs, until two sizes in a row have covered nothing.
 */
@NullMarked
public final class LevellingSearch implements Search {
  private static final int IDLE_SIZES = 2;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final Retries retries;
  private ShapeGuess guess;
  private @Nullable Round round;
  private int idleSizes;
  private boolean finished;
  private long runs;

  public LevellingSearch(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics, LevellingOptions options) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.retries = new Retries(options.retries());
    this.guess = FirstGuess.of(task);
  }

  @Override
  public boolean advance(Budget budget) {
    while (!finished && !budget.exhausted()) {
      if (round == null) {
        round = new Round();
        round.begin();
      } else if (OpenLabels.of(task.ledger()).isEmpty()) {
        finished = true;
      } else if (retries.usedUp() || !round.tryNext()) {
        grow(round);
      }
    }
    return !finished;
  }

  private void grow(Round ended) {
    idleSizes = task.ledger().coveredCount() > ended.coveredBefore ? 0 : idleSizes + 1;
    Optional<ShapeGuess> larger =
        GuessGrowth.grown(guess, ended.layout, ended.machine.blockingGuesses());
    finished = larger.isEmpty() || idleSizes >= IDLE_SIZES;
    guess = larger.orElse(guess);
    close();
  }

  @Override
  public void explainOpenTargets() {
    retries.explain(task.ledger(), confirmer, finished);
  }

  @Override
  public long states() {
    return runs + (round == null ? 0 : round.machine.runs());
  }

  @Override
  public void close() {
    if (round != null) {
      runs = states();
      round.machine.close();
      round = null;
    }
  }

  /** The search over one layout of the inputs. */
  private final class Round {
    private final InputLayout layout = task.layout(guess);
    private final ConcolicMachine machine =
        new ConcolicMachine(task, layout, guess.sharing(), statistics);
    private final SeenOutcomes seen = new SeenOutcomes(task.ledger());
    private final FlipQueue queue = new FlipQueue(seen);
    private final int coveredBefore = task.ledger().coveredCount();

    void begin() {
      machine.firstModel(task.budget()).ifPresent(this::test);
      retries.record(true);
    }

    /** Tries one flip; false if none is left. */
    boolean tryNext() {
      Optional<FlipQueue.Flip> flip = queue.next();
      if (flip.isPresent()) {
        Optional<Assignment> model =
            machine.solve(flip.get().constraints(), flip.get().base(), task.budget());
        model.ifPresent(_ -> flip.get().aims().forEach(seen::aimedAt));
        retries.record(model.isPresent() && test(model.get()));
      }
      return flip.isPresent();
    }

    /** Runs and confirms inputs, queues their path, and says whether they showed anything new. */
    private boolean test(Assignment model) {
      Ledger ledger = task.ledger();
      ConcolicPath path = machine.run(model, task.budget());
      Ledger.Credit expected = ledger.preview(path.trace());
      boolean covered = false;
      if (expected.addsSomething() || path.end().isEmpty()) {
        path =
            machine.repaired(
                path,
                other ->
                    ledger
                        .preview(other.trace())
                        .newlyCovered()
                        .containsAll(expected.newlyCovered()),
                task.budget());
        covered = confirmer.confirm(path.inputs());
      }
      queue.add(path);
      return seen.add(path) || covered;
    }
  }
}
