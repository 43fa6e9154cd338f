package org.farkas.evolve;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Runs a test and measures its distance to each of several numbered goals. */
@NullMarked
public interface Fitness<T> {
  int goals();

  /** The goals that control whether a goal is reached; none if every run of its unit reaches it. */
  List<Integer> parents(int goal);

  /**
   * Runs tests, and returns an evaluation for each.
   *
   * @param open the goals that are not covered yet; distances to the others are not needed
   */
  List<Evaluation<T>> evaluate(List<T> tests, BitSet open);
}
