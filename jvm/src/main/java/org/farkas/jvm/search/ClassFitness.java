package org.farkas.jvm.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.evolve.Evaluation;
import org.farkas.evolve.Fitness;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.End;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Runs candidates in a child JVM, and turns probes and comparisons into covered goals and
 * distances.
 */
@NullMarked
public final class ClassFitness implements Fitness<Candidate> {
  /** Added to the cost of a test that ends in a fault. */
  static final int FAULT_COST = 1_000_000;

  private static final int MIN_BATCH = 4, MAX_BATCH = 64;
  private static final int DETOUR_COST = 10;
  private static final int UNANSWERED_COST = 40;
  private static final int EMPTY_OBJECT_COST = 150;
  private static final int MOCKED_DATA_COST = 200;
  private static final long FIRST_FUEL = 300_000;
  private static final long MAX_FUEL = 100 * FIRST_FUEL;

  /** Counted work, which also decides which operations waste too much time. */
  private static final long NANOS_PER_RUN = 150_000,
      NANOS_PER_TICK = 10,
      NANOS_PER_STALL = 100_000_000,
      NANOS_PER_RESTART = 1_200_000_000;

  private final Catalog catalog;
  private final Goals goals;
  private final ChildJvm jvm;
  private final Findings findings;
  private final MainPaths mainPaths;
  private final GoalObstacles obstacles;
  private final Map<Operation, Long> wastedNanos = new HashMap<>();
  private final BiConsumer<Sequence, Messages.Result> learner;
  private Optional<ChainFitness> chains = Optional.empty();
  private Budget budget;
  private Predicate<Sequence> refused = _ -> false;
  private BitSet lastOpen = new BitSet();
  private long fuel = FIRST_FUEL;
  private long workNanos;
  private long runs;
  private int exhaustedInRow;

  /** Small at first and after a slow run, because the budget is checked only between batches. */
  private int batch = MIN_BATCH;

  /** What one operation may waste at the start. */
  private long wasteNanos;

  ClassFitness(
      Catalog catalog,
      Goals goals,
      ChildJvm jvm,
      Budget budget,
      BiConsumer<Sequence, Messages.Result> learner) {
    this.learner = learner;
    this.wasteNanos = wasteNanos(catalog, budget);
    this.catalog = catalog;
    this.goals = goals;
    this.jvm = jvm;
    this.budget = budget;
    this.findings = new Findings(catalog);
    this.mainPaths = new MainPaths(catalog);
    this.obstacles = new GoalObstacles(catalog, goals);
  }

  private static long wasteNanos(Catalog catalog, Budget budget) {
    long millis = budget.remainingMillis() / Math.clamp(catalog.entryPoints().all().size(), 2, 10);
    return Math.min(NANOS_PER_RESTART / 1_000_000, millis) * 1_000_000;
  }

  /** Starts a further time slice of the search. */
  void resume(Budget slice) {
    budget = slice;
    batch = MIN_BATCH;
    wasteNanos = Math.max(wasteNanos, wasteNanos(catalog, slice));
  }

  /** Measures whole chains of branches. To be called before the first evaluation. */
  void guideBy(ChainFitness fitness) {
    chains = Optional.of(fitness);
  }

  @Override
  public int goals() {
    return goals.size();
  }

  @Override
  public List<Integer> parents(int goal) {
    return goals.parents(goal);
  }

  @Override
  public List<Evaluation<Candidate>> evaluate(List<Candidate> tests, BitSet open) {
    if (!open.equals(lastOpen)) {
      lastOpen = (BitSet) open.clone();
      BitSet edges = new BitSet();
      open.stream()
          .forEach(goal -> goals.ofUnit(goal).ifPresent(each -> each.edges().forEach(edges::set)));
      chains.ifPresent(each -> edges.or(each.aimAt(open)));
      jvm.want(edges);
    }
    List<Evaluation<Candidate>> all = new ArrayList<>();
    while (all.size() < tests.size()) {
      boolean late = budget.exhausted() && !all.isEmpty();
      List<Sequence> some =
          tests.stream()
              .skip(all.size())
              .limit(batch)
              .map(each -> late || isWasteful(each.sequence()) ? Sequence.EMPTY : each.sequence())
              .toList();
      batch = Math.min(2 * batch, MAX_BATCH);
      List<Evaluation<Candidate>> done = run(some);
      done.forEach(this::learn);
      all.addAll(done);
    }
    return all;
  }

