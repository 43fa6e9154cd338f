package org.farkas.job.queue;

import org.jspecify.annotations.NullMarked;

/**
 * How far a file has come, and the work that its tests will still need.
 *
 * @param polishingMillis the processor time that is worth keeping to shrink and strengthen them
 * @param deliveryMillis the estimated time to write, compile and try their suite
 */
@NullMarked
public record FileLoad(int targets, int decided, long polishingMillis, long deliveryMillis) {
  static final FileLoad NONE = new FileLoad(0, 0, 0, 0);

  int open() {
    return targets - decided;
  }
}
