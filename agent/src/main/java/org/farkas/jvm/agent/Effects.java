package org.farkas.jvm.agent;

import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.farkas.jvm.agent.container.Attempt;
import org.farkas.jvm.agent.container.Attempt.Kind;
import org.farkas.jvm.agent.container.PortableRunner;
import org.farkas.jvm.agent.container.SupervisorLink;
import org.farkas.jvm.agent.inputs.Futures;
import org.farkas.jvm.agent.inputs.TestFiles;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Judges the system calls that reach beyond a test's folder, while their threads wait. Such a call
 * stops the run, even if the code ignores its failure. A look-up counts too, because in the user's
 * build it may find a file, which the code goes on to delete.
 */
@NullMarked
final class Effects {
  /** Stored suites name these files, which exist nowhere. */
  static final Pattern MISSING = Pattern.compile("(.*/)?missing-(file|folder)((?!\\.\\.).)*");

  /** Where the JDK starts up, looks for classes and libraries, or only works out a name. */
  private static final Pattern OF_JDK =
      Pattern.compile(
          ".*\\.<clinit>|jdk\\.internal\\.loader\\..*|java\\.io\\.File\\.(getCanonical|createTemp).*");

  private static final Pattern OF_FONTS = Pattern.compile("sun\\.(font|awt)\\..*");

  private static final Set<String> TEMPORARY_FILES = ConcurrentHashMap.newKeySet();

  private static volatile @Nullable String ofOtherThreads;
  private static volatile boolean refused;
  private static volatile long earlierHandOvers;
  private static boolean observed;

  private Effects() {}

  /** Starts to judge. The current thread is the one that runs the tests. */
  static void observe() {
    observed = true;
    Thread runner = Thread.currentThread();
    long runnerNumber = SupervisorLink.currentThread();
    // The judge must not wait for a class that the waiting thread is initialising.
    permits(new Attempt(runnerNumber, Kind.LOOK_UP, "missing-file"), stackOf(runner), true);
    Thread.ofPlatform()
        .daemon()
        .start(
            () ->
                SupervisorLink.judgeAll(
                    it ->
                        it.thread() == runnerNumber
                            ? permits(it, stackOf(runner), true)
                            : permits(it, stackOfOther(runner), false)));
  }

  static void beginRun() {
    earlierHandOvers = Futures.handedOver();
  }

  /** Whether the sandbox reports the attempts of this JVM. */
  static boolean areObserved() {
    return observed;
  }

  /** The quick way gives only as many frames as an exception has. */
  private static Callers stackOf(Thread thread) {
    StackTraceElement[] top = thread.getStackTrace();
    return Callers.of(
        top.length < ChildMain.MAX_STACK_DEPTH
            ? top
            : Thread.getAllStackTraces().getOrDefault(thread, top));
  }

  /** Java does not tell the kernel's numbers of threads. Without a stack, nothing is excused. */
  private static Callers stackOfOther(Thread runner) {
    List<Callers> busy =
        Thread.getAllStackTraces().entrySet().stream()
            .filter(
                it -> !it.getKey().equals(runner) && !it.getKey().equals(Thread.currentThread()))
            .filter(it -> it.getKey().getState() == Thread.State.RUNNABLE)
            .map(Map.Entry::getValue)
            .map(Callers::of)
            .filter(it -> it.firstOutsideJdk().isPresent())
            .toList();
    return busy.size() == 1 ? busy.getFirst() : new Callers(List.of());
  }

  private static boolean permits(Attempt attempt, Callers callers, boolean inRunner) {
    if (isHarmless(attempt, callers)) {
      return true;
    }
    if (TestFiles.FOLDERS.isUnique(attempt.path())) {
      if (callers.initialiser().isEmpty()) {
        TEMPORARY_FILES.add(attempt.path());
      }
      return true;
    }
    String reason = reasonOf(attempt.kind());
    if (ToleratedEffects.tolerates(reason, Optional.of(attempt), callers)) {
      return true;
    }
    refused = true;
    if (!inRunner) {
      ofOtherThreads = reason;
    }
    // Otherwise it is work that an earlier run has left.
    if (inRunner || Futures.handedOver() > earlierHandOvers) {
      Guards.markStopped(reason);
    }
    return false;
  }

  private static boolean isHarmless(Attempt attempt, Callers callers) {
    Kind kind = attempt.kind();
    boolean ofTestLibrary = callers.firstOutsideJdk().filter(TestLibraries::holds).isPresent();
    if (kind == Kind.CHANGE || kind == Kind.PROCESS) {
      // The JDK keeps a cache of the machine's fonts.
      return callers.hasInJdk(OF_FONTS)
          || (ofTestLibrary && TestFiles.FOLDERS.isUnique(attempt.path()));
    }
    return callers.hasInJdk(OF_JDK)
        || callers.hasInJdk(OF_FONTS)
        || ofTestLibrary
        || MISSING.matcher(attempt.path()).matches();
  }

  private static String reasonOf(Kind kind) {
    return switch (kind) {
      case LOOK_UP, INSPECT, RESOLVE -> StopReasons.FILE_SYSTEM;
      case CHANGE -> StopReasons.FILE;
      case NETWORK -> StopReasons.NETWORK;
      case PROCESS -> StopReasons.PROCESS;
      case OTHER -> StopReasons.SYSTEM_CALL;
    };
  }

  /** Stops a run that has not deleted its temporary files, and deletes them. */
  static void checkTemporaryFiles() {
    for (String each : List.copyOf(TEMPORARY_FILES)) {
      if (PortableRunner.delete(new File(each))) {
        Guards.markStopped(StopReasons.FILE);
      }
    }
    TEMPORARY_FILES.clear();
  }

  /** What another thread than the test's has tried since the last call, also between runs. */
  static Optional<String> takeOfOtherThreads() {
    Optional<String> reason = Optional.ofNullable(ofOtherThreads);
    ofOtherThreads = null;
    return reason;
  }

  /** Whether an attempt has been refused since the last call. */
  static boolean takeRefused() {
    boolean before = refused;
    refused = false;
    return before;
  }
}