  private void learn(Evaluation<Candidate> run) {
    if (!showsNothing(run.test())) {
      findings.offer(run.test());
      mainPaths.offer(run);
    }
    Messages.Result result = run.test().result();
    if (result != null && run.test().sequence().size() > 0) {
      learner.accept(run.test().sequence(), result);
      obstacles.note(run.test().sequence(), result, run.covered());
    }
  }

  /** Whether the test itself causes its exception, so that it is no finding and covers nothing. */
  private boolean showsNothing(Candidate test) {
    return findings.showsNothing(test, goals.exceptions());
  }

  private boolean isWasteful(Sequence test) {
    long allowed = wasteNanos + workNanos / 20;
    return !wastedNanos.isEmpty()
        && test.steps().stream()
            .anyMatch(step -> wastedNanos.getOrDefault(step.operation(), 0L) > allowed);
  }

  /** Runs a sequence, without learning from it. */
  public Evaluation<Candidate> run(Sequence test) {
    return run(List.of(test)).getFirst();
  }

  /**
   * The tests after one that ends the JVM count as empty, so that a batch has one long wait at
   * most.
   */
  List<Evaluation<Candidate>> run(List<Sequence> tests) {
    Iterator<Messages.Result> results =
        jvm.runSome(
                tests.stream()
                    .filter(each -> each.size() > 0)
                    .map(each -> new Messages.Run(each.calls(), fuel, -1))
                    .toList())
            .iterator();
    List<Evaluation<Candidate>> all = new ArrayList<>();
    for (Sequence test : tests) {
      runs++;
      all.add(test.size() > 0 && results.hasNext() ? judge(test, results.next()) : nothing());
    }
    return all;
  }

  /** The same, without the tests whose calls have often ended the JVM or made it wait. */
  List<Evaluation<Candidate>> runUnlessWasteful(List<Sequence> tests) {
    return run(tests.stream().filter(it -> !isWasteful(it)).toList());
  }

  private Evaluation<Candidate> nothing() {
    spend(NANOS_PER_RUN);
    return new Evaluation<>(new Candidate(Sequence.EMPTY, null), new BitSet(), Map.of(), 0);
  }

  private Evaluation<Candidate> judge(Sequence test, Messages.Result result) {
    if (result.end() == End.CRASHED) {
      return crash(test);
    }
    spend(NANOS_PER_RUN + NANOS_PER_TICK * result.ticks());
    Sequence done =
        test.prefix(
            result.end() == End.INVALID && result.ticks() > 0
                ? result.completed()
                : result.completed() + 1);

    if (result.end() == End.STOPPED) {
      stopped(done, result);
    } else {
      exhaustedInRow = 0;
    }
    // Tests expect exceptions only from calls.
    boolean unusable =
        result.end() == End.STOPPED
            || (result.end() == End.THREW && done.steps().getLast().operation().hasElements())
            || (result.end() == End.INVALID
                && test.steps().stream()
                    .skip(result.completed())
                    .limit(1)
                    .anyMatch(each -> !each.parts().isEmpty()));
    Candidate candidate = new Candidate(done, result);
    return unusable
        ? new Evaluation<>(candidate, new BitSet(), Map.of(), FAULT_COST)
        : measured(candidate, result);
  }

