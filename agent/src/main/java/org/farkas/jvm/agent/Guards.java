package org.farkas.jvm.agent;

import java.io.InputStream;
import java.util.Optional;
import org.farkas.jvm.agent.ambient.Decisions;
import org.farkas.jvm.agent.inputs.ThreadPace;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that {@link GuardInstrumenter} puts into all classes of the subject. They end a run that
 * loops, allocates too much, or has {@link Effects} outside the test.
 */
@NullMarked
@SuppressWarnings({"StaticAssignmentOfThrowable", "ReferenceEquality"}) // it tracks one exception
public final class Guards {
  private static final int MAX_ARRAY_LENGTH = 1 << 22;

  /** Static initialisers get this many more portions of fuel, since they run only once. */
  private static final int MAX_REFILLS = 300;

  private static final int ELEMENTS_PER_TICK = 8;

  private static final StackWalker STACK = StackWalker.getInstance();

  private static final Thread RUNNER = Thread.currentThread();

  private static long fuel = Long.MAX_VALUE;
  private static long portion;
  private static volatile long lastOldThread;
  private static long ticksAtStop;
  private static int refills;
  private static volatile @Nullable String stopped;
  private static @Nullable Throwable lastThrown;
  private static @Nullable Throwable expected;

  private Guards() {}

  /** Unwinds a run. A subject that catches it gets another one at its next call or iteration. */
  static final class Stop extends Error {
    Stop() {
      super(null, null, false, false);
    }
  }

  static void begin(long ticks) {
    portion = ticks;
    fuel = ticks;
    refills = 0;
    stopped = null;
    lastThrown = null;
    expected = null;
    Decisions.nextPart();
  }

  /** At least 1, since 0 stands for a run that ended its JVM. */
  static long ticks() {
    return Math.max(1, stopped == null ? portion - Math.max(0, fuel) : ticksAtStop);
  }

  /** What the run did that ended it, if anything. */
  static @Nullable String stopped() {
    return stopped;
  }

  static boolean wasThrownExplicitly(Throwable thrown) {
    return thrown == lastThrown;
  }

  /** The first reason counts, except that a look-up often precedes an action that says more. */
  static void markStopped(String reason) {
    if (stopped == null) {
      stopped = reason;
      ticksAtStop = portion - Math.max(0, fuel);
    } else if (stopped.equals(StopReasons.FILE_SYSTEM) && StopReasons.OUTSIDE.contains(reason)) {
      stopped = reason;
    }
    fuel = 0;
  }

  /** From now on, the threads that exist cannot stop a run. */
  static void disownThreads() {
    lastOldThread = new Thread(() -> {}).threadId();
  }

  /** Called before a static method of this class that may change a setting. */
  public static void configures(String className) {
    if (SubjectLoader.isShared(className)) {
      SubjectLoader.discardLibraries();
    }
  }

  private static Stop stop(String reason) {
    if (Thread.currentThread() == RUNNER || Thread.currentThread().threadId() > lastOldThread) {
      markStopped(reason);
    }
    return new Stop();
  }

  static Stop endless() {
    return stop(StopReasons.ENDLESS);
  }

  static boolean inStaticInitialiser() {
    return STACK.walk(frames -> frames.anyMatch(each -> each.getMethodName().equals("<clinit>")));
  }

  /** Called on each method entry and backward jump. */
  public static void tick() {
    ThreadPace.tick(RUNNER);
    if (--fuel < 0) {
      if (Thread.currentThread() != RUNNER) {
        throw stop(StopReasons.THREAD);
      }
      if (++refills > MAX_REFILLS || !inStaticInitialiser()) {
        throw stop(StopReasons.ENDLESS);
      }
      // Also in a run that has been stopped: a class whose initialiser fails is lost to all later
      // runs.
      fuel = portion;
    }
  }

  public static void allocate(int length) {
    if (length > MAX_ARRAY_LENGTH && !inStaticInitialiser()) {
      throw stop(StopReasons.MEMORY);
    }
    fuel -= Math.max(0, length) / ELEMENTS_PER_TICK;
  }

  /** Called before one of the {@link ForbiddenCalls}. */
  public static void forbidden(String reason) {
    if (reason.equals(StopReasons.EXIT) || !isTolerated(reason)) {
      throw stop(reason);
    }
  }

  /** A call that may write goes on if the sandbox sees it, which then names its real effect. */
  static void readsFileSystem(boolean mayWrite) {
    if (!isTolerated(StopReasons.FILE_SYSTEM)) {
      Stop stop = stop(StopReasons.FILE_SYSTEM);
      if (!mayWrite || !Effects.areObserved()) {
        throw stop;
      }
    }
  }

  private static boolean isTolerated(String reason) {
    return ToleratedEffects.tolerates(reason, Optional.empty(), Callers.current());
  }

  /**
   * Called before a static initialiser returns. If it fails, the JVM refuses each use of its class.
   */
  public static void initialised(String className) {
    Aftermath.keepAll();
    Optional<String> reason = ToleratedEffects.whyAvoided(className);
    if (reason.isPresent()) {
      throw stop(reason.get());
    }
  }

  /** Standard input for candidates. Under Surefire, a test that reads it would wait for ever. */
  static final class ForbiddenInput extends InputStream {
    @Override
    public int read() {
      throw stop(StopReasons.INPUT);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) {
      return read();
    }
  }

  public static void thrown(Throwable thrown) {
    lastThrown = thrown;
  }

  /** Called with the result of {@code assertThrows}. */
  public static void expected(Throwable thrown) {
    expected = thrown;
  }

  static @Nullable Throwable expectedException() {
    return expected;
  }
}
