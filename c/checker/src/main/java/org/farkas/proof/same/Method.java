package org.farkas.proof.same;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How a proof treats loops and calls. It is a hint, and no choice makes a false claim pass.
 *
 * @param inlines whether unchanged callees are followed too
 * @param bound how often loops are unrolled; 0 for an induction
 * @param relates whether an induction also tries bounds and linear relations as invariants
 * @param oldAhead whether the old version makes one iteration, or recursive call, before that
 * @param loop the number of the only loop that is ahead, from 1; 0 for all
 */
@NullMarked
public record Method(
    boolean inlines, int bound, boolean relates, boolean oldAhead, boolean newAhead, int loop) {
  /** Enough for most changes that keep the loops. */
  public static final Method IN_STEP = new Method(false, 0, false, false, false, 0);

  /** What to try after that, the likeliest first. */
  public static final List<Method> OTHERS =
      List.of(
          new Method(true, 0, false, false, false, 0),
          new Method(true, 5, false, false, false, 0),
          new Method(false, 0, true, false, false, 0),
          new Method(false, 0, true, true, false, 0),
          new Method(false, 0, true, false, true, 0),
          new Method(true, 33, false, false, false, 0),
          new Method(false, 0, true, true, true, 0),
          new Method(false, 0, true, true, false, 1),
          new Method(false, 0, true, false, true, 1),
          new Method(false, 0, true, true, false, 2),
          new Method(false, 0, true, false, true, 2));

  boolean isAhead(boolean old, int number) {
    return (old ? oldAhead : newAhead) && (loop == 0 || loop == number);
  }
}
