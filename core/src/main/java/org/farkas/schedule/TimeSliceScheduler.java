package org.farkas.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.SourceSpan;
import org.farkas.base.WorkClock;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the searches of one unit in time slices, on one or several threads, over one ledger. {@link
 * Turns} chooses the next search. A search that fails, or runs out of memory or stack, is
 * abandoned, and the others continue.
 *
 * @param <S> the searches of one language
 */
@NullMarked
public final class TimeSliceScheduler<S extends Schedulable> implements AutoCloseable {
  /** Why a target is open that a failed search might have decided. */
  public static final OpenReason FAILED =
      new OpenReason.Unsupported("a search failed because of a bug in Farkas");

  private final Ledger ledger;
  private final int workers;
  private final HeapWatch heap;
  private final BooleanSupplier done;
  private final Progress progress;
  private final BiConsumer<S, Boolean> beforeAbandoning;

  /** Stopped as soon as the work is done, so that all workers return. */
  private final Budget budget;

  private final List<S> searches = new ArrayList<>();
  private final Set<S> advancing = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<S> released = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Why searches ended before their work did. */
  private final List<OpenReason> losses = new ArrayList<>();

  private long preparationMillis;

  /**
   * Creates a scheduler without searches.
   *
   * @param workers number of threads, at least 1
   * @param done whether nothing is left to find; asked between time slices
   * @param progress is told of searches that fail
   * @param beforeAbandoning saves the results of a search before it is closed early; gets whether
   *     it has failed, and not run out of memory or stack
   */
  public TimeSliceScheduler(
      Ledger ledger,
      Budget budget,
      int workers,
      HeapWatch heap,
      BooleanSupplier done,
      Progress progress,
      BiConsumer<S, Boolean> beforeAbandoning) {
    this.ledger = ledger;
    this.budget = budget.branch();
    this.workers = workers;
    this.heap = heap;
    this.done = done;
    this.progress = progress;
    this.beforeAbandoning = beforeAbandoning;
  }

  /** The budget that the searches must work under. */
  public Budget budget() {
    return budget;
  }

  /** Adds a search before {@link #run}; the scheduler closes it. */
  public void add(S search) {
    searches.add(search);
  }

  /**
   * Says how long a search that is not {@linkplain Schedulable#isCheap cheap} takes to prepare for
   * this unit. It joins that much later, and not at all if less time is left.
   */
  public void expectPreparation(long millis) {
    preparationMillis = millis;
  }

  /** Whether the time that is left is enough to prepare a search that is not cheap. */
  public boolean hasTimeToPrepare() {
    return budget.remainingMillis() >= preparationMillis;
  }

  /** The searches that were added and not abandoned, in order. */
  public synchronized List<S> searches() {
    return List.copyOf(searches);
  }

  /**
   * Advances the searches until the work is done, nothing is left to try, or the budget ends.
   *
   * @param fillers cheap searches, such as random inputs, that take their slices after the others;
   *     the caller owns them
   * @return whether the search was complete, and not cut by the budget or by the loss of a search
   */
  public boolean run(List<S> fillers) {
    if (!ledger.undecided().isEmpty()) {
      searches.stream().filter(Schedulable::goesFirst).forEach(each -> advance(each, budget));
    }
    return done.getAsBoolean() || share(fillers);
  }

  /**
   * Runs a last step of every search, which must prove nothing. A search keeps its results if the
   * step fails; one that runs out of memory or stack is abandoned.
   *
   * @param name of the step, for {@link OptionalStep}
   */
  public void finish(String name, Consumer<S> step) {
    for (S search : searches()) {
      OptionalStep.run(
          name,
          progress,
          () -> {
            try {
              step.accept(search);
            } catch (OutOfMemoryError | StackOverflowError e) {
              abandon(search, e);
            }
          });
    }
  }

  /** If a search ended early, makes that the reason of open targets that have no better one. */
  public void explainLosses() {
    if (losses.isEmpty()) {
      return;
    }
    for (Target target : ledger.undecided()) {
      if (ledger.verdict(target) instanceof Verdict.Open open && open.lacksCause()) {
        ledger.markOpen(target, losses.getFirst(), SourceSpan.UNKNOWN);
      }
    }
  }

  @Override
  public void close() {
    searches.forEach(Schedulable::close);
  }

