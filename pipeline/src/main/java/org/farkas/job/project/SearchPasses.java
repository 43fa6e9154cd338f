package org.farkas.job.project;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/**
 * Spends a module's time where it pays. Every function gets a short first pass. Those that leave
 * targets open get a longer second one, and each further pass needs progress in the one before.
 */
@NullMarked
public final class SearchPasses {
  private static final long FIRST_MILLIS = 800;
  private static final long LONGEST_FIRST_MILLIS = 10_000;

  /** An entry point that reaches so many targets is worth the fuzzer, whose start takes seconds. */
  private static final int MANY_TARGETS = 400;

  private static final long MILLIS_PER_TARGET = 10;
  private static final long SLOW_MILLIS_PER_TARGET = 30;
  private static final long LEAST_MILLIS = 50;
  private static final int GROWTH = 3;

  /** A function that can be searched again and again, each time for what is left. */
  public interface Unit {
    /** The targets that a further pass could decide; 0 if it has nothing left to try. */
    int wanted();

    /** Whether it reaches so many targets that only seconds of fuzzing will cover them. */
    default boolean isSlowToCover() {
      return false;
    }

    /** Whether some wanted target has had no pass yet. */
    boolean untried();

    int passes();

    /** Whether the last pass decided a target. */
    boolean progressed();

    /** The budget that the user gave this function; it then gets one pass of that length. */
    OptionalLong fixedMillis();

    /** Runs one pass and stores its result. */
    void search(Budget budget);
  }

  private final SearchTime time;
  private final boolean limited;
  private final long wholeMillis;
  private final AtomicLong left;

  /**
   * Starts with a module's share of the time.
   *
   * @param limited whether the user gave a total budget, which then also limits fixed budgets
   */
  public SearchPasses(SearchTime time, long coreMillis, boolean limited) {
    this.time = time;
    this.limited = limited;
    this.wholeMillis = coreMillis;
    this.left = new AtomicLong(coreMillis);
  }

  /**
   * Searches until nothing makes progress or the time is used.
   *
   * @param stages the first pass of each stage ends before that of the next begins
   * @return the core time that is left; negative if the passes took longer
   */
  public long run(List<List<? extends Unit>> stages) {
    List<? extends Unit> units = stages.stream().flatMap(List::stream).toList();
    AtomicLong waiting = new AtomicLong(units.stream().filter(Unit::untried).count());
    for (List<? extends Unit> stage : stages) {
      time.forEach(
          // The slow ones share the time that the others leave.
          stage.stream()
              .filter(Unit::untried)
              .sorted(Comparator.comparing(Unit::isSlowToCover))
              .toList(),
          unit -> first(unit, waiting.getAndDecrement()));
    }
    AtomicBoolean searched = new AtomicBoolean(true);
    while (searched.getAndSet(false)) {
      List<? extends Unit> next =
          units.stream()
              .filter(this::deservesMore)
              .sorted(Comparator.comparingInt(unit -> -unit.wanted()))
              .toList();
      time.forEach(next, unit -> searched.compareAndSet(false, further(unit)));
    }
    return left.get();
  }

  private void first(Unit unit, long waiting) {
    long fair = Math.max(LEAST_MILLIS, left.get() / Math.max(1, waiting));
    if (unit.wanted() >= MANY_TARGETS && left.get() > wholeMillis / 2) {
      fair = Math.max(fair, left.get() / 4); // what it covers, the others need not
    }
    long wished = unit.fixedMillis().orElseGet(() -> firstMillis(unit));
    if (unit.untried() && !time.over()) {
      search(unit, limited ? Math.min(wished, fair) : wished);
    }
  }

  private static long firstMillis(Unit unit) {
    int wanted = unit.wanted();
    if (unit.isSlowToCover()) {
      return Math.min(SLOW_MILLIS_PER_TARGET * wanted, LONGEST_FIRST_MILLIS);
    }
    return wanted < MANY_TARGETS
        ? FIRST_MILLIS
        : Math.min(MILLIS_PER_TARGET * wanted, LONGEST_FIRST_MILLIS);
  }

  private boolean deservesMore(Unit unit) {
    return unit.fixedMillis().isEmpty()
        && unit.wanted() > 0
        && (unit.passes() == 1 || unit.progressed() || time.patient());
  }

  /** A pass that would not be longer than the one before is not worth its start. */
  private boolean further(Unit unit) {
    long before = firstMillis(unit) * (long) Math.pow(GROWTH, Math.min(unit.passes() - 1, 10));
    long millis = Math.min(GROWTH * before, Math.min(left.get(), time.longestMillis()));
    boolean worth = millis > before && unit.wanted() > 0 && !time.over();
    if (worth) {
      search(unit, millis);
    }
    return worth;
  }

  private void search(Unit unit, long millis) {
    left.addAndGet(-millis);
    Budget budget = time.search(millis);
    long startMillis = budget.nowMillis();
    unit.search(budget);
    left.addAndGet(millis - (budget.nowMillis() - startMillis));
  }
}
