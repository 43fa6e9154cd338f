package org.farkas.evolve;

import java.util.BitSet;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A test that was run.
 *
 * @param test may be shorter than the test that was given, or carry what its run showed
 * @param distances by goal, a positive distance; goals that the run did not approach are missing
 * @param cost decides between tests that are otherwise equal; lower is better
 */
@NullMarked
public record Evaluation<T>(T test, BitSet covered, Map<Integer, Double> distances, int cost) {
  public double distance(int goal) {
    return covered.get(goal) ? 0 : distances.getOrDefault(goal, Double.POSITIVE_INFINITY);
  }
}
