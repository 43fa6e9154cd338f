package org.farkas.job.queue;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives processors to waiting work by rank, then priority, then age. Safe for several threads. */
@NullMarked
final class Processors {
  /** One file is read while the one before it is built and swept. */
  private static final int KEPT_FOR_EARLY_WORK = 2;

  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("worker-", 1).factory());

  private record Waiting(Rank rank, double priority, long number, Runnable start) {}

  private final int count;
  private final boolean lends;
  private final PriorityQueue<Waiting> waiting =
      new PriorityQueue<>(
          Comparator.comparing(Waiting::rank)
              .thenComparingDouble(each -> -each.priority())
              .thenComparingLong(Waiting::number));
  private long queued;
  private int busy;
  private int busyLate;
  private int expected;

  /** With {@code lends}, searches may use one of the processors that wait for early work. */
  Processors(int count, boolean lends) {
    this.count = count;
    this.lends = lends;
  }

  /** Whether early work may soon need the processor of a search. */
  synchronized boolean isLent() {
    return lends && expected > 0;
  }

  /** Changes the number of callers that will bring early work. Processors stay free for them. */
  synchronized void expectEarlyWork(int more) {
    expected += more;
    dispatch();
  }

  /** The number of processors for which there is no work. */
  synchronized int idle() {
    return expected > 0 ? 0 : count - busy;
  }

  /** Does work on the calling thread, which must not hold a processor yet. */
  <T> T call(Rank rank, double priority, Supplier<T> work) {
    Semaphore turn = new Semaphore(0);
    synchronized (this) {
      waiting.add(new Waiting(rank, priority, queued++, turn::release));
      dispatch();
    }
    turn.acquireUninterruptibly();
    try {
      return work.get();
    } finally {
      release(rank);
    }
  }

  /** Runs steps to their ends. After a failure no further one starts, and the failure is thrown. */
  void runAll(Rank rank, List<? extends Step> steps) {
    Group group = new Group(rank);
    double[] priorities = steps.stream().mapToDouble(Step::priority).toArray();
    synchronized (this) {
      for (int i = 0; i < priorities.length; i++) {
        group.add(steps.get(i), priorities[i]);
      }
      dispatch();
    }
    group.ended.acquireUninterruptibly(steps.size());
    if (group.failure instanceof RuntimeException failure) {
      throw failure;
    }
    if (group.failure instanceof Error failure) {
      throw failure;
    }
  }

  private synchronized void release(Rank rank) {
    busy--;
    busyLate -= rank.isEarly() ? 0 : 1;
    dispatch();
  }

  private void dispatch() {
    while (busy < count && !waiting.isEmpty()) {
      Rank rank = waiting.element().rank();
      boolean late = !rank.isEarly();
      int kept = KEPT_FOR_EARLY_WORK - (lends && rank == Rank.SEARCH ? 1 : 0);
      if (late && expected > 0 && busyLate >= count - kept) {
        return;
      }
      busy++;
      busyLate += late ? 1 : 0;
      waiting.remove().start().run();
    }
  }

  /** The steps of one caller. */
  private final class Group {
    private final Rank rank;
    private final Semaphore ended = new Semaphore(0);
    private volatile @Nullable Throwable failure;

    Group(Rank rank) {
      this.rank = rank;
    }

    void add(Step step, double priority) {
      synchronized (Processors.this) {
        waiting.add(
            new Waiting(
                rank, priority, queued++, () -> THREADS.execute(() -> run(step, priority))));
      }
    }

    /** A step whose priority has fallen waits again. */
    private void run(Step step, double priority) {
      boolean again = false;
      try {
        if (failure == null && (step.priority() < priority || step.run())) {
          add(step, step.priority());
          again = true;
        }
      } catch (RuntimeException | Error e) {
        failure = e;
      } finally {
        release(rank);
        ended.release(again ? 0 : 1);
      }
    }
  }
}
