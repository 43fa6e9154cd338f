package org.farkas.job.queue;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Raises the shares of files that are searched only once. Many finish early, and the time that the
 * last ones leave would be lost to those that need it.
 */
@NullMarked
final class Overbooking {
  private static final double MOST = 3;

  /** The weight of the earlier files when one more ends. */
  private static final double MEMORY = 0.8;

  private final Map<Object, Grant> running = new HashMap<>();
  private double granted = 1;
  private double used = 1;

  private record Grant(long millis, long startMillis) {}

  /** Returns the share, raised to at most {@code limit}. */
  synchronized long grant(Object file, long share, long limit, long nowMillis) {
    long millis =
        Math.max(share, Math.min(limit, (long) ((double) share * Math.min(MOST, granted / used))));
    running.put(file, new Grant(millis, nowMillis));
    return millis;
  }

  synchronized void finish(Object file, long nowMillis) {
    Grant grant = running.remove(file);
    if (grant != null) {
      granted = MEMORY * granted + (double) grant.millis;
      used = MEMORY * used + (double) (nowMillis - grant.startMillis);
    }
  }
}
