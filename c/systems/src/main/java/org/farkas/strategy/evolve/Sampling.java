package org.farkas.strategy.evolve;

import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.farkas.evolve.fitness.BranchFitness;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Gene;
import org.farkas.evolve.fitness.Problem;
import org.jspecify.annotations.NullMarked;

/** Two searches without a gradient, which come before the metaheuristics. */
@NullMarked
final class Sampling {
  private static final int BATCH = 2_048;
  private static final long MAX_ENUMERATED = 1 << 17;
  private static final int PATIENCE = 12;

  private final Problem problem;
  private final BranchFitness fitness;
  private long[] best;
  private int fruitless;
  private double bestFitness = Double.POSITIVE_INFINITY;

  Sampling(Problem problem, long[] start) {
    this.problem = problem;
    this.fitness = FitnessFunction.APPROACH_LEVEL.of(problem.branches());
    this.best = start;
  }

  long[] best() {
    return best;
  }

  /** Whether {@link #climb} was cut by the budget while it still made progress. */
  boolean improving() {
    return fruitless < PATIENCE;
  }

  boolean hit() {
    return bestFitness == 0;
  }

  /** Tries all values of the genes that matter, if they have about 16 bits; says whether it did. */
  boolean enumerate() {
    List<Integer> genes =
        problem.branches().stream().flatMap(each -> each.genes().stream()).distinct().toList();
    double size = 1;
    for (int index : genes) {
      Gene gene = problem.genes().get(index);
      size *=
          gene.kind() == Gene.Kind.INTEGER
              ? (double) gene.greatest() - (double) gene.least() + 1
              : Double.POSITIVE_INFINITY;
    }
    if (size > MAX_ENUMERATED) {
      return false;
    }
    long[] start = best;
    for (long from = 0; from < size && !hit() && !problem.exhausted(); from += BATCH) {
      offer(
          LongStream.range(from, Math.min((long) size, from + BATCH))
              .mapToObj(number -> numbered(start, genes, number))
              .toList());
    }
    return true;
  }

  private long[] numbered(long[] start, List<Integer> genes, long number) {
    long[] candidate = start.clone();
    long rest = number;
    for (int index : genes) {
      Gene gene = problem.genes().get(index);
      long values = gene.greatest() - gene.least() + 1;
      candidate[index] = gene.least() + rest % values;
      rest /= values;
    }
    return candidate;
  }

  /** Replaces single values of the best candidate, as long as that helps. It finds delimiters. */
  void climb(RandomBreeder breeder, RandomGenerator random) {

    int size = Math.min(BATCH, 16 * best.length);
    int changed = 0;
    while (fruitless < PATIENCE && !hit() && !problem.exhausted()) {
      double before = bestFitness;
      long[] parent = best;
      int last = changed;
      offer(
          Stream.generate(
                  () ->
                      random.nextBoolean()
                          ? breeder.mutated(parent, random)
                          : changedAfter(last, breeder, random))
              .limit(size)
              .toList());
      changed = Arrays.equals(parent, best) ? changed : Arrays.mismatch(parent, best);
      fruitless = bestFitness < before - 1e-6 ? 0 : fruitless + 1;
    }
  }

  /** A parser reads from left to right, so the next useful change is near the last one. */
  private long[] changedAfter(int last, RandomBreeder breeder, RandomGenerator random) {
    long[] child = best.clone();
    int gene = Math.min(child.length - 1, last + 1 + random.nextInt(2));
    child[gene] = breeder.value(gene, random);
    return child;
  }

  private void offer(List<long[]> candidates) {
    List<double[]> distances = problem.distances(candidates);
    for (int i = 0; i < candidates.size(); i++) {
      double value = fitness.total(distances.get(i));
      if (value < bestFitness) {
        best = candidates.get(i);
        bestFitness = value;
      }
    }
  }
}
