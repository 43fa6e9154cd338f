package org.farkas.proof.query;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Where to look for a proof. Nothing is believed of it.
 *
 * @param iterations of each loop before one more stands for all that follow
 * @param invariants of loops, as a certificate lists them
 * @param window how many iterations in a row without any of the targets go before the one that
 *     stands for all that follow (k of k-induction); 0 if none does
 * @param guesses whether the checker looks for invariants of its own, too
 */
@NullMarked
public record Hints(int iterations, List<String> invariants, int window, boolean guesses) {
  private static final int GUESSING_ITERATIONS = 2;

  public Hints {
    invariants = List.copyOf(invariants);
  }

  public Hints(int iterations, List<String> invariants, int window) {
    this(iterations, invariants, window, false);
  }

  public Hints(int iterations, List<String> invariants) {
    this(iterations, invariants, 0);
  }

  /** Little is followed, and the checker looks for invariants of its own. */
  public static Hints guessing(List<String> invariants) {
    return new Hints(GUESSING_ITERATIONS, invariants, 0, true);
  }

  public Hints withoutWindow() {
    return new Hints(iterations, invariants);
  }
}
