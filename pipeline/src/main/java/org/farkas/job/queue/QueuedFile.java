package org.farkas.job.queue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import org.farkas.base.Activity;
import org.farkas.base.Background;
import org.farkas.base.Budget;
import org.farkas.base.Deadline;
import org.farkas.base.DebugLog;
import org.jspecify.annotations.NullMarked;

/**
 * The access of one file to the processors and the time of a {@link ProjectQueue}. The file is long
 * because every stage of every language takes its limit from here.
 */
@NullMarked
public final class QueuedFile {
  /** The sweeps plan with this part of the time for searches. */
  private static final double SWEEP_SHARE = 0.6;

  private static final long LEAST_DETAIL_MILLIS = 500;

  final ProjectQueue queue;
  final TimeAccount account;
  final long weight;
  final long compileMillis;

  private volatile FileLoad load = FileLoad.NONE;

  /** The part of its polishing that is still to come. */
  private volatile double unpolished = 1;

  /** The processor time of its compilations and sweeps. */
  private final AtomicLong earlyMillis = new AtomicLong();

  private volatile boolean mayWait;
  private volatile long excusedMillis;

  QueuedFile(ProjectQueue queue, TimeAccount account, long weight, long compileMillis) {
    this.queue = queue;
    this.account = account;
    this.weight = weight;
    this.compileMillis = compileMillis;
  }

  /** The budget of the whole run; it is cancelled when the user interrupts. */
  public Budget whole() {
    return queue.whole;
  }

  /** A budget that starts now, even after the end of the total one. */
  public Budget budget(long millis) {
    return queue.deterministic ? whole().ofWork(millis) : whole().slice(millis);
  }

  /** Does work within such a budget, and returns the time that it took. */
  public long timed(long millis, Consumer<Budget> work) {
    Budget budget = budget(millis);
    long start = budget.nowMillis();
    work.accept(budget);
    return budget.nowMillis() - start;
  }

  /** A budget for work that saves finished tests. It ends a little after the total one. */
  public Budget untilDeadline() {
    return queue.hasDeadline()
        ? whole().slice(account.leftMillis() + 2 * queue.toleranceMillis())
        : whole();
  }

  /** Starts a search of so many functions. The default budget grows with them. */
  public void allow(int functions) {
    account.release(this);
    polished(-1);
    queue.allow(this, functions);
  }

  /** Says that it has had its cheap pass, so that later work need not wait for it. */
  public void swept() {
    queue.swept(this);
  }

  /** Tells the queue what the searches have found so far. */
  public synchronized void report(FileLoad now) {
    load = now;
    if (queue.isLimited()) {
      account.reserve(
          this,
          new FileLoad(
              now.targets(),
              now.decided(),
              (long) (unpolished * (double) now.polishingMillis()),
              queue.deterministic ? 0 : now.deliveryMillis()));
    }
  }

  /** Whether its searches have decided a target. */
  public boolean hasResults() {
    return load.decided() > 0;
  }

  FileLoad load() {
    return load;
  }

  /** The progress of the whole project, followed by a text. */
  public String status(String text) {
    return queue.status(text);
  }

  /** The real time until deliveries must start; very long without a total budget. */
  public long spareMillis() {
    return whole().cancelled()
        ? 0
        : queue.hasDeadline()
            ? Math.min(
                account.untilDeliveryMillis(),
                account.leftMillis() - account.pace.expectedMillis(load.deliveryMillis()))
            : Integer.MAX_VALUE;
  }

  /** Whether the run will overrun its total budget noticeably, so that only delivery is left. */
  public boolean isLate() {
    return spareMillis() < -queue.toleranceMillis();
  }

  /** Whether it could not be compiled, swept and delivered beside the open files. */
  public boolean isTooLateToOpen() {
    return queue.hasDeadline()
        && Math.min(
                spareMillis() - queue.unsweptMillis(),
                account.leftMillis() - queue.fileCosts.expectedMillis(compileMillis))
            < -queue.toleranceMillis();
  }

  /** Its processor time up to the end of its sweeps, and the reserve for their tests. */
  long costMillis() {
    return earlyMillis.get() + account.pace.expectedMillis(load.deliveryMillis());
  }

  /** From now on, work that would overrun a total budget ends with {@link Deadline.Passed}. */
  public void allowWaiting() {
    mayWait = true;
  }

