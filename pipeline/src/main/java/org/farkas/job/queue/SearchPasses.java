package org.farkas.job.queue;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.criteria.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Queues the searches of one file. Each function gets a sweep, and then passes of growing length.
 * Of all files, the pass goes first that promises most targets for its time.
 */
@NullMarked
public final class SearchPasses {
  private static final long LEAST_SWEEP_MILLIS = 40;
  private static final long SWEEP_MILLIS = 200;
  private static final long SWEEP_MILLIS_PER_TARGET = 15;

  private static final long FIRST_MILLIS = 800;
  private static final long FIRST_MILLIS_PER_TARGET = 10;
  private static final long LONGEST_FIRST_MILLIS = 10_000;

  /** A shorter pass would end before its solvers have started. */
  private static final long LEAST_MILLIS = 200;

  /** After a pass of this length, a further one needs progress, or a large budget. */
  private static final long PATIENCE_MILLIS = 2_400;

  /** The longest pass while files wait for their compilations and sweeps. */
  private static final long LENT_MILLIS = 2_000;

  private static final int GROWTH = 3;

  /** The weight of a target that only lacks a test of its own function. */
  private static final double COVERED_WEIGHT = 0.02;

  /** The weight of a blocked target. The passes of other units go first. */
  private static final double BLOCKED_WEIGHT = 0.2;

  /** A function or class that can be searched again and again, each time for what is left. */
  public interface Unit {
    /** The targets that a further search could decide; none if it has nothing left to try. */
    List<Target> wanted();

    /** Whether a test of another function covers the target. */
    boolean isCoveredByOthers(Target target);

    /** Whether the target lacks an object that another search may find, or has another obstacle. */
    default boolean isBlocked(Target target) {
      return false;
    }

    /** Whether it deserves a further pass although the last one has decided nothing. */
    default boolean isPatient() {
      return false;
    }

    /** The time that its sweep gets even if the run is short of time. */
    default long leastSweepMillis() {
      return LEAST_SWEEP_MILLIS;
    }

    /** Its passes grow up to this length. */
    default long longestPassMillis() {
      return Long.MAX_VALUE;
    }

    /** Whether some wanted target has had no search yet. */
    boolean untried();

    /** The number of its passes so far, also in earlier runs. */
    int passes();

    /** The budget that the user gave this function; it then gets one pass of that length. */
    OptionalLong fixedMillis();

    /** Runs the cheap search, which ends early when it stalls. */
    void sweep(Budget budget);

    /** Runs one pass on so many threads. */
    void search(Budget budget, int workers);

    /** Says that it gets no further pass for lack of progress, although time is left. */
    default void stalled() {}
  }

  private final QueuedFile file;
  private final TimeAccount account;
  private final IdentityHashMap<Unit, Passes> passes = new IdentityHashMap<>();

  /** By target, the number of passes that have looked for it. */
  private final Map<Target, Integer> tries = new ConcurrentHashMap<>();

  /** The functions whose sweep ran out of time before it stalled. It goes on before a pass. */
  private final Set<Unit> cutShort = ConcurrentHashMap.newKeySet();

  public SearchPasses(QueuedFile file) {
    this.file = file;
    this.account = file.account;
  }

  /**
   * Searches until nothing makes progress or the time is used.
   *
   * @param helpers called directly only for what the first passes of the entry points leave
   */
  public void run(List<? extends Unit> entryPoints, List<? extends Unit> helpers) {
    run(entryPoints, helpers, () -> {});
  }

  /** The same with work that follows the first sweeps. */
  public void run(
      List<? extends Unit> entryPoints, List<? extends Unit> helpers, Runnable afterSweeps) {
    sweep(entryPoints, false);
    afterSweeps.run();
    file.swept();
    if (helpers.stream().anyMatch(Unit::untried)) {
      search(entryPoints, true);
      sweep(helpers, true);
    }
    search(Stream.concat(entryPoints.stream(), helpers.stream()).toList(), false);
  }

  /**
   * Gives each unit a single search, which cannot be split into passes. It gets the unit's fixed
   * budget, or else an equal part of the time that is left.
   */
  public <U extends Unit> void once(List<U> units, BiConsumer<U, Budget> search) {
    if (units.isEmpty()) {
      return;
    }
    AtomicLong left = new AtomicLong(file.queue.searchShare(file));
    AtomicInteger waiting = new AtomicInteger(units.size());
    file.swept();
    file.forEach(
        Rank.SEARCH,
        units,
        unit -> {
          long part = Math.min(left.get() / waiting.getAndDecrement(), account.searchMillis(true));
          long fair = Math.max(LEAST_MILLIS, part);
          long wished = unit.fixedMillis().orElse(fair);
          long millis = file.queue.isLimited() ? Math.min(wished, fair) : wished;
          left.addAndGet(-timed(millis, budget -> search.accept(unit, budget)));
        });
  }

  /**
   * An entry point gets its sweep even if the time is over, unless its file may wait for the next
   * run. That searches its helpers too.
   */
  private void sweep(List<? extends Unit> units, boolean optional) {
    Map<Unit, Integer> sizes = new LinkedHashMap<>();
    units.stream().filter(Unit::untried).forEach(each -> sizes.put(each, each.wanted().size()));
    AtomicLong targets = new AtomicLong(sizes.values().stream().mapToLong(each -> each).sum());
    AtomicLong left = new AtomicLong(file.sweepMillis());
    file.forEach(
        Rank.SWEEP,
        // Small functions go first: they leave time and inputs to the large ones.
        sizes.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList(),
        each -> {
          long waiting = Math.max(1, targets.getAndAdd(-each.getValue()));
          Unit unit = each.getKey();
          if (unit.untried() && !((optional || file.mayWait()) && file.isLate())) {
            int wanted = unit.wanted().size();
            long fair = Math.min(left.get(), 2 * left.get() * wanted / waiting);
            long most =
                Math.min(
                    SWEEP_MILLIS + SWEEP_MILLIS_PER_TARGET * wanted,
                    unit.fixedMillis().orElse(Long.MAX_VALUE) / 4);
            most = Math.min(most, file.spareMillis() / 2);
            long used =
                timed(
                    Math.min(
                        Math.max(Math.min(fair, most), unit.leastSweepMillis()),
                        LONGEST_FIRST_MILLIS),
                    budget -> sweep(unit, budget));
            left.addAndGet(-used);
          }
        });
  }