  private boolean share(List<S> fillers) {
    Turns<S> turns =
        new Turns<>(
            Stream.concat(searches.stream().filter(each -> !each.goesFirst()), fillers.stream())
                .toList(),
            each -> each.joinsAfterMillis() + (each.isCheap() ? 0 : preparationMillis),
            Schedulable::chargedInVain);
    runNextSlice(turns); // small units end in the first slice, which is fastest on one thread
    int helpers = Math.min(workers, turns.size()) - 1;
    if (helpers < 1 || done.getAsBoolean()) {
      work(turns);
    } else {
      ThreadFactory threads =
          Thread.ofPlatform().name(Thread.currentThread().getName() + "+", 1).factory();
      try (ExecutorService pool = Executors.newFixedThreadPool(helpers, threads)) {
        List<Future<?>> helping = new ArrayList<>();
        for (int i = 0; i < helpers; i++) {
          helping.add(pool.submit(() -> work(turns)));
        }
        work(turns);
        helping.forEach(TimeSliceScheduler::await);
      }
    }
    budget.goOn();
    turns.dropIfAll(Schedulable::onlyAssists);
    return turns.isEmpty() && losses.isEmpty();
  }

  /** The loop of one worker. When the work is done or this worker fails, all others stop. */
  private void work(Turns<S> turns) {
    boolean orderly = false;
    try {
      while (!done.getAsBoolean() && !budget.exhausted() && runNextSlice(turns)) {}
      orderly = true;
    } finally {
      if (!orderly || done.getAsBoolean()) {
        budget.stop();
      }
    }
  }

  /** Returns false if every search that has work left is already running, or cannot start. */
  private boolean runNextSlice(Turns<S> turns) {
    turns.dropIfAll(Schedulable::onlyAssists);
    Optional<Turns.Turn<S>> next = turns.next(each -> each.isCheap() || hasTimeToPrepare());
    if (next.isEmpty()) {
      return false;
    }
    long millis =
        turns.size() == 1 && !next.get().who().onlyAssists()
            ? budget.remainingMillis()
            : next.get().millis();
    WorkClock work = budget.workClock();
    int undecided = ledger.undecided().size();
    boolean left = advance(next.get().who(), budget.slice(millis));
    // With several workers this includes what others decided meanwhile; an estimate is enough.
    int decided = undecided - ledger.undecided().size();
    turns.taken(next.get().who(), work.spentMillis(), undecided, decided, left);
    return true;
  }

  private boolean advance(S search, Budget slice) {
    try {
      setAdvancing(search, true);
      Optional<Boolean> left =
          OptionalStep.get("a search", progress, () -> withinMemory(search, slice));
      if (left.isEmpty()) {
        abandon(search, true, FAILED);
      }
      return left.orElse(false);
    } finally {
      setAdvancing(search, false);
      if (heap.nearlyFull()) {
        releaseOne();
      }
    }
  }

  private boolean withinMemory(S search, Budget slice) {
    try {
      return DebugLog.isOn() ? advanceAndLog(search, slice) : search.advance(slice);
    } catch (OutOfMemoryError | StackOverflowError e) {
      abandon(search, e);
      return false;
    }
  }

  private boolean advanceAndLog(S search, Budget slice) {
    String name = search.getClass().getSimpleName();
    DebugLog.log("%s starts a slice of at most %d ms", name, slice.remainingMillis());
    int covered = ledger.coveredCount();
    int infeasible = ledger.infeasibleCount();
    boolean left = search.advance(slice);
    DebugLog.log(
        "%s %s: %+d covered, %+d infeasible, %d open",
        name,
        left ? "pauses" : "ends",
        ledger.coveredCount() - covered,
        ledger.infeasibleCount() - infeasible,
        ledger.undecided().size());
    return left;
  }

  private synchronized void setAdvancing(S search, boolean running) {
    if (running) {
      advancing.add(search);
    } else {
      advancing.remove(search);
    }
  }

  /**
   * Frees the memory of one idle search, since a nearly full heap slows all of them down. Earlier
   * searches are chosen first, because they gain most at the start. The last one is never chosen.
   */
  private synchronized void releaseOne() {
    List<S> going = searches.stream().filter(each -> !released.contains(each)).toList();
    for (S search : going.subList(0, Math.max(0, going.size() - 1))) {
      if (!advancing.contains(search)) {
        released.add(search);
        if (search.release()) {
          DebugLog.log("%s drops its work: memory is low", search.getClass().getSimpleName());
          losses.add(new OpenReason.OutOfBudget("memory ran out"));
          return;
        }
      }
    }
  }

  private void abandon(S search, VirtualMachineError cause) {
    DebugLog.failure("a search is abandoned", cause);
    String resource = cause instanceof OutOfMemoryError ? "memory" : "stack";
    abandon(search, false, new OpenReason.OutOfBudget("a search ran out of " + resource));
  }

  private synchronized void abandon(S search, boolean failed, OpenReason loss) {
    searches.remove(search);
    losses.add(loss);
    beforeAbandoning.accept(search, failed);
    OptionalStep.run("a search", progress, search::close);
  }

  private static void await(Future<?> helper) {
    try {
      helper.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw new IllegalStateException(e);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
