package org.farkas.app.jvm.queue;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.base.Activity;
import org.farkas.base.Budget;
import org.farkas.base.Deadline;
import org.farkas.criteria.Target;
import org.farkas.evolve.Evaluation;
import org.farkas.job.queue.FileLoad;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.SearchPasses;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * The search of a class as a unit of the project's queue. Between its time slices it leaves its JVM
 * to other classes. Another strategy than the default gets one pass, so that its results are its
 * own.
 */
@NullMarked
public final class QueuedSearch implements SearchPasses.Unit {
  /** The estimate for observing, compiling and trying a suite in warm JVMs. */
  private static final long SUITE_MILLIS = 150,
      MILLIS_PER_TEST = 10,
      MILLIS_PER_STEP = 3,
      MILLIS_PER_MOCKED_TYPE = 80;

  /** Each later run of a suite with all others takes this part of that, in real time. */
  private static final double RERUN_SHARE = 0.09;

  /** Loading classes can take a whole slice. Before this many runs, a search gets further ones. */
  private static final int LEAST_RUNS = 100, MORE_SLICES = 3;

  /** The steps of {@link SuiteTimes} get this part of the class's share of a total budget. */
  private static final double POLISHING_SHARE = 0.2;

  /** But they get between so much for each test, and for a few more. */
  private static final long LEAST_MILLIS_PER_TEST = 25, MOST_MILLIS_PER_TEST = 400;

  private static final int MORE_TESTS = 8;
  private static final long SWEEP_MILLIS = 250, SWEEP_MILLIS_PER_TARGET = 25;
  private static final long LEAST_SLICE_MILLIS = 100, LONG_PASS_MILLIS = 4_000;

  private final OpenSearch open;
  private final QueuedFile file;
  private final Plan plan;
  private final Consumer<Optional<Budget>> running;
  private Optional<Map<Integer, Evaluation<Candidate>>> result = Optional.empty();
  private volatile List<Target> wanted = List.of();
  private volatile Set<Target> blocked = Set.of();
  // One slice runs at a time, and the queue orders it before any later read.
  private long usedMillis;
  private int slices;
  private long wallNanos;

  /**
   * What a class is to get.
   *
   * @param goals by target, the number of its goal
   * @param budgetMillis its search time if there is no total budget
   * @param fixed whether the user has given that time
   * @param uninterrupted whether it gets all of that time in one slice, without a sweep
   * @param keepsJvm whether no other class could use its JVM
   * @param reruns how often its suite runs again after all classes are delivered
   */
  public record Plan(
      String className,
      ColdStarts starts,
      SequencedMap<Target, Integer> goals,
      long budgetMillis,
      boolean fixed,
      boolean uninterrupted,
      boolean keepsJvm,
      int reruns) {}

  /**
   * Starts the search. {@code running} gets the budget of a slice when it begins, and none when it
   * ends.
   */
  public QueuedSearch(
      OpenSearch open, QueuedFile file, Plan plan, Consumer<Optional<Budget>> running) {
    this.open = open;
    this.file = file;
    this.plan = plan;
    this.running = running;
    if (isSliced()) {
      open.search().start(open.strategy(), open.seeds());
    }
    update();
  }

  private boolean isSliced() {
    return open.strategy().isDefault() && !plan.uninterrupted();
  }

  public OpenSearch open() {
    return open;
  }

  /** The real time of its slices. */
  public long wallNanos() {
    return wallNanos;
  }

  @Override
  public List<Target> wanted() {
    return wanted;
  }

  @Override
  public boolean isCoveredByOthers(Target target) {
    return false;
  }

  @Override
  public boolean isBlocked(Target target) {
    return blocked.contains(target);
  }

  /** Evolution often needs long for its next target, and gives up by itself. */
  @Override
  public boolean isPatient() {
    return file.shareMillis().isPresent() || 2 * usedMillis < plan.budgetMillis();
  }

  /** A class costs so much to open and deliver that a shorter search would waste that time. */
  @Override
  public long leastSweepMillis() {
    long useful = SWEEP_MILLIS + SWEEP_MILLIS_PER_TARGET * wanted.size();
    return Math.max(
        SearchPasses.Unit.super.leastSweepMillis(),
        plan.fixed() ? 0 : Math.min(useful, file.shareMillis().orElse(0) / 2));
  }

  /** It loses nothing by a break, so a deadline's time can follow the yield in short steps. */
  @Override
  public long longestPassMillis() {
    return file.shareMillis().isEmpty()
        ? Long.MAX_VALUE
        : Math.max(LONG_PASS_MILLIS, usedMillis / 4);
  }

  @Override
  public boolean untried() {
    return slices == 0 && isSliced() && !wanted.isEmpty();
  }

  @Override
  public int passes() {
    return Math.max(0, slices - 1);
  }

  @Override
  public OptionalLong fixedMillis() {
    return plan.fixed() || !isSliced()
        ? OptionalLong.of(Math.max(1, plan.budgetMillis() - usedMillis))
        : OptionalLong.empty();
  }

  @Override
  public void sweep(Budget budget) {
    slice(budget, /* seeksTypes= */ slices > 0, /* last= */ false);
  }

  @Override
  public void search(Budget budget, int workers) {
    slice(budget, /* seeksTypes= */ true, /* last= */ false);
  }

