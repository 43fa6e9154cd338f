package org.farkas.schedule;

import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/** A search that a {@link TimeSliceScheduler} advances in time slices, in any language. */
@NullMarked
public interface Schedulable extends AutoCloseable {
  /**
   * Works until the budget ends, or until a good point to let other searches run.
   *
   * @return whether anything is left to try
   */
  boolean advance(Budget budget);

  /** Whether it is advanced only once, before all other searches. */
  default boolean goesFirst() {
    return false;
  }

  /** Whether it gets time slices only while a search of another kind has work left. */
  default boolean onlyAssists() {
    return false;
  }

  /**
   * Whether it starts to work at once, however large the unit is. On a large unit, the other
   * searches wait until the cheap ones stall.
   */
  default boolean isCheap() {
    return false;
  }

  /**
   * How much time each of the other searches gets before this one starts; or it before them, if
   * negative.
   */
  default long joinsAfterMillis() {
    return 0;
  }

  /**
   * The weight of the time in which it decides nothing. A weight below 1 suits a search that
   * prepares for long and then decides many targets.
   */
  default double chargedInVain() {
    return 1;
  }

  /**
   * Frees its pending work because memory is short, and keeps its results. Afterwards nothing is
   * left to try. It is never called during {@link #advance}.
   *
   * @return whether there was anything to free
   */
  default boolean release() {
    return false;
  }

  @Override
  default void close() {}
}
