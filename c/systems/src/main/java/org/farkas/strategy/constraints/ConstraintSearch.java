package org.farkas.strategy.constraints;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.entry.GuessGrowth;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.spi.Search;
import org.farkas.search.unrolled.DecisionGraphs;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.ShapeGuess;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link ConstraintRound}s over growing unrollings and input shapes. The first closed
 * unrolling that cuts a loop is followed by an open one. If a search stopped at its limit, all
 * rounds start again with a larger limit. Targets without a solution go to {@link HintedProofs}.
 */
@NullMarked
public final class ConstraintSearch implements Search {
  /** The value of {@code --strategy}. */
  public static final String NAME = "constraints";

  static final int FIRST_ITERATIONS = 2;
  static final int MAX_ITERATIONS = 128;

  /** Building a Choco model cannot be interrupted, so its size is limited. */
  static final int MAX_TERMS = 20_000;

  /** The formula also holds the probes of all targets, of which a model takes only a few. */
  private static final int MAX_FORMULA_TERMS = 200_000;

  private static final long FIRST_TARGET_MILLIS = 60;
  private static final long MAX_TARGET_MILLIS = 30_000;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final HintedProofs proofs;
  private ShapeGuess guess;
  private int iterations = FIRST_ITERATIONS;
  private long targetMillis = FIRST_TARGET_MILLIS;
  private boolean openLoops;
  private boolean gaveUp;
  private boolean tooLarge;
  private boolean finished;
  private boolean released;
  private long states;
  private @Nullable UnrolledUnit unit;
  private @Nullable ConstraintRound round;

  private ConstraintSearch(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics, List<Strategy> provers) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.proofs = new HintedProofs(task, confirmer, statistics, provers);
    this.guess = FirstGuess.of(task);
  }

  /**
   * The strategy. It uses no random inputs.
   *
   * @param provers the searches that try to prove the targets without a solution infeasible, in
   *     groups that run one after the other
   */
  public static Strategy strategy(List<List<Search.Factory>> provers) {

    Search.Factory search =
        (task, confirmer, statistics) ->
            new ConstraintSearch(task, confirmer, statistics, groups(provers));
    return new Strategy(
        NAME, List.of(search), Strategy.RandomUse.NEVER, Optional.of(ConstraintPaths::enumerate));
  }

  /** Only the provers, for the targets that another search has not reached. They add no tests. */
  public static Search.Factory proofs(List<List<Search.Factory>> provers) {
    return (task, confirmer, statistics) ->
        new Search() {
          private final HintedProofs hinted =
              new HintedProofs(task, confirmer, statistics, groups(provers));

          @Override
          public boolean advance(Budget budget) {
            hinted.offer(task.ledger().undecided());
            return false;
          }

          @Override
          public List<Certificate> certificates() {
            return hinted.certificates();
          }
        };
  }

  private static List<Strategy> groups(List<List<Search.Factory>> provers) {
    return provers.stream()
        .map(each -> new Strategy(NAME, each, Strategy.RandomUse.NEVER))
        .toList();
  }

  @Override
  public boolean advance(Budget budget) {
    while (!finished && !budget.exhausted() && !task.ledger().undecided().isEmpty()) {
      if (unit == null) {
        unit =
            new UnrolledUnit(
                task, task.layout(guess), guess.sharing(), iterations, openLoops, statistics);
      } else if (round == null) {
        boolean built = unit.build(budget);
        tooLarge =
            unit.terms().size() > MAX_FORMULA_TERMS
                || (built && DecisionGraphs.of(unit, _ -> false).size() > MAX_TERMS);
        if (tooLarge) {
          restart();
        } else if (built) {
          round =
              new ConstraintRound(task, confirmer, statistics, unit, targetMillis, proofs::offer);
        }
      } else if (!round.step()) {
        gaveUp |= round.gaveUp();
        grow(unit);
      }
    }
    if (finished && !released) {
      proofs.prove(budget);
    }
    return !finished || (!released && budget.exhausted());
  }

  private void grow(UnrolledUnit ended) {
    boolean deeper = openLoops || (ended.cutByUnrolling() && iterations < MAX_ITERATIONS);
    openLoops = deeper && !openLoops && iterations == FIRST_ITERATIONS;
    List<Assumption> blocking = new ArrayList<>(ended.blockingGuesses());
    blocking.addAll(ended.entryGuesses());
    blocking.removeIf(Assumption::fixedByUser);
    Optional<ShapeGuess> larger = GuessGrowth.grown(guess, task.layout(guess), blocking);
    guess = larger.orElse(guess);
    iterations *= deeper && !openLoops ? 2 : 1;
    close();
    if (!deeper && larger.isEmpty()) {
      restart();
    }
  }

  private void restart() {
    close();
    finished = !gaveUp || targetMillis >= MAX_TARGET_MILLIS;
    gaveUp = false;
    openLoops = false;
    targetMillis *= 8;
    iterations = FIRST_ITERATIONS;
    guess = FirstGuess.of(task);
  }

  @Override
  public boolean release() {
    released = !finished;
    finished = true;
    close();
    return released;
  }

  @Override
  public void explainOpenTargets() {
    Ledger ledger = task.ledger();
    Map<Target, String> mismatched = confirmer.mismatchedTargets();
    for (Target target : ledger.undecided()) {
      if (ledger.verdict(target) instanceof Verdict.Open open && open.lacksCause()) {
        String mismatch = mismatched.get(target);
        OpenReason reason =
            mismatch == null
                ? proofs.reason(target).orElseGet(this::reason)
                : new OpenReason.NativeMismatch(mismatch);
        ledger.markOpen(target, reason, SourceSpan.UNKNOWN);
      }
    }
  }

  private OpenReason reason() {
    if (!finished || released) {
      return new OpenReason.OutOfBudget("time ran out before the constraint search found a test");
    }
    return tooLarge
        ? new OpenReason.OtherBound(
            "the constraint model grew too large before it gave a test; try the default strategy")
        : new OpenReason.SolverUnknown(
            "the constraint search found no test, and there is no proof; try the default strategy");
  }

  @Override
  public List<Certificate> certificates() {
    return proofs.certificates();
  }

  @Override
  public List<Certificate> completedCertificates() {
    return certificates();
  }

  @Override
  public long states() {
    return states + (unit == null ? 0 : unit.states());
  }

  @Override
  public void close() {
    states = states();
    if (unit != null) {
      unit.close();
    }
    unit = null;
    round = null;
  }
}
