package org.farkas.job.queue;

import org.jspecify.annotations.NullMarked;

/** Corrects the estimates for one kind of work by its times in this run. Thread-safe. */
@NullMarked
final class Pace {
  /** The first measurements include the start of the JVM, so the estimates count like this much. */
  private static final double TRUST_MILLIS = 3_000;

  private double estimated = TRUST_MILLIS;
  private double measured = TRUST_MILLIS;

  synchronized void add(long estimatedMillis, long measuredMillis) {
    if (estimatedMillis > 0) {
      estimated += (double) estimatedMillis;
      measured += (double) measuredMillis;
    }
  }

  synchronized long expectedMillis(long estimatedMillis) {
    return (long) ((double) estimatedMillis * measured / estimated);
  }
}
