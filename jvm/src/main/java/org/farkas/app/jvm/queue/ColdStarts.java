package org.farkas.app.jvm.queue;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The time that the new JVMs of one module take, beyond that of its suites. The first deliveries
 * bear it, so it must not count towards the measured cost of a suite. Safe for several threads.
 */
@NullMarked
public final class ColdStarts {
  private final long millis;
  private @Nullable String bearer;
  private long unspentMillis;

  /** Each processor needs its own JVMs, which take about {@code millis} to start. */
  public ColdStarts(long millis, int processors) {
    this.millis = millis;
    this.unspentMillis = millis * processors / 2; // few modules need all kinds on all processors
  }

  /** What a class must keep for them. The first class of the module does so for all. */
  synchronized long reserveOf(String className) {
    return finalTrialOf(className) > 0 ? unspentMillis : 0;
  }

  /** The same for the new JVMs of the final trial, as processor time. */
  synchronized long finalTrialOf(String className) {
    bearer = bearer == null ? className : bearer;
    return bearer.equals(className) ? millis : 0;
  }

  /** The part that they explain of the time by which a delivery has exceeded its estimate. */
  synchronized long explain(long excessMillis) {
    long part = Math.clamp(excessMillis, 0, unspentMillis);
    unspentMillis -= part;
    return part;
  }
}
