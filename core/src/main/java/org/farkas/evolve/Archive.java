package org.farkas.evolve;

import java.util.BitSet;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Keeps the cheapest test for each covered goal. */
@NullMarked
public final class Archive<T> {
  private final Map<Integer, Evaluation<T>> best = new TreeMap<>();
  private final BitSet open = new BitSet();
  private final IntUnaryOperator acceptableCost;

  /**
   * An empty archive.
   *
   * @param acceptableCost by goal; it stays open until a test of at most this cost covers it
   */
  public Archive(BitSet goals, IntUnaryOperator acceptableCost) {
    this.acceptableCost = acceptableCost;
    open.or(goals);
  }

  /** Keeps the test for the goals that it covers first or more cheaply. */
  public void offer(Evaluation<T> run) {
    BitSet covered = run.covered();
    for (int goal = covered.nextSetBit(0); goal >= 0; goal = covered.nextSetBit(goal + 1)) {
      Evaluation<T> kept = best.get(goal);
      if (kept == null || run.cost() < kept.cost()) {
        best.put(goal, run);
        if (run.cost() <= acceptableCost.applyAsInt(goal)) {
          open.clear(goal);
        }
      }
    }
  }

  /** Opens a goal again, because its test does not cover it any more. */
  public void withdraw(int goal) {
    best.remove(goal);
    open.set(goal);
  }

  /** Stops the search for a goal that no test can cover. A test that does is still kept. */
  public void close(int goal) {
    open.clear(goal);
  }

  /** The open goals; callers must not change the set. */
  public BitSet open() {
    return open;
  }

  /** By goal, in ascending order, its test. */
  public Map<Integer, Evaluation<T>> tests() {
    return Collections.unmodifiableMap(best);
  }
}
