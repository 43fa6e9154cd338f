package org.farkas.evolve.algorithms;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.farkas.evolve.fitness.BranchFitness;
import org.jspecify.annotations.NullMarked;

/** A candidate that was run. Nobody changes its arrays. The fitter of two is the lesser. */
@NullMarked
final class Individual implements Comparable<Individual> {
  private final long[] values;
  private final double[] measured;
  private final double[] distances;
  private final BranchFitness function;
  private final double fitness;

  Individual(long[] values, double[] distances, BranchFitness function) {
    this(values, distances, distances, function);
  }

  private Individual(long[] values, double[] measured, double[] distances, BranchFitness function) {
    this.values = values;
    this.measured = measured;
    this.distances = distances;
    this.function = function;
    this.fitness = function.total(distances);
  }

  /** The same run, with exactly these branches counted as satisfied whatever their distances. */
  Individual ignoring(BitSet branches) {
    double[] rest = measured.clone();
    for (int i = branches.nextSetBit(0); i >= 0; i = branches.nextSetBit(i + 1)) {
      rest[i] = 0;
    }
    return new Individual(values, measured, rest, function);
  }

  long[] values() {
    return values;
  }

  long value(int gene) {
    return values[gene];
  }

  /** A copy of the values in which one differs. */
  long[] with(int gene, long value) {
    long[] changed = values.clone();
    changed[gene] = value;
    return changed;
  }

  double[] distances() {
    return distances;
  }

  double distance(int branch) {
    return distances[branch];
  }

  double fitness() {
    return fitness;
  }

  /** What a branch adds to the fitness. */
  double share(int branch) {
    return function.share(distances, branch);
  }

  boolean isHit() {
    for (double distance : distances) {
      if (distance != 0) {
        return false;
      }
    }
    return true;
  }

  /** The branches that it does not satisfy. */
  BitSet failing() {
    BitSet failing = new BitSet();
    for (int branch = 0; branch < distances.length; branch++) {
      failing.set(branch, distances[branch] != 0);
    }
    return failing;
  }

  /** Whether it is fitter than another, and some distance is below a fraction of the other's. */
  boolean advancesOn(Individual other, double fraction) {
    return isFitterThan(other)
        && IntStream.range(0, distances.length)
            .anyMatch(branch -> distances[branch] < other.distances[branch] * fraction);
  }

  boolean isFitterThan(Individual other) {
    return compareTo(other) < 0;
  }

  /** The fitter of the two; this one if they are equally fit. */
  Individual orFitter(Individual other) {
    return other.isFitterThan(this) ? other : this;
  }

  /**
   * Normalising rounds away the differences between very large distances, and adding a level those
   * between very small ones. So ties are decided by the raw distances of the branches that count.
   */
  @Override
  public int compareTo(Individual other) {
    if (fitness != other.fitness) {
      return Double.compare(fitness, other.fitness);
    }
    return Arrays.equals(distances, other.distances)
        ? 0
        : Long.compare(magnitude(), other.magnitude());
  }

  /** The mean of the distances' bit patterns, which grow like logarithms. */
  private long magnitude() {
    long sum = 0;
    for (int branch = 0; branch < distances.length; branch++) {
      if (distances[branch] > 0 && share(branch) > 0) {
        sum += Double.doubleToLongBits(distances[branch]) / distances.length;
      }
    }
    return sum;
  }
}
