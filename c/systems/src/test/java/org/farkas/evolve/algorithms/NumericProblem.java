package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.evolve.fitness.Branch;
import org.farkas.evolve.fitness.Breeder;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Gene;
import org.farkas.evolve.fitness.Optimiser;
import org.farkas.evolve.fitness.Problem;

/** A problem written in Java. It fails if a search runs a value outside a gene's domain. */
class NumericProblem implements Problem, Breeder {
  static final Gene DOUBLE = Gene.floating(Gene.Kind.DOUBLE, -Double.MAX_VALUE, Double.MAX_VALUE);
  static final Gene FLOAT = Gene.floating(Gene.Kind.FLOAT, -Float.MAX_VALUE, Float.MAX_VALUE);
  static final Gene LONG = Gene.integer(Long.MIN_VALUE, Long.MAX_VALUE);
  static final Gene INT = Gene.integer(Integer.MIN_VALUE, Integer.MAX_VALUE);

  private final List<Gene> genes;
  private final List<Branch> branches;
  private final Function<long[], double[]> function;
  int batches;
  long evaluations;

  /** Every gene may influence every branch. */
  NumericProblem(List<Gene> genes, Function<long[], double[]> function) {
    this.genes = genes;
    this.function = function;
    Set<Integer> all = Set.copyOf(IntStream.range(0, genes.size()).boxed().toList());
    this.branches =
        Stream.generate(() -> new Branch(all, genes.size(), 0.5))
            .limit(function.apply(new long[genes.size()]).length)
            .toList();
  }

  /** A problem whose function takes the numbers that the genes stand for. */
  static NumericProblem numeric(List<Gene> genes, Function<double[], double[]> function) {
    return new NumericProblem(
        genes,
        values -> {
          double[] numbers = new double[values.length];
          for (int i = 0; i < values.length; i++) {
            numbers[i] = genes.get(i).number(values[i]);
          }
          return function.apply(numbers);
        });
  }

  static double[] all(double... distances) {
    return distances;
  }

  static double less(double left, double right) {
    return left < right ? 0 : positive(left - right);
  }

  static double equal(double left, double right) {
    return left == right ? 0 : positive(Math.abs(left - right));
  }

  static double same(long left, long right) {
    long gap = Math.max(left, right) - Math.min(left, right);
    return gap < 0 ? 0x1p64 + (double) gap : (double) gap;
  }

  private static double positive(double gap) {
    return Double.isNaN(gap) ? Double.POSITIVE_INFINITY : Math.max(gap, Double.MIN_NORMAL);
  }

  Optimiser.Result search(Algorithm algorithm, FitnessFunction fitness, long budget, int seed) {
    return algorithm
        .optimiser(Set.of())
        .search(this, fitness.of(branches()), this, budget, new Random(seed));
  }

  boolean isHitBy(long[] candidate) {
    return Arrays.stream(function.apply(candidate)).allMatch(distance -> distance == 0);
  }

  @Override
  public List<Gene> genes() {
    return genes;
  }

  @Override
  public List<Branch> branches() {
    return branches;
  }

  @Override
  public List<double[]> distances(List<long[]> candidates) {
    batches++;
    evaluations += candidates.size();
    candidates.forEach(this::requireInDomain);
    return candidates.stream().map(function).toList();
  }

  private void requireInDomain(long[] candidate) {
    for (int i = 0; i < candidate.length; i++) {
      Gene gene = genes.get(i);
      long value = candidate[i];
      boolean valid =
          gene.kind() == Gene.Kind.INTEGER
              ? gene.least() <= value && value <= gene.greatest()
              : !Double.isNaN(gene.number(value)) && gene.nearest(gene.number(value)) == value;
      if (!valid) {
        throw new AssertionError(gene.number(value) + " is no value of " + gene);
      }
    }
  }

  @Override
  public boolean exhausted() {
    return false;
  }

  /** Integers are uniform. Half of the floating-point numbers have any magnitude at all. */
  @Override
  public List<long[]> population(int size, RandomGenerator random) {
    List<long[]> population = new ArrayList<>();
    while (population.size() < size) {
      population.add(genes.stream().mapToLong(gene -> draw(gene, random)).toArray());
    }
    return population;
  }

  private static long draw(Gene gene, RandomGenerator random) {
    if (gene.kind() == Gene.Kind.INTEGER) {
      return gene.equals(LONG)
          ? random.nextLong()
          : random.nextLong(gene.least(), gene.greatest() + 1);
    }
    int range = random.nextBoolean() ? 20 : gene.kind() == Gene.Kind.FLOAT ? 127 : 1023;
    return gene.nearest(Math.scalb(random.nextDouble(-1, 1), random.nextInt(-range, range)));
  }
}
