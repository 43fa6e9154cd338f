package org.farkas.strategy.bounded;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.cfg.ranges.RangeMemo;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.exec.guarded.LoopFact;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.search.Blocker;
import org.farkas.search.UnitTask;
import org.farkas.search.assume.VerdictAssumptions;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.entry.GuessGrowth;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.ShapeGuess;

/**
 * Rounds of {@link BoundedRound} with growing limits: after each one, whatever kept it from
 * deciding more is lifted a step: the unrolling of loops, the guessed shapes of the inputs, or the
 * time for each query.
 */
public final class BoundedSearch implements Search {
  private static final int FIRST_ITERATIONS = 4;
  private static final int PROVING_ITERATIONS = 1;
  private static final int BRIEF_ITERATIONS = 5;
  private static final long BRIEF_QUERY_MILLIS = 150;
  private static final int SHORT_LOOP_ITERATIONS = 64;
  private static final int MOST_DEEPENED = 3;

  /** A round of at most so many states takes a fraction of a second. */
  private static final int FEW_STATES = 3_000;

  private static final int FEW_TARGETS = 4;

  private static final int MAX_ITERATIONS = 4_096;
  private static final long FIRST_QUERY_MILLIS = 1_000;
  private static final long MAX_QUERY_MILLIS = 60_000;

  /** Up to here, a hard question is asked again before the formula grows. */
  private static final long PROVING_QUERY_MILLIS = 4_000;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final List<Certificate> certificates = new ArrayList<>();

  private Optional<BoundedRound> current = Optional.empty();

  /** Why targets are open, as the last round that was finished knows. */
  private final Map<Target, Blocker> reasons = new HashMap<>();

  private final ShapeGuess firstGuess;
  private ShapeGuess guess;
  private int iterations = FIRST_ITERATIONS;
  private long queryMillis = FIRST_QUERY_MILLIS;

  /** Not in the first round, which decides most of what is reachable without. */
  private boolean abstraction;

  /**
   * The second round unrolls next to nothing: loops are abstracted from the start, what they keep
   * up is easy to see there, and much of what is infeasible is so for every number of iterations.
   */
  private boolean proving;

  /** What is left to induction after one brief round in which short loops come to their ends. */
  private Optional<Deferred> deferred = Optional.empty();

  /**
   * @param failed facts that one iteration does not keep up
   */
  private record Deferred(List<Target> targets, Set<LoopFact> failed) {}

  /** What loops are known not to keep up. */
  private final Set<LoopFact> rejected = new HashSet<>();

  private final RangeMemo ranges;

  private final InductionRounds induction = new InductionRounds();

  /** How many rounds went deeper before anything was tried by induction. */
  private int deepened;

  /** Whether the last finished round left nothing that loop abstraction could decide. */
  private boolean onlyUnrollingApplies;

  private boolean exhausted;
  private long states;

