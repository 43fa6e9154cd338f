package org.farkas.testcase;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Runs many variants of one test natively, in one process, and measures how near each comes to some
 * branches. The runs are no evidence: a candidate must still be confirmed. One thread at a time.
 */
@NullMarked
public interface DistanceRunner extends AutoCloseable {
  /** The most branches of a batch. */
  int MAX_BRANCHES = 64;

  /** The bytes of a test that a candidate replaces. */
  record Cell(int object, long offsetBytes, int sizeBytes) {}

  /** An outcome that a run should have. */
  sealed interface Outcome {}

  record OfCondition(int condition, boolean value) implements Outcome {}

  /** A switch has an operand in this range. */
  record OfSwitch(int switchId, long low, long high) implements Outcome {}

  /**
   * What all candidates of a batch share.
   *
   * @param precondition a candidate for which this function returns 0 reaches nothing
   * @param forced whether a second run, which is forced along the outcomes, measures those that the
   *     first did not reach
   */
  record Batch(
      InputVector base,
      List<Cell> cells,
      List<Outcome> outcomes,
      Optional<String> precondition,
      boolean forced) {}

  /**
   * The measurements.
   *
   * @param distances for each candidate and outcome: infinity if not reached, positive if missed,
   *     negative if taken; the magnitude is the distance to the other outcome
   * @param crashes how many candidates ended their process
   * @param marks how many conditions all runs evaluated
   */
  record Distances(List<double[]> distances, int crashes, long marks) {}

  /** Runs candidates, each with the bits of every cell. */
  Distances run(Batch batch, List<long[]> candidates);

  @Override
  void close();
}
