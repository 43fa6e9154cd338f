package org.farkas.testcase;

import org.jspecify.annotations.NullMarked;

/**
 * Where a test leaves a function that does not return by itself.
 *
 * @param stubCall the run ends in this call of any stub, counted from 1; 0 for none
 * @param timer whether a timer ends the run, for a loop that calls no stub
 */
@NullMarked
public record Stop(int stubCall, boolean timer) {
  /** The function runs to its own end. */
  public static final Stop NONE = new Stop(0, false);

  /** The function ends up in a loop that changes nothing, such as {@code while (1) {}}. */
  public static final Stop WHEN_IDLE = new Stop(0, true);

  public static Stop inStubCall(int call) {
    return new Stop(call, false);
  }

  public boolean none() {
    return equals(NONE);
  }
}