  private void slice(Budget budget, boolean seeksTypes, boolean last) {
    running.accept(Optional.of(budget));
    long startNanos = System.nanoTime();
    long startMillis = budget.nowMillis();
    try (var _ = Activity.SEARCH.start()) {
      open.jvm().reopen();
      if (isSliced()) {
        open.search().resume(budget, seeksTypes);
      } else {
        result = Optional.of(open.run(budget));
      }
    }
    usedMillis += budget.nowMillis() - startMillis;
    wallNanos += System.nanoTime() - startNanos;
    slices++;
    update();
    if (!last && !wanted.isEmpty() && !plan.keepsJvm()) {
      open.jvm().close();
    }
    running.accept(Optional.empty());
  }

  private void update() {
    ClassSearch search = open.search();
    BitSet left = search.openTargets();
    boolean done = isSliced() ? search.isDone() : result.isPresent();
    wanted = plan.goals().keySet().stream().filter(it -> !done && left.get(goal(it))).toList();
    blocked =
        wanted.stream()
            .filter(it -> slices > 0 && search.isBlocked(goal(it)))
            .collect(Collectors.toSet());
    report(plan.starts().reserveOf(plan.className()));
    file.reserveAfterwards(
        plan.starts().finalTrialOf(plan.className()) / 4
            + (long) (RERUN_SHARE * plan.reruns() * (double) suiteMillis()));
  }

  private long suiteMillis() {
    List<Sequence> tests = open.search().tests();
    List<Step> steps = tests.stream().flatMap(it -> it.steps().stream()).toList();
    long mocked = steps.stream().map(Step::operation).filter(Operation::isMock).distinct().count();
    return SUITE_MILLIS
        + MILLIS_PER_TEST * tests.size()
        + MILLIS_PER_STEP * steps.size()
        + MILLIS_PER_MOCKED_TYPE * mocked;
  }

  private long deliveryMillis() {
    return suiteMillis() + polishingMillis() / 2;
  }

  /** The passes leave a margin for slow deliveries. The last searches get what is left of it. */
  private void report(long startMillis) {
    int targets = plan.goals().size();
    long millis = deliveryMillis();
    file.report(
        new FileLoad(
            targets,
            Math.max(0, targets - open.search().openTargets().cardinality()),
            plan.keepsJvm() || fixedMillis().isPresent() ? 0 : millis,
            startMillis + millis));
  }

  /**
   * Searches, and then delivers: at once if nothing is left to search for, else after all passes.
   */
  public <T> T runAndDeliver(Supplier<T> delivery) {
    new SearchPasses(file).run(List.of(this), List.of());
    Supplier<T> measured =
        () -> {
          long dueMillis = file.whole().nowMillis() + deliveryMillis();
          T delivered = delivery.get();
          file.excuse(plan.starts().explain(file.whole().nowMillis() - dueMillis));
          return delivered;
        };
    return wanted.isEmpty()
        ? file.deliverNow(this::beforeDelivery, measured)
        : file.deliver(this::beforeDelivery, measured);
  }

  private void beforeDelivery() {
    Deadline.check();
    long saved =
        wanted.isEmpty() || fixedMillis().isPresent() ? 0 : file.savedMillis() - suiteMillis();
    if (saved >= LEAST_SLICE_MILLIS) {
      slice(file.budget(saved), /* seeksTypes= */ true, /* last= */ true);
    }
    for (int i = 0; i < MORE_SLICES && needsMore(); i++) {
      slice(file.budget(LEAST_SLICE_MILLIS), /* seeksTypes= */ false, /* last= */ true);
    }
    report(0);
  }

  /** Whether it has hardly run, or lacks a type that another class has built meanwhile. */
  private boolean needsMore() {
    ClassSearch search = open.search();
    return fixedMillis().isEmpty()
        && !search.isDone()
        && !file.isLate()
        && (search.fitness().runs() < LEAST_RUNS || search.lacksPooledType());
  }

  private int goal(Target target) {
    return Objects.requireNonNull(plan.goals().get(target));
  }

  private long polishingMillis() {
    long tests = MORE_TESTS + (long) open.search().tests().size();
    return Math.clamp(
        (long) (POLISHING_SHARE * (double) file.shareMillis().orElse(0)),
        LEAST_MILLIS_PER_TEST * tests,
        MOST_MILLIS_PER_TEST * tests);
  }

  /**
   * The limits of the next steps. They shrink if the deliveries would overrun a total budget.
   *
   * @param deliveryMillis what the trials of a class usually take in new JVMs
   */
  public SuiteTimes times(long deliveryMillis) {
    double ratio = file.deliveryRatio();
    long own = (long) (Math.max(0.2, ratio * ratio) * (double) polishingMillis());
    // A class with few branches has a small share, however much time is left.
    long equalShare =
        Math.min(
            (long) (POLISHING_SHARE * (double) file.equalShareMillis()),
            MOST_MILLIS_PER_TEST * MORE_TESTS);
    return file.shareMillis().isPresent()
        ? SuiteTimes.within(Math.max(own, equalShare), plan.goals().size())
        : SuiteTimes.of(plan.budgetMillis(), usedMillis, deliveryMillis);
  }

  /** Ends the search, and returns its tests by goal. */
  public Map<Integer, Evaluation<Candidate>> finish(Budget budget) {
    open.jvm().reopen();
    try (var _ = Activity.SEARCH.start()) {
      return isSliced() ? open.search().finish(budget) : result.orElseGet(() -> open.run(budget));
    }
  }
}
