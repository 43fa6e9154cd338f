package org.farkas.jvm.agent;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Shows what a test would cause up to the end of its process. It runs the {@link PendingWork} at
 * once, so that the sandbox sees it. Work that cannot be brought forward stops the run.
 */
@NullMarked
final class Aftermath {
  /** Pending work may ask for more. */
  private static final int MAX_ROUNDS = 4;

  private static final long PAUSE_NANOS = 2_000_000;
  private static final int MAX_PAUSES = 500;

  /** The work and the threads that must stay until the end of the suite. */
  private static final Set<Object> LASTING = identitySet();

  private static long lastOldThread = Long.MAX_VALUE;
  private static int oldThreads;
  private static long delayedTasks;

  private Aftermath() {}

  private static Set<Object> identitySet() {
    return Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  /** Called once, when Farkas's own threads have started. */
  static void begin() {
    lastOldThread = new Thread(() -> {}).threadId();
    oldThreads = allThreads().activeCount();
    var _ = PendingWork.of(List.of());
  }

  private static ThreadGroup allThreads() {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    return group;
  }

  /** A virtual thread always has a carrier, which the count includes. */
  private static List<Thread> threads() {
    return allThreads().activeCount() == oldThreads
        ? List.of()
        : PendingWork.threads().filter(it -> it.threadId() > lastOldThread).toList();
  }

  /** Called before the next class is loaded. */
  static void forget() {
    var _ = Effects.takeOfOtherThreads();
    LASTING.clear();
    keepAll();
  }

  /** Called after a static initialiser, whose threads and work serve all later runs. */
  static void keepAll() {
    List<Thread> threads = threads();
    LASTING.addAll(threads);
    PendingWork.of(threads).forEach(it -> LASTING.add(it.key()));
  }

  /**
   * Does what a run has left.
   *
   * @param keepsHooks whether the work at exit waits for {@link #ofSuite}, because nothing would
   *     restore the static state that it changes
   * @param lastThread the id of the last thread before the run; 0 if it may have used older ones
   */
  static void ofRun(boolean keepsHooks, long lastThread) {
    List<Thread> threads = settled(threads());
    if (keepsHooks) {
      PendingWork.of(List.of()).forEach(it -> LASTING.add(it.key()));
    }
    if (runPending(threads, LASTING)) {
      threads = settled(threads());
    }
    if (threads.isEmpty()) {
      return;
    }
    long delayedBefore = delayedTasks;
    delayedTasks = ForkJoinPool.commonPool().getDelayedTaskCount();
    if (delayedTasks > delayedBefore
        || threads.stream()
            .filter(it -> it.threadId() > lastThread && !LASTING.contains(it))
            .anyMatch(it -> sleeper(it).firstOutsideJdk().isPresent())) {
      Guards.markStopped(StopReasons.THREAD);
    }
  }

  /** Lets the cleaners and finalizers of the tests' objects run. No run may be under way. */
  static void collectGarbage() {
    System.gc();
    do {
      LockSupport.parkNanos(PAUSE_NANOS);
    } while (JdkInternals.call("java.lang.ref.Reference", "waitForReferenceProcessing", null)
        .equals(true));
    List<Thread> threads =
        PendingWork.threads()
            .filter(it -> it.threadId() > lastOldThread || it.getName().equals("Finalizer"))
            .toList();
    for (int i = 0; i < MAX_PAUSES && threads.stream().anyMatch(Aftermath::isBusy); i++) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** A thread that has been notified is blocked until it runs. */
  private static boolean isBusy(Thread thread) {
    return thread.getState() == Thread.State.RUNNABLE || thread.getState() == Thread.State.BLOCKED;
  }

  /** Does all that is left. Returns whether there was any work, which spoils the JVM. */
  static boolean ofSuite() {
    Effects.takeOfOtherThreads().ifPresent(Guards::markStopped);
    boolean worked = runPending(threads(), Set.of());
    if (settled(threads()).stream()
        .anyMatch(it -> sleeper(it).frames().stream().anyMatch(Callers::isOwn))) {
      Guards.markStopped(StopReasons.THREAD);
    }
    return worked || Guards.stopped() != null;
  }

  private static boolean runPending(List<Thread> threads, Set<Object> skipped) {
    List<PendingWork> pending = PendingWork.of(threads);
    if (pending.isEmpty()) {
      return false;
    }
    Set<Object> done = identitySet();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      pending =
          pending.stream().filter(it -> !skipped.contains(it.key()) && done.add(it.key())).toList();
      if (pending.isEmpty()) {
        break;
      }
      pending.forEach(Aftermath::run);
      pending = PendingWork.of(threads());
    }
    return !done.isEmpty();
  }

  private static void run(PendingWork work) {
    try {
      work.action().run();
    } catch (Throwable _) {
      // In its own thread, the failure would not fail a test either.
    }
  }

  /**
   * Waits for the virtual threads and the schedulers of delayed tasks. The runner has waited for
   * the others.
   */
  @SuppressWarnings("ThreadPriorityCheck") // the watchdog would take sleeping for the subject's
  private static List<Thread> settled(List<Thread> threads) {
    for (Thread each : threads) {
      while (Guards.stopped() == null
          && (PendingWork.isCountingDelayedTasks(each)
              || (each.isVirtual() && each.getState() == Thread.State.RUNNABLE))) {
        Thread.yield();
      }
    }
    return threads;
  }

  /** The stack of a thread that will wake by itself; else no frames. */
  private static Callers sleeper(Thread thread) {
    return thread.getState() == Thread.State.TIMED_WAITING
        ? Callers.of(thread.getStackTrace())
        : new Callers(List.of());
  }
}
