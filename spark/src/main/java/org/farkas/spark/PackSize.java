package org.farkas.spark;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Decides how many tasks of a round go into one {@link Pack}. The largest start first, so those
 * that have finished last bound the time of the next ones.
 */
@NullMarked
final class PackSize {
  /** Long enough to hide Spark's own cost, and short enough to lose with an executor. */
  private static final long PACK_MILLIS = 10_000;

  /** The tasks that are left make at least this many packs for each core, so all end together. */
  private static final int PACKS_PER_CORE = 3;

  /** The times are only a guess; this limits the harm of a wrong one. */
  private static final int MOST_TASKS = 16;

  private final List<Long> millis = new ArrayList<>();

  void finished(long taskMillis) {
    millis.add(taskMillis);
  }

  /** The size of the next pack, from 1 to the number of queued tasks. */
  int next(int queued, int cores) {
    if (millis.size() < cores) {
      return 1;
    }
    long longest = Collections.max(millis.subList(millis.size() - cores, millis.size()));
    long size = Math.min(PACK_MILLIS / Math.max(1, longest), queued / (PACKS_PER_CORE * cores));
    return (int) Math.max(1, Math.min(size, MOST_TASKS));
  }
}
