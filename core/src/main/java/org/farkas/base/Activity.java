package org.farkas.base;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What this process spends real time on. Time is divided equally among the threads that are in an
 * activity; a thread that is in two counts for the inner one. Thread-safe.
 */
@NullMarked
public enum Activity {
  /** Preprocessors, compilers, linkers and the parser of libclang. */
  COMPILERS,
  /** The strategies, with the runs that confirm their inputs. */
  SEARCH,
  /** All other work on a Java class. */
  CLASS,
  /** The project's own build, also with installed suites. */
  BUILD,
  /** All other work to read a C or C++ file and build its programs. */
  READING,
  /** Shrinking and strengthening their tests. */
  POLISHING,
  /** Choosing, writing and running the tests of a suite. */
  DELIVERY;

  private static final Map<Thread, Activity> CURRENT = new HashMap<>();
  private static final Map<Activity, Long> NANOS = new EnumMap<>(Activity.class);
  private static long lastNanos;

  /** Ends an activity, in the thread that started it. */
  public interface Span extends AutoCloseable {
    @Override
    void close();
  }

  public Span start() {
    Activity outer = switchTo(this);
    return () -> switchTo(outer);
  }

  /** The time up to the last start or end of any activity. */
  public long millis() {
    synchronized (Activity.class) {
      return NANOS.getOrDefault(this, 0L) / 1_000_000;
    }
  }

  private static synchronized @Nullable Activity switchTo(@Nullable Activity next) {
    long now = System.nanoTime();
    for (Activity each : CURRENT.values()) {
      NANOS.merge(each, (now - lastNanos) / CURRENT.size(), Long::sum);
    }
    lastNanos = now;
    return next == null
        ? CURRENT.remove(Thread.currentThread())
        : CURRENT.put(Thread.currentThread(), next);
  }
}
