package org.farkas.evolve.algorithms;

import java.util.Arrays;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * Optimises one gene. The first batch has steps of all sizes. Later batches subdivide the interval
 * around the best value, and try the values at which secants say that a distance vanishes.
 */
@NullMarked
final class LineSearch {
  private static final int MAX_ENUMERATED = 256;
  private static final int RANDOM_VALUES = 8;
  private static final int SUBDIVISIONS = 8;
  private static final int MAX_SECANT_BRANCHES = 4;
  private static final int MAX_BATCHES = 30;
  private static final int IDLE_BATCHES = 2;

  /** Smaller relative changes of a distance are mostly rounding errors. */
  private static final double MIN_SECANT_CHANGE = 1e-6;

  private final Domain domain;
  private final int gene;

  /** The individuals on the line, by the position of the gene's value. */
  private final NavigableMap<Long, Individual> line = new TreeMap<>();

  private LineSearch(Domain domain, int gene) {
    this.domain = domain;
    this.gene = gene;
  }

  /** The best individual found that differs from the start in at most this gene. */
  static Individual along(int gene, Individual start, Subproblem problem) {
    return new LineSearch(problem.run().domain(gene), gene).from(start, problem);
  }

  /**
   * Values at all distances from one: powers of two for integers; for floating-point numbers, steps
   * in units in the last place, steps of typical magnitudes, and round numbers.
   */
  static LongStream steps(long value, Domain domain, RandomGenerator random) {
    if (domain.span() < MAX_ENUMERATED) {
      return domain.values();
    }
    LongStream.Builder values = LongStream.builder();
    for (double step = 1;
        step <= domain.span();
        step *= domain.isInteger() ? 2 : random.nextDouble(2, 6)) {
      values.add(domain.stepped(value, step)).add(domain.stepped(value, -step));
    }
    double number = domain.number(value);
    if (!domain.isInteger()) {
      for (int exponent = Domain.LEAST_TYPICAL_EXPONENT;
          exponent < Domain.GREATEST_TYPICAL_EXPONENT;
          exponent += 2) {
        double step = Math.scalb(random.nextDouble(1, 4), exponent);
        values.add(domain.plus(value, step)).add(domain.plus(value, -step));
      }
      values.add(domain.nearest(Math.rint(number))).add(domain.nearest((float) number));
    }
    values.add(domain.nearest(0)).add(domain.nearest(-number));
    for (int i = 0; i < RANDOM_VALUES; i++) {
      values.add(domain.any(random));
    }
    return values.build();
  }

  private Individual from(Individual start, Subproblem problem) {
    Individual best = start;
    line.put(position(start), start);
    LongStream values = steps(start.value(gene), domain, problem.run().random());
    int idle = 0;
    for (int batch = 0;
        batch < MAX_BATCHES && idle < IDLE_BATCHES && !problem.endsAt(best);
        batch++) {
      Individual before = best;
      for (Individual probe :
          problem.evaluate(
              start, gene, values.filter(value -> !line.containsKey(domain.position(value))))) {
        line.put(position(probe), probe);
        best = best.orFitter(probe);
      }
      idle = best.isFitterThan(before) ? 0 : idle + 1;
      LongStream.Builder next = LongStream.builder();
      refine(best, line.headMap(position(best), false).descendingMap().values(), next);
      refine(best, line.tailMap(position(best), false).values(), next);
      values = next.build();
    }
    return best;
  }

  /** Proposes values from the individuals on one side of the best, the nearest first. */
  private void refine(Individual best, Collection<Individual> side, LongStream.Builder values) {
    long value = best.value(gene);
    Optional<Individual> different = side.stream().filter(best::isFitterThan).findFirst();
    if (different.isPresent()) {
      long other = different.get().value(gene);
      for (int i = 1; i < SUBDIVISIONS; i++) {
        values.add(domain.stepped(value, domain.steps(value, other) / SUBDIVISIONS * i));
      }
      values.add(domain.plus(value, domain.difference(value, other) / 2));
    }
    best.failing().stream()
        .filter(branch -> Double.isFinite(best.distance(branch)))
        .mapToObj(branch -> secantRoots(best, side, branch))
        .filter(roots -> roots.length > 0)
        .limit(MAX_SECANT_BRANCHES)
        .flatMapToLong(Arrays::stream)
        .forEach(values);
  }

  private long[] secantRoots(Individual best, Collection<Individual> side, int branch) {
    long value = best.value(gene);
    double here = best.distance(branch);
    for (Individual other : side) {
      double there = other.distance(branch);
      if (Double.isFinite(there) && Math.abs(there - here) > here * MIN_SECANT_CHANGE) {
        double gap = domain.difference(value, other.value(gene));
        long root = domain.plus(value, gap * (here / (here - there)));
        // The distance of an equality has no sign, so its root may also lie between the two.
        long between = domain.plus(value, gap * (here / (here + there)));
        return new long[] {root, domain.stepped(root, 1), domain.stepped(root, -1), between};
      }
    }
    return new long[0];
  }

  private long position(Individual individual) {
    return domain.position(individual.value(gene));
  }
}
