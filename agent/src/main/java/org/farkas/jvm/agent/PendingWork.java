package org.farkas.jvm.agent;

import java.io.File;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TimerTask;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.stream.Stream;
import org.farkas.jvm.agent.inputs.TestFiles;
import org.jspecify.annotations.NullMarked;

/**
 * Something that the JVM would do later: a shutdown hook, a deletion on exit, or the task of a
 * timer or a scheduled executor. It is read from the JDK's own lists, so it does not matter which
 * code has asked for it.
 *
 * @param key the object in such a list
 * @param action does the work once, and takes it from its list
 */
@NullMarked
record PendingWork(Object key, Runnable action) {
  private static final String CONTAINER = "jdk.internal.vm.ThreadContainer";

  private static final Map<?, ?> HOOKS =
      (Map<?, ?>) JdkInternals.staticField("java.lang.ApplicationShutdownHooks", "hooks");
  private static final Collection<?> DELETIONS =
      (Collection<?>) JdkInternals.staticField("java.io.DeleteOnExitHook", "files");
  private static final Object ROOT_CONTAINER =
      JdkInternals.staticField("jdk.internal.vm.ThreadContainers", "ROOT_CONTAINER");

  private static final Field TIMER_QUEUE =
      JdkInternals.accessible("java.util.TimerThread", "queue");
  private static final Field TIMER_TASKS = JdkInternals.accessible("java.util.TaskQueue", "queue");
  private static final Field THREAD_FIELDS = JdkInternals.accessible("java.lang.Thread", "holder");
  private static final Field THREAD_TASK =
      JdkInternals.accessible("java.lang.Thread$FieldHolder", "task");
  private static final Field POOL =
      JdkInternals.accessible("java.util.concurrent.ThreadPoolExecutor$Worker", "this$0");

  private static final Field NEW_DELAYED_TASKS =
      JdkInternals.accessible("java.util.concurrent.DelayScheduler", "pending");

  /** Whether a thread schedules the delayed tasks of a pool, and has not yet counted them all. */
  static boolean isCountingDelayedTasks(Thread thread) {
    try {
      return NEW_DELAYED_TASKS.getDeclaringClass().isInstance(thread)
          && thread.isAlive()
          && (NEW_DELAYED_TASKS.get(thread) != null || thread.getState() == Thread.State.RUNNABLE);
    } catch (IllegalAccessException e) {
      throw new LinkageError("a field of the JDK is not accessible", e);
    }
  }

  /** All threads, also virtual ones. */
  static Stream<Thread> threads() {
    return threadsIn(ROOT_CONTAINER);
  }

  private static Stream<Thread> threadsIn(Object container) {
    return Stream.concat(
        ((Stream<?>) JdkInternals.call(CONTAINER, "threads", container)).map(Thread.class::cast),
        ((Stream<?>) JdkInternals.call(CONTAINER, "children", container))
            .flatMap(PendingWork::threadsIn));
  }

  /** The work at exit, and that which these threads wait for. */
  static List<PendingWork> of(List<Thread> threads) {
    List<PendingWork> all = new ArrayList<>();
    try {
      for (Thread each : threads) {
        addTasks(each, all);
      }
    } catch (IllegalAccessException e) {
      throw new LinkageError("a field of the JDK is not accessible", e);
    }
    for (Object each : HOOKS.keySet().toArray()) {
      // The JDK's own hooks, such as that of java.util.logging, are subclasses.
      if (each instanceof Thread hook
          && (hook.getClass() == Thread.class || !hook.getClass().getModule().isNamed())) {
        all.add(new PendingWork(hook, () -> runHook(hook)));
      }
    }
    for (Object each : DELETIONS.toArray()) {
      if (each instanceof String file && !TestFiles.FOLDERS.isUnique(file)) {
        all.add(new PendingWork(file, () -> delete(file)));
      }
    }
    return all;
  }

  private static void addTasks(Thread thread, List<PendingWork> all) throws IllegalAccessException {
    if (TIMER_QUEUE.getDeclaringClass().isInstance(thread)) {
      Stream.of((TimerTask[]) TIMER_TASKS.get(TIMER_QUEUE.get(thread)))
          .filter(Objects::nonNull)
          .forEach(task -> all.add(new PendingWork(task, () -> runTask(task))));
    } else if (!thread.isVirtual()) {
      Object worker = THREAD_TASK.get(THREAD_FIELDS.get(thread));
      if (POOL.getDeclaringClass().isInstance(worker)
          && POOL.get(worker) instanceof ScheduledThreadPoolExecutor pool) {
        for (Runnable task : pool.getQueue()) {
          all.add(new PendingWork(task, () -> runTask(task, pool)));
        }
      }
    }
  }

  @SuppressWarnings("DoNotCall") // the watchdog and the guards limit only the current thread
  private static void runHook(Thread hook) {
    if (Runtime.getRuntime().removeShutdownHook(hook)) {
      hook.run();
    }
  }

  private static void delete(String file) {
    DELETIONS.remove(file);
    new File(file).delete();
  }

  private static void runTask(TimerTask task) {
    if (task.cancel()) {
      task.run();
    }
  }

  private static void runTask(Runnable task, ScheduledThreadPoolExecutor pool) {
    if (pool.remove(task) && task instanceof RunnableScheduledFuture<?> future) {
      future.run();
      future.cancel(false); // a periodic task has queued itself again
      pool.remove(task);
    }
  }
}
