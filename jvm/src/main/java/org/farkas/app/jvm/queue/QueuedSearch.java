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
import org.jspecify.annotations.NullMarked;

/**
 * The search of a class as a unit of the project's queue. Between its time slices it leaves its JVM
 * to other classes. Another strategy than the default gets one pass, so that its results are its
 * own.
 */
@NullMarked
public final class QueuedSearch implements SearchPasses.Unit {
  /** The estimate for observing, compiling and trying a suite in warm JVMs. */
  private static final long SUITE_MILLIS = 500;

  private static final long SUITE_MILLIS_PER_TEST = 25;

  /** The estimate for each later run of a suite with all others, in real time. */
  private static final long RERUN_MILLIS = 30, RERUN_MILLIS_PER_TEST = 3;

  /** The steps of {@link SuiteTimes} get this part of the class's share of a total budget. */
  private static final double POLISHING_SHARE = 0.2;

  /** But they get between so much for each test, and for a few more. */
  private static final long LEAST_MILLIS_PER_TEST = 25, MOST_MILLIS_PER_TEST = 400;

  private static final int MORE_TESTS = 8;
  private static final long SWEEP_MILLIS = 250, SWEEP_MILLIS_PER_TARGET = 25;
  private static final long LEAST_SLICE_MILLIS = 100;

  private final OpenSearch open;
  private final QueuedFile file;
  private final Plan plan;
  private final Consumer<Boolean> running;
  private Optional<Map<Integer, Evaluation<Candidate>>> result = Optional.empty();
  private volatile List<Target> wanted = List.of();
  private volatile Set<Target> waiting = Set.of();
  // One slice runs at a time, and the queue orders it before any later read.
  private long usedMillis;
  private int slices;

  /**
   * What a class is to get.
   *
   * @param goals by target, the number of its goal
   * @param budgetMillis its search time if there is no total budget
   * @param fixed whether the user has given that time
   * @param keepsJvm whether no other class could use its JVM
   * @param reruns how often its suite runs again after all classes are delivered
   */
  public record Plan(
      String className,
      ColdStarts starts,
      SequencedMap<Target, Integer> goals,
      long budgetMillis,
      boolean fixed,
      boolean keepsJvm,
      int reruns) {}

  /** Starts the search. {@code running} is told when a slice begins and ends. */
  public QueuedSearch(OpenSearch open, QueuedFile file, Plan plan, Consumer<Boolean> running) {
    this.open = open;
    this.file = file;
    this.plan = plan;
    this.running = running;
    if (open.strategy().isDefault()) {
      open.search().start(open.strategy(), open.seeds());
    }
    update();
  }

  public OpenSearch open() {
    return open;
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
  public boolean waitsForOthers(Target target) {
    return waiting.contains(target);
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

  @Override
  public boolean untried() {
    return slices == 0 && open.strategy().isDefault() && !wanted.isEmpty();
  }

  @Override
  public int passes() {
    return Math.max(0, slices - 1);
  }

  @Override
  public OptionalLong fixedMillis() {
    return plan.fixed() || !open.strategy().isDefault()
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
    running.accept(true);
    long startMillis = budget.nowMillis();
    try (var _ = Activity.SEARCH.start()) {
      open.jvm().reopen();
      if (open.strategy().isDefault()) {
        open.search().resume(budget, seeksTypes);
      } else {
        result = Optional.of(open.run(budget));
      }
    }
    usedMillis += budget.nowMillis() - startMillis;
    slices++;
    update();
    if (!last && !wanted.isEmpty() && !plan.keepsJvm()) {
      open.jvm().close();
    }
    running.accept(false);
  }

  private void update() {
    ClassSearch search = open.search();
    BitSet left = search.openTargets();
    boolean done = open.strategy().isDefault() ? search.isDone() : result.isPresent();
    wanted = plan.goals().keySet().stream().filter(it -> !done && left.get(goal(it))).toList();
    waiting =
        wanted.stream()
            .filter(it -> slices > 0 && search.waitsForType(goal(it)))
            .collect(Collectors.toSet());
    report(plan.starts().reserveOf(plan.className()));
    file.reserveAfterwards(
        plan.starts().finalTrialOf(plan.className()) / 4
            + plan.reruns() * (RERUN_MILLIS + RERUN_MILLIS_PER_TEST * search.tests()));
  }

  private void report(long startMillis) {
    int targets = plan.goals().size();
    file.report(
        new FileLoad(
            targets,
            Math.max(0, targets - open.search().openTargets().cardinality()),
            0,
            startMillis
                + SUITE_MILLIS
                + SUITE_MILLIS_PER_TEST * open.search().tests()
                + polishingMillis() / 2));
  }

  /**
   * Searches, and then delivers: at once if nothing is left to search for, else after all passes.
   *
   * @throws Deadline.Passed if the class is left to a later run, because no time is left for its
   *     suite
   */
  public <T> T runAndDeliver(Supplier<T> delivery) {
    new SearchPasses(file).run(List.of(this), List.of());
    return wanted.isEmpty()
        ? file.deliverNow(this::beforeDelivery, delivery)
        : file.deliver(this::beforeDelivery, delivery);
  }

  private void beforeDelivery() {
    if (file.mayWait() && file.isOverdue()) {
      file.report(new FileLoad(plan.goals().size(), 0, 0, 0));
      throw new Deadline.Passed();
    }
    long saved = wanted.isEmpty() || fixedMillis().isPresent() ? 0 : file.savedMillis();
    if (saved >= LEAST_SLICE_MILLIS) {
      slice(file.budget(saved), /* seeksTypes= */ true, /* last= */ true);
    }
    report(plan.starts().startDelivery());
  }

  private int goal(Target target) {
    return Objects.requireNonNull(plan.goals().get(target));
  }

  private long polishingMillis() {
    long tests = MORE_TESTS + (long) open.search().tests();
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
    return file.shareMillis().isPresent()
        ? SuiteTimes.within(
            (long) (Math.max(0.2, ratio * ratio) * (double) polishingMillis()), plan.goals().size())
        : SuiteTimes.of(plan.budgetMillis(), usedMillis, deliveryMillis);
  }

  /** Ends the search, and returns its tests by goal. */
  public Map<Integer, Evaluation<Candidate>> finish(Budget budget) {
    open.jvm().reopen();
    try (var _ = Activity.SEARCH.start()) {
      return open.strategy().isDefault()
          ? open.search().finish(budget)
          : result.orElseGet(() -> open.run(budget));
    }
  }
}
