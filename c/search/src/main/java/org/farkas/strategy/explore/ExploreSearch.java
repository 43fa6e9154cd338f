package org.farkas.strategy.explore;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.search.Blocker;
import org.farkas.search.Candidate;
import org.farkas.search.OpenLabels;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.assume.VerdictAssumptions;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.entry.GuessGrowth;
import org.farkas.search.reach.ProofObstacles;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.ShapeGuess;

/**
 * Symbolic exploration over layouts of growing size.
 *
 * <p>A round is one exploration: of one layout, of the program as it is or with small decided
 * branches merged ({@link DiamondMerging}). All rounds share the ledger. When one is exhausted,
 * targets that it neither covered nor leaves a way to are infeasible; where a guessed shape is in
 * the way, the next round has a larger one. A round without progress is interleaved with the next
 * before it is exhausted.
 */
public final class ExploreSearch implements Search {
  private static final int MAX_ROUNDS = 64;

  /** Blocks of code in all rounds: each has a program of its own, and the graphs of that. */
  private static final long MAX_BLOCKS = 30_000;

  /** Beyond, a second program and its graphs take more memory and time than they are worth. */
  private static final int MAX_TARGETS_FOR_ROUNDS = 20_000;

  /** Each target costs a walk through all code, which no budget can stop. */
  private static final int MAX_TARGETS_FOR_GUESSES = 200;

  private final UnitTask task;
  private final SolverStatistics statistics;
  private final ShapeGuess firstGuess;
  private final Confirmer confirmer;
  private final List<Round> rounds = new ArrayList<>();

  /** Rounds that a round with a larger guess has followed. */
  private final Set<Round> grownFrom = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Rounds whose solvers are closed. */
  private final Set<Round> released = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Targets for which a round of their own is opened in time; empty before that is thought of. */
  private Optional<Deque<Target>> unfocused = Optional.empty();

  private final List<Certificate> certificates = new ArrayList<>();

  private Optional<Round> current = Optional.empty();
  private boolean exhausted;
  private boolean triedAnyStubs;

  /** The round from which the search goes on after {@link #withAnyStubs}. */
  private Optional<Round> interrupted = Optional.empty();

  /** Of the rounds that are no longer kept. */
  private long droppedStates;

  private long droppedInstructions;

