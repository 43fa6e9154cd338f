package org.farkas.base;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Flaws of tests that their text does not show. Counts them for benchmarks. Thread-safe. */
@NullMarked
public enum TestFlaw {
  /** A stub fails because the test has no row for the call. */
  UNPLANNED_FAILURE,
  /** An input has a value that no caller passes, and the code does not reject it. */
  IMPOSSIBLE_VALUE,
  /** The time for shrinking ended before the test was done. */
  UNPOLISHED;

  private static final Map<TestFlaw, Long> COUNTS = new ConcurrentHashMap<>();

  public void add(long tests) {
    COUNTS.merge(this, tests, Long::sum);
  }

  /** The number of such tests that this process has made. */
  public long count() {
    return COUNTS.getOrDefault(this, 0L);
  }
}