  private Evaluation<Candidate> measured(Candidate candidate, Messages.Result result) {
    boolean overflow =
        candidate
            .thrown()
            .filter(each -> each.type().equals(StackOverflowError.class.getName()))
            .isPresent();
    BitSet covered = overflow ? new BitSet() : goals.coveredBy(result);
    candidate
        .sequence()
        .prefix(result.completed())
        .steps()
        .forEach(step -> goals.ofCall(step.operation()).ifPresent(covered::set));
    if (showsNothing(candidate) || refused.test(candidate.sequence())) {
      covered.clear(); // its distances still lead to a test that is wired well
    }
    Map<Integer, Double> distances = new HashMap<>();
    for (Messages.Comparison each : result.comparisons()) {
      goals.onEdge(each.edge()).forEach(goal -> distances.merge(goal, each.distance(), Math::min));
    }
    Map<Integer, Double> fitness =
        chains.map(each -> each.of(candidate.sequence(), distances)).orElse(distances);
    // Only branches have chains.
    distances.keySet().stream()
        .filter(goals::isEscape)
        .forEach(goal -> fitness.putIfAbsent(goal, distances.get(goal)));
    fitness.putAll(goals.labelDistances(result, lastOpen));
    // An edge that is taken is not yet covered if an exception comes before the next probe.
    fitness.replaceAll((_, value) -> value + Double.MIN_NORMAL);
    int ending = findings.isFault(candidate) ? FAULT_COST : result.end() == End.THREW ? 8 : 0;
    return new Evaluation<>(candidate, covered, fitness, readingCost(candidate) + ending);
  }

  private int readingCost(Candidate test) {
    int cost =
        test.sequence().weight() + UNANSWERED_COST * (int) test.unansweredMethods(catalog.usage());
    for (Step each : test.sequence().steps()) {
      cost +=
          catalog.fakesData(each.operation())
              ? MOCKED_DATA_COST
              : catalog.leavesObjectEmpty(each.operation())
                  ? EMPTY_OBJECT_COST
                  : catalog.isDetour(each.operation()) ? DETOUR_COST : 0;
    }
    return cost;
  }

  /** A JVM that has died says nothing, so the step that kills it is found by running ever more. */
  private Evaluation<Candidate> crash(Sequence test) {
    for (int length = 1; length <= test.size(); length++) {
      Sequence prefix = test.prefix(length);
      Messages.Result result = jvm.run(new Messages.Run(prefix.calls(), fuel, -1));
      if (result.end() == End.CRASHED) {
        waste(prefix, 2 * NANOS_PER_RESTART);

        return new Evaluation<>(new Candidate(prefix, result), new BitSet(), Map.of(), FAULT_COST);
      }
    }
    return nothing();
  }

  private void stopped(Sequence test, Messages.Result result) {
    boolean stalled =
        result.detail().equals(StopReasons.WAITS) || result.detail().equals(StopReasons.HEAP);
    waste(
        test,
        result.ticks() == 0
            ? NANOS_PER_RESTART
            : stalled
                ? NANOS_PER_STALL
                : result.detail().equals(StopReasons.ENDLESS)
                    ? NANOS_PER_TICK * result.ticks()
                    : 0);
    // A subject that needs long for everything gets more.
    if (result.detail().equals(StopReasons.ENDLESS) && ++exhaustedInRow >= 30 && fuel < MAX_FUEL) {
      fuel *= 10;
      exhaustedInRow = 0;
    }
  }

  private void waste(Sequence test, long nanos) {
    batch = nanos >= NANOS_PER_STALL ? MIN_BATCH : batch;
    wastedNanos.merge(test.steps().getLast().operation(), nanos, Long::sum);
    spend(nanos);
  }

  private void spend(long nanos) {
    workNanos += nanos;
    budget.spend(nanos);
  }

  /** Lets some inputs cover nothing, so that the search finds others. */
  public void refuse(Predicate<Sequence> inputs) {
    refused = inputs;
  }

  /** Charges further runs to another budget. */
  public void chargeTo(Budget other) {
    budget = other;
  }

  public long runs() {
    return runs;
  }

  public long fuel() {
    return fuel;
  }

  public Catalog catalog() {
    return catalog;
  }

  public MainPaths mainPaths() {
    return mainPaths;
  }

  public Findings findings() {
    return findings;
  }

  public GoalObstacles obstacles() {
    return obstacles;
  }
}
