package org.farkas.jvm.agent;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * The executors that the project's code creates in a run. They end with it, because their threads
 * would fill the JVM, and their periodic tasks would disturb later runs.
 */
@NullMarked
public final class ThreadPools {
  private static final long WAIT_MILLIS = 20;
  private static final Queue<ExecutorService> CREATED = new ConcurrentLinkedQueue<>();

  private ThreadPools() {}

  /** Whether a static method gives a new executor. */
  static boolean isFactory(String owner, String name, String descriptor) {
    return owner.equals("java/util/concurrent/Executors")
        && name.startsWith("new")
        && descriptor.endsWith("ExecutorService;");
  }

  static boolean isPool(String type) {
    return type.matches("java/util/concurrent/(Scheduled)?ThreadPoolExecutor");
  }

  /** Called with each new executor. That of a static initialiser serves all runs. */
  public static void created(ExecutorService executor) {
    if (!Guards.inStaticInitialiser()) {
      CREATED.add(executor);
    }
  }

  static void shutDown() {
    if (CREATED.isEmpty()) {
      return;
    }
    Guards.markStopped(
        StopReasons.THREAD); // a task that ignores the interrupt ends at its next call
    CREATED.forEach(ExecutorService::shutdownNow);
    try {
      for (ExecutorService each : CREATED) {
        each.awaitTermination(WAIT_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException _) {
      // The watchdog has ended the wait, and a thread that is left counts towards the JVM's limit.
    }
    CREATED.clear();
  }
}
