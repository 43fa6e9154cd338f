package org.farkas.evolve.fitness;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Turns the branch distances of a run into one number to minimise; 0 means that the target is hit.
 */
@NullMarked
public enum FitnessFunction {
  /** f_AL: the approach level and the distance of the first branch that fails. */
  APPROACH_LEVEL("al"),
  /** f_SE: the sum of all distances, executed or not (Baars et al., 2011). */
  SYMBOLICALLY_ENHANCED("se"),
  /** A royal road without a bonus: f_SE with distances that are scaled as in f_RR. */
  SYMBOLIC_SCALED("se-scaled"),
  /** f_SEL: f_SE, weighted by the branches' levels. */
  SYMBOLIC_WITH_LEVELS("sel"),
  /** f_DC: the same, weighted by their difficulty coefficients. */
  DIFFICULTY_COEFFICIENT("dc"),
  /** f_DL as printed: each failing branch adds its difficulty level. */
  DIFFICULTY_LEVEL("dl"),
  /** A royal road: f_DL with the number of branches in place of each level. */
  FLAT_LEVEL("dl-flat"),
  /** f_DL with levels so far apart that a harder branch outweighs all easier ones. */
  LEXICOGRAPHIC("dl-lexicographic"),
  /** f_RR: difficulty levels, and distances that are scaled before they are normalised. */
  ROYAL_ROAD("rr"),
  /** f_RR with the number of branches in place of each level. */
  FLAT_ROYAL_ROAD("rr-flat");

  /** Higher ranks share one level, so that the sum of the levels stays finite. */
  private static final int MAX_DOUBLINGS = 900;

  private final String label;

  FitnessFunction(String label) {
    this.label = label;
  }

  /** The value of {@code --fitness}. */
  public String label() {
    return label;
  }

  /** This function for the branches of a target. */
  public BranchFitness of(List<Branch> branches) {
    int count = branches.size();
    double[] difficulty = branches.stream().mapToDouble(Branch::difficulty).toArray();
    double[] levels = levels(branches, this == LEXICOGRAPHIC);
    return (distances, i) -> {
      if (distances[i] == 0) {
        return 0;
      }
      double near = normalised(distances[i]);
      double scaled = normalised(distances[i] * difficulty[i]);
      return switch (this) {
        case APPROACH_LEVEL -> isFirstFailing(distances, i) ? count - i + near : 0;
        case SYMBOLICALLY_ENHANCED -> near;
        case SYMBOLIC_WITH_LEVELS -> (count - i) * near;
        case DIFFICULTY_COEFFICIENT -> difficulty[i] * near;
        case DIFFICULTY_LEVEL, LEXICOGRAPHIC -> levels[i] + near;
        case FLAT_LEVEL -> count + near;
        case SYMBOLIC_SCALED -> scaled;
        case ROYAL_ROAD -> levels[i] + scaled;
        case FLAT_ROYAL_ROAD -> count + scaled;
      };
    };
  }

  /** Looks backwards, so that the sum over all branches takes linear time. */
  private static boolean isFirstFailing(double[] distances, int branch) {
    for (int i = branch - 1; i >= 0; i--) {
      if (distances[i] != 0) {
        return false;
      }
    }
    return true;
  }

  /** Maps a distance into [0, 1] (Arcuri, 2010). */
  public static double normalised(double distance) {
    return Double.isFinite(distance) ? distance / (distance + 1) : 1;
  }

  /** The difficulty level DL of each branch; of equally hard ones the outer ranks higher. */
  public static double[] levels(List<Branch> branches, boolean lexicographic) {
    int count = branches.size();
    List<Integer> easiestFirst =
        IntStream.range(0, count)
            .boxed()
            .sorted(
                Comparator.comparingDouble((Integer i) -> branches.get(i).difficulty())
                    .thenComparing(Comparator.reverseOrder()))
            .toList();
    double[] levels = new double[count];
    for (int rank = 0; rank < count; rank++) {
      int doublings = Math.min(rank, MAX_DOUBLINGS);
      levels[easiestFirst.get(rank)] =
          lexicographic
              ? Math.scalb(count + 1.0, doublings) - 1
              : rank == 0 ? count : Math.scalb(count + 1.0, doublings - 1);
    }
    return levels;
  }
}
