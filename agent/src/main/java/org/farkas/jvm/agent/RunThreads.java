package org.farkas.jvm.agent;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The threads and executors that the project's code starts in a run. They end with it, because they
 * would fill the JVM, and their periodic tasks would disturb later runs.
 */
@NullMarked
public final class RunThreads {
  private static final long WAIT_MILLIS = 20;
  private static final Queue<ExecutorService> CREATED = new ConcurrentLinkedQueue<>();
  private static final Queue<Thread> STARTED = new ConcurrentLinkedQueue<>();

  private RunThreads() {}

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

  /** Called with the receiver of any method {@code start()}. */
  public static void starts(@Nullable Object receiver) {
    if (receiver instanceof Thread thread
        && thread.getState() == Thread.State.NEW
        && !Guards.inStaticInitialiser()) {
      STARTED.add(thread);
    }
  }

  static void shutDown() {
    if (CREATED.isEmpty() && STARTED.isEmpty()) {
      return;
    }
    Guards.markStopped(
        StopReasons.THREAD); // a task that ignores the interrupt ends at its next call
    CREATED.forEach(ExecutorService::shutdownNow);
    try {
      for (ExecutorService each : CREATED) {
        each.awaitTermination(WAIT_MILLIS, TimeUnit.MILLISECONDS);
      }
      for (Thread each : STARTED) {
        // A loop may catch the interrupt, and wait again before it ends.
        for (int i = 0; i < WAIT_MILLIS && each.isAlive(); i++) {
          each.interrupt();
          each.join(1);
        }
      }
    } catch (InterruptedException | Guards.Stop _) {
      // A guard has ended the wait, and a thread that is left counts towards the JVM's limit.
    }
    CREATED.clear();
    STARTED.clear();
  }
}
