package org.farkas.jvm.agent.inputs;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows the work that the project's code hands to other threads. A candidate waits for the future
 * that its last call returns, as the written test does.
 */
@NullMarked
public final class Futures {
  /** Shorter than a wait for which the watchdog would end the written test. */
  private static final long MAX_WAIT_NANOS = 30_000_000;

  /** A search no longer waits for a method whose futures have stayed open so often in a row. */
  private static final int MAX_MISSES = 8;

  private static final Map<String, Integer> MISSES = new HashMap<>();

  /** The detail of a run that has handed work to another thread, and has not waited for it. */
  public static final String PENDING = "leaves work to another thread";

  private static final Pattern HANDS_OVER =
      Pattern.compile(
          "java/util/concurrent/(\\w+\\.\\w+Async|\\w*(Executor|ForkJoinPool)\\w*\\.(execute|submit|schedule\\w*))"
              + "|java/lang/Thread\\.start\\w*|java/util/Timer\\.schedule\\w*");
  private static final Pattern WAITS =
      Pattern.compile(
          "java/util/concurrent/(\\w*(Future|Task)\\w*\\.(get|join)|\\w+\\.await\\w*)|java/lang/Thread\\.join");

  private static final AtomicLong HANDED_OVER = new AtomicLong();

  private static volatile boolean pending;

  private Futures() {}

  /** Whether work is pending after a call of the JDK; empty if the call does not change that. */
  public static Optional<Boolean> pendingAfter(String owner, String name) {
    if (!owner.startsWith("java/util/concurrent/")
        && !owner.matches("java/(lang/Thread|util/Timer)")) {
      return Optional.empty();
    }
    String call = owner + "." + name;
    boolean handsOver = HANDS_OVER.matcher(call).matches();
    return Optional.of(handsOver).filter(_ -> handsOver || WAITS.matcher(call).matches());
  }

  /** Called before such a call. */
  public static void setPending(boolean now) {
    pending = now;
    if (now) {
      HANDED_OVER.incrementAndGet();
    }
  }

  /** How often the project's code has handed work over in this JVM. */
  public static long handedOver() {
    return HANDED_OVER.get();
  }

  /** Whether work is pending. The next run starts without any. */
  public static boolean takePending() {
    boolean before = pending;
    pending = false;
    return before;
  }

  /**
   * Waits a moment if a result is a future of the JDK. Asking another one would run the subject's
   * code.
   *
   * @param method that has returned it
   * @param always whether to wait even if the futures of that method seem never to complete
   */
  public static void await(@Nullable Object result, String method, boolean always) {
    if (result instanceof Future<?> future && result.getClass().getModule().isNamed()) {
      ThreadPace.release();
      waitUntil(() -> isDone(future), method, always);
    }
  }

  /** Waits a moment for the tasks of the common pool, whose coverage would go to the next run. */
  public static void awaitCommonPool() {
    waitUntil(ForkJoinPool.commonPool()::isQuiescent, "common pool", false);
  }

  @SuppressWarnings("ThreadPriorityCheck") // the watchdog would take sleeping for the subject's
  private static void waitUntil(BooleanSupplier done, String subject, boolean always) {
    int misses = MISSES.getOrDefault(subject, 0);
    if (always || misses < MAX_MISSES) {
      long start = System.nanoTime();
      while (!done.getAsBoolean() && System.nanoTime() - start < MAX_WAIT_NANOS) {
        Thread.yield();
      }
      MISSES.put(subject, done.getAsBoolean() ? 0 : misses + 1);
    }
  }

  private static boolean isDone(Future<?> future) {
    try {
      return future.isDone();
    } catch (UnsupportedOperationException _) {
      return true; // a minimal stage cannot be waited for
    }
  }
}
