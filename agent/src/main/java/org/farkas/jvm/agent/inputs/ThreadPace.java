package org.farkas.jvm.agent.inputs;

import java.util.concurrent.ForkJoinPool;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * When other threads do the work that a candidate hands over. A value that is the same with the
 * earliest and the latest time is taken not to race.
 */
@NullMarked
@SuppressWarnings("ThreadPriorityCheck") // the watchdog would take sleeping for the subject's
public enum ThreadPace {
  /** As the scheduler decides. */
  FREE,
  /** Before the candidate's next call. */
  EARLY,
  /** Only while the candidate waits, or after its end. */
  LATE;

  /** A thread that was woken still looks idle for a moment. */
  private static final long WAKE_NANOS = 3_000_000;

  private static final long MAX_WAIT_NANOS = 100_000_000;

  /** Not volatile, since every tick reads it. Handing work over publishes it. */
  private static ThreadPace current = FREE;

  private static volatile boolean holds;

  /** Applies to the runs from now on. */
  public void begin() {
    current = this;
    holds = this == LATE;
  }

  /** Called by the subject's code in any thread. */
  public static void tick(Thread runner) {
    if (current == LATE && !Thread.currentThread().equals(runner)) {
      long start = System.nanoTime();
      while (holds && runner.getState() == Thread.State.RUNNABLE) {
        if (System.nanoTime() - start > MAX_WAIT_NANOS) {
          release(); // the candidate may be waiting in a loop
        }
        Thread.yield();
      }
    }
  }

  /** Called after a call that has handed work over. */
  public static void handedOver(BooleanSupplier ownThreadRuns) {
    if (current == EARLY) {
      settle(ownThreadRuns);
    }
  }

  /** Lets the other threads run freely for the rest of this run. */
  static void release() {
    holds = false;
  }

  /** Called at the end of a run, so that the work which was held does not disturb the next. */
  public static void finish(BooleanSupplier ownThreadRuns) {
    if (holds) {
      release();
      settle(ownThreadRuns);
    }
  }

  private static void settle(BooleanSupplier ownThreadRuns) {
    long start = System.nanoTime();
    for (long used = 0; used < MAX_WAIT_NANOS; used = System.nanoTime() - start) {
      if (used > WAKE_NANOS
          && ForkJoinPool.commonPool().isQuiescent()
          && !ownThreadRuns.getAsBoolean()) {
        return;
      }
      Thread.yield();
    }
  }
}