  /** Whether it may be left to a later run. */
  public boolean mayWait() {
    return mayWait;
  }

  /** The budget of a compilation that no finished test depends on; empty without a deadline. */
  public Optional<Budget> untilDeliveries() {
    return queue.hasDeadline()
        ? Optional.of(whole().slice(spareMillis() + queue.toleranceMillis()))
        : Optional.empty();
  }

  /** The budget of one of many small steps that no test depends on; empty without a deadline. */
  public Optional<Budget> forDetail() {
    return queue.hasDeadline()
        ? Optional.of(whole().slice(Math.max(LEAST_DETAIL_MILLIS, spareMillis() / 50)))
        : Optional.empty();
  }

  private Optional<Budget> limit(Rank rank) {
    if (!mayWait || !queue.hasDeadline()) {
      return Optional.empty();
    }
    if (rank == Rank.COMPILING && earlyMillis.get() == 0) {
      // Its builds take at least as long as its reading, and the other files wait for it.
      return Optional.of(
          whole().slice(Math.min(spareMillis(), spareMillis() / 2) + queue.toleranceMillis()));
    }
    return rank == Rank.COMPILING
        ? untilDeliveries()
        : Optional.of(whole().slice(queue.untilLastMillis()));
  }

  private <T> T limited(Rank rank, Supplier<T> work) {
    long start = whole().nowMillis();
    T result = Deadline.within(limit(rank), work);
    if (rank.isEarly()) {
      earlyMillis.addAndGet(whole().nowMillis() - start);
    }
    return result;
  }

  /** The processor time that is left for a part of its polishing; very long without a limit. */
  public long polishingMillis(double part) {
    return queue.isLimited()
        ? (long)
            (part
                * Math.min(
                    (double) load.polishingMillis() * account.polishingRatio(),
                    (double) spareMillis() * account.processors() / Math.max(part, unpolished)))
        : Integer.MAX_VALUE;
  }

  /** Its part of a total budget by weight, whatever time is left; empty without a total budget. */
  public OptionalLong shareMillis() {
    return queue.isLimited() ? OptionalLong.of(queue.shareMillis(this)) : OptionalLong.empty();
  }

  /** The spare time before a deadline, divided equally among the unfinished files. */
  public long equalShareMillis() {
    return queue.hasDeadline()
        ? Math.max(0, spareMillis()) / Math.max(1, queue.unfinishedFiles())
        : 0;
  }

  /** The part of their expected time that deliveries can have before a deadline, at most 1. */
  public double deliveryRatio() {
    return queue.hasDeadline() ? Math.min(1, account.deliveryRatio()) : 1;
  }

  /**
   * Keeps real time for work on its suite after all files are closed. The estimate is corrected by
   * the times of deliveries.
   */
  public void reserveAfterwards(long estimatedMillis) {
    if (queue.hasDeadline()) {
      account.reserveAfterwards(this, estimatedMillis);
    }
  }

  /** The processor time that its sweeps may plan with. */
  long sweepMillis() {
    return queue.isLimited()
        ? (long) (SWEEP_SHARE * (double) queue.searchShare(this))
        : Integer.MAX_VALUE;
  }

  /** Does work that needs one processor, when it is its turn. */
  public <T> T call(Rank rank, Supplier<T> work) {
    return call(rank, priority(rank), work);
  }

  private <T> T call(Rank rank, double priority, Supplier<T> work) {
    return queue.processors.call(queue.effective(rank), priority, () -> limited(rank, work));
  }

  /** Does some work for each item, each on a free processor. */
  public <T> void forEach(Rank rank, List<T> items, Consumer<T> work) {
    double priority = priority(rank);
    runAll(
        rank,
        items.stream()
            .map(
                item ->
                    new Once(
                        () ->
                            limited(
                                rank,
                                () -> {
                                  work.accept(item);
                                  return true;
                                }),
                        priority,
                        whole()))
            .toList());
  }

  /** Does some work while other work uses the processors that it leaves. Both may wait here. */
  public void together(Runnable work, Runnable other) {
    if (queue.deterministic) {
      work.run();
      other.run();
      return;
    }
    try (Background<Boolean> beside =
        Background.start(
            "beside",
            () -> {
              other.run();
              return true;
            })) {
      work.run();
      beside.result();
    }
  }

  private record Once(Runnable work, double priority, Budget whole) implements Step {
    @Override
    public boolean run() {
      if (!whole.cancelled()) {
        work.run();
      }
      return false;
    }
  }

