package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Moves all genes at once, along the line through two individuals (Hooke and Jeeves, 1961). */
@NullMarked
final class PatternMove {
  private static final int LEAST_EXPONENT = -3;
  private static final int GREATEST_EXPONENT = 16;

  private PatternMove() {}

  /** The best individual found on the line; {@code base} if none is fitter. */
  static Individual best(Individual base, Individual other, Subproblem problem) {
    if (problem.endsAt(base) || Arrays.equals(base.values(), other.values())) {
      return base;
    }
    SearchRun run = problem.run();
    List<long[]> candidates = new ArrayList<>();
    for (int exponent = LEAST_EXPONENT; exponent <= GREATEST_EXPONENT; exponent++) {
      candidates.add(point(base, other, Math.scalb(-1.0, exponent), run));
    }
    candidates.add(point(base, other, 0.5, run));
    for (int branch : base.failing().stream().toArray()) {
      double root = root(base, other, branch);
      if (Double.isFinite(root)) {
        candidates.add(point(base, other, root, run));
        // Whole multiples of the step keep linear equalities between integers.
        candidates.add(point(base, other, Math.floor(root), run));
        candidates.add(point(base, other, Math.ceil(root), run));
      }
    }
    return problem.evaluate(candidates).stream().reduce(base, Individual::orFitter);
  }

  /** The factor at which the secant of a branch's distance is 0; not finite if there is none. */
  static double root(Individual base, Individual other, int branch) {
    return base.distance(branch) / (base.distance(branch) - other.distance(branch));
  }

  /** The point {@code base + factor * (other - base)}. */
  static long[] point(Individual base, Individual other, double factor, SearchRun run) {
    long[] values = base.values().clone();
    for (int gene : run.influence().relevantGenes()) {
      if (values[gene] != other.value(gene)) {
        Domain domain = run.domain(gene);
        values[gene] =
            domain.plus(values[gene], factor * domain.difference(values[gene], other.value(gene)));
      }
    }
    return values;
  }
}
