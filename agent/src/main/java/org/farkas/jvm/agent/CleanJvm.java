package org.farkas.jvm.agent;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.container.PortableRunner;
import org.jspecify.annotations.NullMarked;

/** The state of a JVM before any code of the subject has run. Static initialisers may change it. */
@NullMarked
final class CleanJvm {
  /** Half of the usual heap. */
  private static final long MAX_USED_BYTES = 128 << 20;

  private final Properties properties = (Properties) System.getProperties().clone();
  private final Locale locale = Locale.getDefault();
  private final TimeZone zone = TimeZone.getDefault();
  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final Set<Thread> threads = threads();

  /** Prepares the JVM for another class; false if busy threads or much memory are left. */
  boolean restore() {
    Probes.forget();
    Guards.disownThreads();
    Aftermath.forget();
    StaticState.forget();
    SubjectLoader.forget();
    MutantSwitch.activate(Messages.Mutated.ORIGINAL);
    System.setProperties((Properties) properties.clone());
    Locale.setDefault(locale);
    TimeZone.setDefault(zone);
    System.setOut(out);
    System.setErr(err);
    Thread.setDefaultUncaughtExceptionHandler(null);
    if (isCrowded()) {
      System.gc();
    }
    List<Thread> left = threads().stream().filter(it -> !threads.contains(it)).toList();
    return !isCrowded()
        && left.size() <= PortableRunner.MAX_THREADS
        && left.stream().noneMatch(it -> it.getState() == Thread.State.RUNNABLE);
  }

  private static boolean isCrowded() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory() > MAX_USED_BYTES;
  }

  private static Set<Thread> threads() {
    Thread[] all = new Thread[2 * Thread.activeCount()];
    return Stream.of(all).limit(Thread.enumerate(all)).collect(Collectors.toSet());
  }
}
