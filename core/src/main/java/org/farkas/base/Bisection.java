package org.farkas.base;

import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;

/** Finds a small number with few trials, where small numbers are cheap to try. */
@NullMarked
public final class Bisection {
  private Bisection() {}

  /** The least number from 1 that is enough, given that {@code most} and all between them are. */
  public static int least(int most, IntPredicate enough) {
    int low = 1;
    int high = most;
    while (low < high) {
      int middle = Math.min(2 * low, (low + high) / 2);
      if (enough.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return high;
  }
}
