package org.farkas.jvm.agent;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Ends runs that fuel does not limit: a waiting run is interrupted, and one that computes inside
 * the JDK or ignores the interrupt ends the JVM. Neither depends on the machine's load.
 */
@NullMarked
public final class Watchdog implements Runnable {
  /** The exit code of a JVM whose run did not end. */
  public static final int EXIT_CODE = 75;

  private static final long PERIOD_MILLIS = 20;
  private static final int WAITS_UNTIL_INTERRUPT = 3;
  private static final int WAITS_UNTIL_EXIT = 50;
  private static final int PERIODS_UNTIL_TIMING = 8;
  private static final long MAX_CPU_NANOS = 700_000_000;

  private static volatile int call;
  private static volatile String setter = "";

  private final Thread watched = Thread.currentThread();

  /** Odd during a run. */
  private final AtomicLong phase = new AtomicLong();

  private final Consumer<Messages.Halted> lastMessage;

  Watchdog(Consumer<Messages.Halted> lastMessage) {
    this.lastMessage = lastMessage;
  }

  /** Notes the index of the call that starts. */
  static void enterCall(int index) {
    call = index;
    setter = "";
  }

  /** Notes a setter that the current call adds to its object. */
  static void enterSetter(String name) {
    setter = name;
  }

  /** Marks the start or the end of a run. */
  synchronized void toggle() {
    enterCall(0);
    phase.incrementAndGet();
    Thread.interrupted();
  }

  @Override
  public void run() {
    while (true) {
      long run = phase.get();
      int classes = SubjectLoader.loaded();
      int waits = 0;
      long startNanos = 0;
      LockSupport.parkNanos(PERIOD_MILLIS * 1_000_000);
      for (int periods = 1;
          run % 2 == 1 && run == phase.get() && classes == SubjectLoader.loaded();
          periods++) {
        if (watched.getState() != Thread.State.RUNNABLE && ++waits >= WAITS_UNTIL_INTERRUPT) {
          interrupt(run);
        }
        if (periods == PERIODS_UNTIL_TIMING) {
          startNanos = cpuNanos();
        }
        if (waits > WAITS_UNTIL_EXIT
            || (periods > PERIODS_UNTIL_TIMING && cpuNanos() - startNanos > MAX_CPU_NANOS)) {
          halt();
        }
        LockSupport.parkNanos(PERIOD_MILLIS * 1_000_000);
      }
    }
  }

  private void halt() {
    try {
      lastMessage.accept(
          new Messages.Halted(
              setter.isEmpty()
                  ? Messages.Result.lost(Messages.End.STOPPED, StopReasons.ENDLESS, call)
                  : Messages.Result.lost(
                      Messages.End.INVALID, StopReasons.SLOW_SETTER + setter, call)));
    } finally {
      Runtime.getRuntime().halt(EXIT_CODE);
    }
  }

  private synchronized void interrupt(long run) {
    if (run == phase.get()) {
      Guards.markStopped(StopReasons.WAITS);
      watched.interrupt();
    }
  }

  private long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getThreadCpuTime(watched.threadId());
  }
}