  /** The largest suite is finished first, so that other files are polished while it is compiled. */
  private double priority(Rank rank) {
    return rank.isEarly() || queue.deterministic ? 0 : (double) load.deliveryMillis();
  }

  /** Writes and tries the suite, which uses up the time that is reserved for that. */
  public <T> T deliver(Supplier<T> work) {
    return deliver(Rank.DELIVERY, priority(Rank.DELIVERY), () -> {}, work);
  }

  /**
   * The same after a last search with the time that other deliveries have saved. So the files with
   * little left to find go first, and those whose results cost least.
   */
  public <T> T deliver(Runnable before, Supplier<T> work) {
    double decided = 1.0 + load.decided();
    double priority = decided / (1.0 + load.open()) / (1.0 + (double) load.deliveryMillis());
    return deliver(Rank.DELIVERY, queue.deterministic ? 0 : priority, before, work);
  }

  /** The same before any further pass, so that the other files learn what a delivery costs. */
  public <T> T deliverNow(Runnable before, Supplier<T> work) {
    return deliver(Rank.SWEEP, 0, before, work);
  }

  private <T> T deliver(Rank rank, double priority, Runnable before, Supplier<T> work) {
    return call(
        rank,
        priority,
        () -> {
          before.run();
          account.startDelivery(this);
          return measured(load.deliveryMillis(), work);
        });
  }

  /** Says that a part of its running delivery was work that no later one repeats. */
  public void excuse(long millis) {
    excusedMillis = millis;
  }

  /** Its part, by its open targets, of the time that deliveries will not need before a deadline. */
  public long savedMillis() {
    return queue.hasDeadline()
        ? Math.min(account.savedMillis(load), Math.max(0, spareMillis()))
        : 0;
  }

  /** Delivers a few tests in advance if a deadline leaves time. That shows what deliveries cost. */
  public <T> Optional<T> tryEarly(long estimatedMillis, Supplier<T> work) {
    long millis = account.pace.expectedMillis(estimatedMillis);
    return spareMillis() > 2 * millis && queue.grantsTrial(millis)
        ? Optional.of(call(Rank.SWEEP, () -> measured(estimatedMillis, work)))
        : Optional.empty();
  }

  private <T> T measured(long estimatedMillis, Supplier<T> work) {
    long start = whole().nowMillis();
    T result;
    try (var _ = Activity.DELIVERY.start()) {
      result = work.get();
    }
    long millis = whole().nowMillis() - start;
    DebugLog.log("a delivery took %d ms for an estimate of %d", millis, estimatedMillis);
    account.pace.add(estimatedMillis, millis - excusedMillis);
    return result;
  }

  /** With counted work the steps take turns, because what one finds changes the next one. */
  void runAll(Rank rank, List<? extends Step> steps) {
    if (queue.deterministic) {
      call(
          rank,
          () -> {
            new Processors(1, /* lends= */ false).runAll(rank, steps);
            return steps;
          });
    } else {
      queue.processors.runAll(queue.effective(rank), steps);
    }
  }

  /**
   * Runs one stage of polishing. Items share its time by weight; what one leaves or overruns goes
   * to the next.
   *
   * @param part of the time for all stages
   * @param work gets the time for an item, which may be negative, and returns the time used
   */
  public <T> void polish(
      double part, List<T> items, ToLongFunction<T> weightOf, ToLongBiFunction<T, Long> work) {
    double total = (double) Math.max(1, items.stream().mapToLong(weightOf).sum());
    AtomicLong carried = new AtomicLong();
    polished(items.isEmpty() ? part : 0);
    forEach(
        Rank.POLISHING,
        items,
        item -> {
          double own = part * (double) weightOf.applyAsLong(item) / total;
          long millis = Math.min(carried.getAndSet(0) + polishingMillis(own), spareMillis());
          long used;
          try (var _ = Activity.POLISHING.start()) {
            used = work.applyAsLong(item, millis);
          }
          spent(used);
          carried.addAndGet(millis - used);
          polished(own);
        });
  }

  /** Counts work; real time passes by itself. */
  void spent(long millis) {
    if (queue.deterministic) {
      account.spend(millis);
    }
  }

  private synchronized void polished(double part) {
    double left = unpolished - part;
    unpolished = Math.clamp(left, 0, 1);
    report(load);
  }
}