  public ExploreSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.firstGuess = FirstGuess.of(task);
  }

  private boolean done() {
    return task.ledger().undecided().isEmpty() && !task.countPaths();
  }

  private void close(Round round) {
    if (released.add(round)) {
      round.close();
    }
  }

  private Round open(ShapeGuess guess, boolean merged, Optional<Set<Target>> focus) {
    Round round = Round.open(task, confirmer, statistics, guess, merged, focus);
    rounds.add(round);
    return round;
  }

  @Override
  public boolean advance(Budget budget) {
    while (!exhausted && !budget.exhausted() && !done()) {
      step(budget);
    }
    return !exhausted;
  }

  private void step(Budget budget) {
    if (current.isEmpty()) {
      current = Optional.of(open(firstGuess, false, Optional.empty()));
    }
    Round round = current.get();
    long sliceMillis =
        Math.max(500, task.budget().remainingMillis() / 15) / (repeatsOthers(round) ? 8 : 1);
    int before = task.ledger().coveredCount();
    round.exploration().advance(budget.slice(sliceMillis));
    boolean closed = round.exploration().closed();
    if (closed) {
      round.exploration().settleBounds(task.budget());
      conclude(round);
      if (round.focus().isPresent()) {
        close(round); // its solvers take memory, and it has no more to ask
      }
    }
    if (task.countPaths()) {
      exhausted = closed; // the first round counts, and goes on though no target is open
    } else if (!done()
        && !task.budget().exhausted()
        && (closed || task.ledger().coveredCount() == before)) {
      current = next(round);
      exhausted = current.isEmpty();
    }
  }

  /**
   * Where to go on: with a larger guess where that is what keeps a closed round from deciding;
   * else, at first, with merged branches, then with each target by itself, for which everything
   * else can be merged and left out; else with the next round that is not finished.
   */
  private Optional<Round> next(Round last) {
    Round current = interrupted.orElse(last);
    interrupted = Optional.empty();
    boolean room =
        rounds.size() < MAX_ROUNDS
            && task.code().affordsProof(task.budget())
            && task.ledger().targets().size() <= MAX_TARGETS_FOR_ROUNDS;
    if (room && !grownFrom.contains(current)) {
      SequencedSet<Assumption> blocking =
          current
              .obstacles(task)
              .blockingGuesses(current.open().stream().limit(MAX_TARGETS_FOR_GUESSES).toList());
      if (!triedAnyStubs && rounds.size() > 1 && blocking.contains(Assumption.FAITHFUL_STUBS)) {
        return Optional.of(withAnyStubs(current));
      }
      Optional<ShapeGuess> grown = GuessGrowth.grown(current.guess(), current.layout(), blocking);
      boolean closed = current.exploration().closed();
      if (grown.isPresent() && (closed || current.merged() && current.focus().isEmpty())) {
        grownFrom.add(current);
        return Optional.of(open(grown.get(), closed && current.merged(), current.focus()));
      }
    }
    if (room && rounds.size() == 1) {
      return Optional.of(open(current.guess(), true, Optional.empty()));
    }
    if (room) {
      Optional<Set<Target>> focus = nextFocus();
      if (focus.isPresent()) {
        return Optional.of(open(firstGuess, true, focus));
      }
    }
    dropDecided(current);
    int index = rounds.indexOf(current);
    for (int i = 1; i <= rounds.size(); i++) {
      Round candidate = rounds.get((index + i) % rounds.size());
      if (!candidate.finished()) {
        return Optional.of(candidate);
      }
    }
    return Optional.empty();
  }

  /**
   * Opens one early round whose stubs may do anything. Guesses lift that limit last, which a large
   * function never gets to, and error handling often needs no more than an unexpected result.
   */
  private Round withAnyStubs(Round current) {
    Round round = open(firstGuess.withFaithfulStubs(false), current.merged(), Optional.empty());
    grownFrom.add(round);
    triedAnyStubs = true;
    interrupted = Optional.of(current);
    return round;
  }

  /** Whether each open target has a round of its own over the same shapes, with fewer paths. */
  private boolean repeatsOthers(Round round) {
    Set<Target> focused = new HashSet<>();
    rounds.stream()
        .filter(each -> each.guess().equals(round.guess()) && !each.exploration().closed())
        .forEach(each -> each.focus().ifPresent(focused::addAll));
    return round.focus().isEmpty()
        && !focused.isEmpty()
        && focused.containsAll(task.ledger().undecided());
  }

  /** The targets of one decision lie at the end of the same paths, so they share a round. */
  private Optional<Set<Target>> nextFocus() {
    if (unfocused.isEmpty()) {
      unfocused = Optional.of(new ArrayDeque<>(task.ledger().undecided()));
    }
    long blocks =
        task.functions().stream()
            .map(name -> task.module().functions().get(name))
            .filter(Objects::nonNull)
            .mapToLong(function -> function.blocks().size())
            .sum();
    Set<Target> open = new HashSet<>(task.ledger().undecided());
    while (!unfocused.get().isEmpty()
        && rounds.size() < MAX_ROUNDS / 2
        && rounds.size() * blocks < MAX_BLOCKS) {
      Target target = unfocused.get().poll();
      if (open.contains(target)) {
        OptionalInt decision = OpenLabels.decision(task.source(), target.label());
        Set<Target> together =
            decision.isEmpty()
                ? Set.of(target)
                : open.stream()
                    .filter(
                        each -> OpenLabels.decision(task.source(), each.label()).equals(decision))
                    .collect(Collectors.toSet());
        unfocused.get().removeAll(together);
        return Optional.of(together);
      }
    }
    return Optional.empty();
  }

  /** Rounds about a target that somebody has decided keep their states no longer. */
  private void dropDecided(Round current) {
    Set<Target> open = new HashSet<>(task.ledger().undecided());
    drop(
        round ->
            round != current
                && round.focus().filter(each -> Collections.disjoint(each, open)).isPresent());
  }

  private void drop(Predicate<Round> unneeded) {
    for (Round round : List.copyOf(rounds)) {
      if (unneeded.test(round)) {
        close(round);
        droppedStates += round.exploration().states();
        droppedInstructions += round.exploration().instructions();
        rounds.remove(round);
        released.remove(round);
        grownFrom.remove(round);
      }
    }
  }

  @Override
  public boolean release() {
    boolean any = current.isPresent() && !exhausted;
    if (!rounds.isEmpty()) {
      Round plain = rounds.getFirst(); // it answers the side questions
      drop(round -> round != plain);
      plain.exploration().forgetPending();
    }
    current = Optional.empty();
    exhausted = true;
    return any;
  }

  private void conclude(Round round) {
    List<Target> infeasible =
        round.obstacles(task).unblocked(round.open()).stream()
            .filter(target -> !confirmer.holdsInReserve(target))
            .toList();
    if (infeasible.isEmpty()) {
      return;
    }
    String id = "exhaustion-" + (certificates.size() + 1);
    List<Assumption> assumptions = VerdictAssumptions.of(task);
    certificates.add(
        ExhaustionCertificate.of(
            id,
            task,
            round.exploration().record().tree(),
            round.exploration().record().places(),
            stack -> infeasible.stream().anyMatch(t -> round.reach().canSatisfy(stack, t)),
            infeasible,
            assumptions));
    infeasible.forEach(target -> task.ledger().markInfeasible(target, id, assumptions));
  }

  @Override
  public void answerSideQuestions() {
    if (task.budget().cancelled()) {
      return;
    }
    Budget slice =
        task.budget().slice(Math.min(2_000, Math.max(300, task.budget().remainingMillis() / 4)));
    Round plain = rounds.isEmpty() ? open(firstGuess, false, Optional.empty()) : rounds.getFirst();
    for (Candidate candidate : confirmer.candidates()) {
      if (!slice.exhausted()) {
        plain.exploration().lookAlong(candidate.inputs(), slice);
      }
    }
    rounds.stream()
        .filter(round -> round.focus().isEmpty())
        .forEach(round -> round.exploration().sideQuestions().answer(slice));
  }

  @Override
  public void explainOpenTargets() {
    Ledger ledger = task.ledger();
    Map<Target, String> mismatched = confirmer.mismatchedTargets();
    Map<Round, ProofObstacles> known = new IdentityHashMap<>();
    Function<Round, ProofObstacles> obstacles =
        round -> known.computeIfAbsent(round, _ -> round.obstacles(task));
    // To name what blocked some paths takes a pass over the code for each target.
    boolean namesBlockers = !rounds.isEmpty() && task.code().preparationMillis() == 0;
    for (Target target : ledger.undecided()) {
      List<Round> closed =
          rounds.stream()
              .filter(round -> round.exploration().closed() && round.about(target))
              .toList();
      if (mismatched.containsKey(target)) {
        ledger.markOpen(
            target, new OpenReason.NativeMismatch(mismatched.get(target)), SourceSpan.UNKNOWN);
      } else if (closed.isEmpty()) {
        Blocker blocker =
            namesBlockers
                ? obstacle(target)
                    .orElseGet(
                        () -> outOfBudget(blockedText(obstacles.apply(rounds.getFirst()), target)))
                : outOfBudget("");
        ledger.markOpen(target, blocker.reason(), blocker.where());
      } else {
        obstacles.apply(closed.getLast()).markOpen(target);
      }
    }
  }

  private static Blocker outOfBudget(String remark) {
    return Blocker.everywhere(
        new OpenReason.OutOfBudget("time ran out before all paths to it were explored" + remark));
  }

  /** What has kept unfinished rounds from a target, if it is more than a lack of time. */
  private Optional<Blocker> obstacle(Target target) {
    List<Round> about =
        rounds.stream()
            .filter(round -> round.about(target) && round.exploration().states() > 0)
            .toList();
    Optional<Blocker> approximation =
        about.stream()
            .flatMap(round -> round.exploration().unconfirmed(target).stream())
            .filter(blocker -> blocker.reason().kind() == OpenReason.Kind.APPROXIMATION)
            // Paths that depend on an address are rarely the only ones.
            .filter(blocker -> blocker.reason().remedy().kind() != Remedy.Kind.NONE)
            .findFirst();
    if (approximation.isPresent() || about.isEmpty()) {
      return approximation;
    }
    Function<Round, Optional<Blocker>> stop =
        round -> round.exploration().stops().before(target, round.reach());
    Round longest =
        Collections.max(about, Comparator.comparingLong(round -> round.exploration().states()));
    Optional<Blocker> found = stop.apply(longest);
    // A later round may have a larger guess, and may have got past that place.
    return found.isEmpty() || longest == about.getLast()
        ? found
        : stop.apply(about.getLast()).or(() -> found.filter(each -> each.assumption().isEmpty()));
  }

  private static String blockedText(ProofObstacles obstacles, Target target) {
    return obstacles.blocking(target).stream()
        .filter(blocker -> blocker.reason().kind() != OpenReason.Kind.BOUND)
        .map(Blocker::text)
        .min(Comparator.naturalOrder())
        .map(text -> "; on one path: " + text)
        .orElse("");
  }

  @Override
  public Optional<StrategyResult.PathCounts> pathCounts() {
    if (!task.countPaths() || rounds.isEmpty()) {
      return Optional.empty();
    }
    Exploration last = rounds.getFirst().exploration();
    return Optional.of(new StrategyResult.PathCounts(last.completePaths(), last.refutedSides()));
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
    return droppedStates + rounds.stream().mapToLong(round -> round.exploration().states()).sum();
  }

  @Override
  public long instructions() {
    return droppedInstructions
        + rounds.stream().mapToLong(round -> round.exploration().instructions()).sum();
  }

  @Override
  public void close() {
    rounds.forEach(this::close);
  }
}