  private void sweep(Unit unit, Budget budget) {
    int before = unit.wanted().size();
    unit.sweep(budget);
    if (budget.over() && unit.wanted().size() < before && unit.fixedMillis().isEmpty()) {
      cutShort.add(unit);
    }
  }

  private void search(List<? extends Unit> units, boolean onlyFirst) {
    List<? extends Unit> open = units.stream().filter(each -> !each.wanted().isEmpty()).toList();
    long even = file.sweepMillis() / Math.max(1, open.size());
    List<Passes> steps =
        open.stream()
            .map(each -> passes.computeIfAbsent(each, _ -> new Passes(each, even)))
            .toList();
    steps.forEach(each -> each.onlyFirst = onlyFirst);
    file.runAll(Rank.SEARCH, steps);
  }

  private long timed(long millis, Consumer<Budget> search) {
    long used = file.timed(millis, search);
    file.spent(used);
    return used;
  }

  /** The passes of one function in this run. */
  private final class Passes implements Step {
    private final Unit unit;

    /** Its part of a total budget, if all functions got the same. */
    private final long evenMillis;

    private boolean onlyFirst;
    private long lastMillis;
    private long overrunMillis;
    private int gained;

    Passes(Unit unit, long evenMillis) {
      this.unit = unit;
      this.evenMillis = evenMillis;
    }

    /** A step that will only end goes first, because the helpers of its file wait for that. */
    @Override
    public double priority() {
      List<Target> wanted = unit.wanted();
      if (!isDue(wanted)) {
        return Double.MAX_VALUE;
      }
      double expected =
          wanted.stream().mapToDouble(this::weight).sum() + Math.min(gained, wanted.size());
      expected *= cutShort.contains(unit) ? GROWTH : 1;
      // First passes for which helpers wait go before all later ones.
      return (onlyFirst ? 1 : 0) + expected / (double) (wishedMillis(wanted) + overrunMillis);
    }

    private double weight(Target target) {
      int attempt = 1 + tries.getOrDefault(target, 0);
      double worth =
          unit.isCoveredByOthers(target)
              ? COVERED_WEIGHT
              : unit.isBlocked(target) ? BLOCKED_WEIGHT : 1;
      return worth / attempt / attempt;
    }

    private boolean isDue(List<Target> wanted) {
      if (wanted.isEmpty() || file.whole().cancelled()) {
        return false;
      }
      return lastMillis == 0
          || (!onlyFirst
              && unit.fixedMillis().isEmpty()
              && (gained > 0
                  || lastMillis < PATIENCE_MILLIS
                  || unit.isPatient()
                  || file.queue.isPatient(lastMillis)));
    }

    private long wishedMillis(List<Target> wanted) {
      if (unit.fixedMillis().isPresent()) {
        return Math.min(unit.fixedMillis().getAsLong(), Math.max(LEAST_MILLIS, evenMillis));
      }
      if (lastMillis > 0) {
        return Math.min(GROWTH * lastMillis, unit.longestPassMillis());
      }
      long base = Math.clamp(evenMillis / 2, LEAST_MILLIS, FIRST_MILLIS);
      long first = Math.clamp(FIRST_MILLIS_PER_TARGET * wanted.size(), base, LONGEST_FIRST_MILLIS);
      return unit.passes() > 0 ? GROWTH * first : first;
    }

    @Override
    public boolean run() {
      List<Target> wanted = unit.wanted();
      if (!isDue(wanted)) {
        if (!onlyFirst
            && !wanted.isEmpty()
            && unit.fixedMillis().isEmpty()
            && !file.whole().cancelled()
            && account.searchMillis(false) > lastMillis) {
          unit.stalled();
        }
        return false;
      }
      long millis = wishedMillis(wanted);
      if (lastMillis > 0 || file.queue.isLimited()) {
        // The helpers keep half of the time.
        long left =
            account.searchMillis(
                    lastMillis == 0 && !wanted.stream().allMatch(unit::isCoveredByOthers))
                - (onlyFirst ? account.elapsedMillis() : 0);
        if (left < LEAST_MILLIS || (left <= lastMillis && gained == 0)) {
          return false;
        }
        millis = Math.min(millis, left);
      }
      if (file.queue.processors.isLent() && unit.fixedMillis().isEmpty()) {
        millis = Math.min(millis, LENT_MILLIS);
      }
      if (cutShort.remove(unit)) {
        timed(millis, budget -> sweep(unit, budget));
        return true;
      }
      // Counted now, so that another processor turns to other targets.
      wanted.forEach(each -> tries.merge(each, 1, Integer::sum));
      int workers = file.queue.deterministic ? 1 : 1 + file.queue.processors.idle();
      overrunMillis = Math.max(0, timed(millis, budget -> unit.search(budget, workers)) - millis);
      lastMillis = Math.max(1, millis);
      gained = Math.max(0, wanted.size() - unit.wanted().size());
      return true;
    }
  }
}