  public BoundedSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.firstGuess = FirstGuess.of(task);
    this.guess = firstGuess;
    this.ranges = new RangeMemo(task.budget()::over);
  }

  /**
   * One formula of the whole unit comes first; then it decides target after target. Where the
   * inputs have their sizes and only short loops are still being unrolled, that end is near, and
   * what others do meanwhile is likely to be lost.
   */
  @Override
  public double chargedInVain() {
    boolean near =
        !proving
            && !abstraction
            && guess.equals(firstGuess)
            && queryMillis == FIRST_QUERY_MILLIS
            && states() <= 2 * FEW_STATES
            && current.map(BoundedRound::goesSmoothly).orElse(true);
    return near ? 0.1 : 0.5;
  }

  @Override
  public boolean advance(Budget budget) {
    while (!exhausted && !budget.exhausted() && !task.ledger().undecided().isEmpty()) {
      if (current.isEmpty()) {
        current = Optional.of(new BoundedRound(task, confirmer, statistics, ranges, plan()));
      }
      BoundedRound round = current.get();
      if (induction.pending()) {
        advanceInduction(round, budget);
        continue;
      }
      round.advance(budget);
      if (round.finished()) {
        conclude(round, "unrolling");
        if (deferred.isPresent()) {
          beginInduction();
        } else {
          exhausted = !grow(round);
          note(round);
        }
        close(round);
      }
    }
    return !exhausted;
  }

  /**
   * Whether every proof method that applies has run to its end: unrolling, then loop abstraction
   * and k-induction if they may help. Later rounds repeat them with larger limits.
   */
  boolean finishedProofMethods() {
    return abstraction
        ? deferred.isEmpty() && !induction.pending() && !induction.ranOutOfTime()
        : onlyUnrollingApplies;
  }

  private RoundPlan plan() {
    if (induction.pending()) {
      return induction.next();
    }
    if (deferred.isPresent()) {
      return new RoundPlan(
          provingGuess(),
          BRIEF_ITERATIONS,
          BRIEF_QUERY_MILLIS,
          true,
          new HashSet<>(deferred.get().failed()));
    }
    return new RoundPlan(
        proving ? provingGuess() : guess,
        proving ? PROVING_ITERATIONS : iterations,
        queryMillis,
        proving || abstraction,
        rejected);
  }

  /** No proof may depend on a summary. */
  private ShapeGuess provingGuess() {
    return firstGuess.withFaithfulStubs(false);
  }

  private void close(BoundedRound round) {
    states += round.states();

    round.close();
    current = Optional.empty(); // a round holds much memory
  }

  private void beginInduction() {
    Deferred next = deferred.orElseThrow();
    deferred = Optional.empty();
    List<Target> open =
        next.targets().stream().filter(task.ledger().undecided()::contains).toList();
    induction.begin(open, provingGuess(), next.failed(), task.budget());
  }

  /** The limits of other rounds stay as they are. */
  private void advanceInduction(BoundedRound round, Budget budget) {
    if (!induction.advance(round, budget, task.budget())) {
      induction.end();
      close(round);
    } else if (round.finished()) {
      conclude(round, "k-induction");
      induction.settle(round, task.ledger().undecided());
      close(round);
    }
  }

  @Override
  public boolean release() {
    boolean any = current.isPresent();
    states += current.map(BoundedRound::states).orElse(0L);
    current.ifPresent(BoundedRound::close);
    current = Optional.empty();
    exhausted = true;
    return any;
  }

  private void conclude(BoundedRound round, String argument) {
    List<Target> all = round.infeasible();
    List<Target> infeasible =
        all.stream().filter(target -> !confirmer.holdsInReserve(target)).toList();
    boolean together = !induction.pending() || infeasible.size() == all.size();
    if (infeasible.isEmpty() || !together) {
      return;
    }
    String id = argument + "-" + (certificates.size() + 1);
    List<Assumption> assumptions = VerdictAssumptions.of(task);
    certificates.add(round.certificate(id, infeasible, assumptions));
    infeasible.forEach(target -> task.ledger().markInfeasible(target, id, assumptions));
  }

  /** Sets the limits of the next round; false if no limit was in the way. */
  private boolean grow(BoundedRound round) {
    if (round.incompleteBecause().isPresent()) {
      return false;
    }
    if (round.invalidated()) {
      return true; // again, without the facts that failed
    }
    if (round.tooSmall()) {
      return enlarge(round, round.sizesLeft());
    }
    Set<LoopFact> failed = new HashSet<>(rejected);
    rejected.clear(); // with other limits they may hold, or be easier to see
    if (proving && round.limitedByQueries() && queryMillis < PROVING_QUERY_MILLIS) {
      queryMillis *= 4; // the formula is small as yet: what is hard is worth the time here
      return true;
    }

    if (proving) {
      proving = false;
      abstraction = true;
      deferred = Optional.of(new Deferred(round.inductionMayHelp(), failed));
      if (deferred.get().targets().isEmpty() || round.states() > FEW_STATES / 3) {
        beginInduction();
      }
      return true;
    }
    onlyUnrollingApplies = !round.abstractionMayHelp();
    boolean deeper = !abstraction && deepensFirst(round);
    proving = !abstraction && !deeper && round.abstractionMayHelp();
    boolean grown = proving || deeper;
    if (round.limitedByQueries() && queryMillis < MAX_QUERY_MILLIS) {
      queryMillis *= 4;
      grown = true;
    }
    if (round.limitedByUnrolling() && iterations < MAX_ITERATIONS) {
      iterations *= deeper && round.states() <= FEW_STATES ? 4 : 2;
      grown = true;
    }
    List<Assumption> sizes = new ArrayList<>(round.blockingGuesses());
    boolean others = sizes.removeIf(each -> !BoundedRound.isSize(each));
    grown |= enlarge(round, sizes);
    // Inputs that share memory and arbitrary stubs make everything harder: last.
    return grown || others && enlarge(round, round.blockingGuesses());
  }

  /**
   * Whether to unroll further before anything is tried by induction. Loops over the bits of a word
   * or the bytes of a frame end by themselves, and then one formula decides all.
   */
  private boolean deepensFirst(BoundedRound round) {
    // Few targets are infeasible: where many are open, most of them lie deeper.
    boolean manyOpen =
        task.ledger().undecided().size()
            > Math.max(FEW_TARGETS, task.ledger().targets().size() / 4);
    boolean onlyLoops = round.limitedByUnrolling() && round.sizesLeft().isEmpty();
    boolean deepens =
        deepened < MOST_DEEPENED
            && iterations < SHORT_LOOP_ITERATIONS
            && !round.limitedByQueries()
            && (round.limitedByUnrolling() || !round.sizesLeft().isEmpty())
            && (round.foundTests() || round.states() <= FEW_STATES && (onlyLoops || manyOpen));
    deepened += deepens ? 1 : 0;
    return deepens;
  }

  private boolean enlarge(BoundedRound round, Collection<Assumption> blocking) {
    Optional<ShapeGuess> larger = GuessGrowth.grown(guess, round.layout(), blocking);
    larger.ifPresent(next -> guess = next);
    return larger.isPresent();
  }

  private void note(BoundedRound round) {
    reasons.clear();
    for (Target target : task.ledger().undecided()) {
      round.reason(target).ifPresent(reason -> reasons.put(target, reason));
    }
  }

  @Override
  public void explainOpenTargets() {
    for (Target target : task.ledger().undecided()) {
      if (!(task.ledger().verdict(target) instanceof Verdict.Open known)) {
        continue;
      }
      Blocker reason = reasons.get(target);
      if (reason != null && known.lacksCause()) {
        task.ledger().markOpen(target, reason.reason(), reason.where());
      } else if (known.kind() == OpenReason.Kind.NOT_TRIED) {
        task.ledger()
            .markOpen(
                target,
                new OpenReason.OutOfBudget("time ran out before its formula was solved"),
                SourceSpan.UNKNOWN);
      }
    }
  }

  @Override
  public List<Certificate> completedCertificates() {
    return certificates();
  }

  @Override
  public List<Certificate> certificates() {
    return List.copyOf(certificates);
  }

  @Override
  public long states() {
    return states + current.map(BoundedRound::states).orElse(0L);
  }

  @Override
  public long instructions() {
    return 0; // instructions on many paths at once are not counted
  }

  @Override
  public void close() {
    current.ifPresent(BoundedRound::close);
  }
}
