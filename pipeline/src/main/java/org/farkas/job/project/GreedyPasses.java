package org.farkas.job.project;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import org.farkas.base.Budget;
import org.farkas.criteria.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Spends a total budget on a module whose functions reach many of the same targets, as the public
 * methods of a class reach its private ones. The next pass is always the one that promises most
 * targets for its time. A target counts less with each pass that has missed it.
 */
@NullMarked
public final class GreedyPasses {
  /** A shorter pass would end before its searches have started. An easy function needs less. */
  private static final long LEAST_MILLIS = 400;

  private static final long LONGEST_BASE_MILLIS = 800;
  private static final long LONGEST_FIRST_MILLIS = 10_000;
  private static final double MOST_MILLIS_PER_TARGET = 30;

  /** The first passes plan with this part of the time. Their tests take as long to simplify. */
  private static final double FIRST_SHARE = 0.3;

  /** After a pass of this length, a further one needs progress. */
  private static final long PATIENCE_MILLIS = 2_400;

  private static final int GROWTH = 3;
  private static final int MANY_TARGETS = 20;

  /** The weight of a target that only lacks a test of its own function. */
  private static final double COVERED_WEIGHT = 0.02;

  /** A function with the names of its targets. */
  public interface Unit extends SearchPasses.Unit {
    /** The targets that {@link #wanted} counts. */
    List<Target> wantedTargets();

    /** Whether a test of another function covers the target. */
    boolean isCoveredByOthers(Target target);

    /** Whether the target is in this function, which its passes call directly. */
    boolean owns(Target target);

    /** Whether it is defined in the module's own file, and not in a header. */
    boolean isInMainFile();
  }

  /**
   * A pass that waits.
   *
   * @param before the length of the function's last pass; 0 if there was none
   * @param gained the targets that this last pass decided
   */
  private record Pass(Unit unit, long before, int gained, long millis, double priority) {}

  private final SearchTime time;
  private final Map<Target, Integer> misses = new HashMap<>();
  private final PriorityQueue<Pass> waiting =
      new PriorityQueue<>(Comparator.comparingDouble(each -> -each.priority()));
  private final long baseMillis;
  private final double millisPerTarget;
  private final long spareMillis;
  private long leftMillis;

  private GreedyPasses(
      List<? extends Unit> units, SearchTime time, long coreMillis, long spareMillis) {
    List<? extends Unit> open = units.stream().filter(each -> each.wanted() > 0).toList();
    long targets = open.stream().flatMap(each -> each.wantedTargets().stream()).distinct().count();
    double planned = FIRST_SHARE * coreMillis;
    this.time = time;
    this.leftMillis = coreMillis;
    this.spareMillis = spareMillis;
    this.baseMillis =
        Math.clamp((long) planned / Math.max(1, open.size()), LEAST_MILLIS, LONGEST_BASE_MILLIS);
    this.millisPerTarget =
        Math.min(planned / (double) Math.max(1, targets), MOST_MILLIS_PER_TARGET);
    open.forEach(each -> enqueue(each, 0, 0));
  }

  /**
   * Searches until nothing makes progress or the time is used.
   *
   * @param spareMillis more time, only for a first pass with uncovered targets, and for a pass that
   *     follows one that has decided many
   * @return the core time that is left; negative if the passes took longer
   */
  public static long run(
      List<? extends Unit> units, SearchTime time, long coreMillis, long spareMillis) {
    GreedyPasses passes = new GreedyPasses(units, time, coreMillis, spareMillis);
    time.repeatWhile(passes::runNext);
    return passes.leftMillis;
  }

  private boolean runNext() {
    Optional<Pass> next = take();
    if (next.isEmpty()) {
      return false;
    }
    Unit unit = next.get().unit();
    int wanted = unit.wantedTargets().size();
    Budget budget = time.search(next.get().millis());
    long start = budget.nowMillis();
    unit.search(budget);
    ended(next.get(), budget.nowMillis() - start, wanted - unit.wantedTargets().size());
    return true;
  }

  /** Other passes can only lower a priority, so it is enough to update the highest one. */
  private synchronized Optional<Pass> take() {
    while (!waiting.isEmpty() && leftMillis + spareMillis > 0 && !time.over()) {
      Pass old = waiting.remove();
      Optional<Pass> now = plan(old.unit(), old.before(), old.gained());
      if (now.isPresent() && now.get().priority() < old.priority()) {
        waiting.add(now.get());
      } else if (now.isPresent()) {
        // Counted now, so that another processor turns to other targets.
        old.unit().wantedTargets().forEach(each -> misses.merge(each, 1, Integer::sum));
        leftMillis -= now.get().millis();
        return now;
      }
    }
    return Optional.empty();
  }

  private synchronized void ended(Pass pass, long usedMillis, int gained) {
    leftMillis += pass.millis() - usedMillis;
    if (pass.unit().progressed() || pass.millis() < PATIENCE_MILLIS) {
      enqueue(pass.unit(), pass.millis(), gained);
    }
  }

  private void enqueue(Unit unit, long before, int gained) {
    plan(unit, before, gained).ifPresent(waiting::add);
  }

  /** Empty if the function has nothing to try, or the time allows no longer pass than its last. */
  private Optional<Pass> plan(Unit unit, long before, int gained) {
    List<Target> wanted = unit.wanted() == 0 ? List.of() : unit.wantedTargets();
    double expected = wanted.stream().mapToDouble(each -> weight(unit, each, before == 0)).sum();
    long first = Math.min(baseMillis + (long) (millisPerTarget * expected), LONGEST_FIRST_MILLIS);
    long wished = Math.max(first, GROWTH * before);
    boolean urgent =
        before == 0 ? !wanted.stream().allMatch(unit::isCoveredByOthers) : gained >= MANY_TARGETS;
    long available = leftMillis + (urgent ? spareMillis : 0);
    long millis = Math.min(wished, Math.max(LEAST_MILLIS, available / 3));
    if (wanted.isEmpty() || (millis <= before && gained == 0) || available <= 0) {
      return Optional.empty();
    }
    expected += Math.min(gained, wanted.size()) / 2.0;
    double priority = (unit.isInMainFile() ? 2 : 1) * expected / (double) wished;
    return Optional.of(new Pass(unit, before, gained, millis, priority));
  }

  private double weight(Unit unit, Target target, boolean first) {
    if (unit.isCoveredByOthers(target)) {
      return COVERED_WEIGHT;
    }
    int tries = 1 + misses.getOrDefault(target, 0);
    return first && unit.owns(target) ? 1.0 / Math.min(tries, 2) : 1.0 / tries / tries;
  }
}
