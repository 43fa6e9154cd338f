package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Newton's method on the branch distances, with slopes from finite differences. It moves all genes
 * at once, and so solves smooth systems of narrow bands in a few batches. It may pass through less
 * fit individuals.
 */
@NullMarked
final class NewtonMove {
  private static final int MAX_ITERATIONS = 16;
  private static final double PROGRESS = 0.9;

  /** Multiples of Newton's step: a little more enters a band, and less helps in a bend. */
  private static final double[] FACTORS = {1, 1.0001, 1.01, 1.2, 2, 0.9, 0.5, 0.25, 0.1};

  /** A satisfied branch has no slope. It keeps its last one for so many iterations. */
  private static final int MEMORY = 2;

  /** A gradient is dropped if less than this part of it is independent of the earlier ones. */
  private static final double MIN_INDEPENDENT = 1e-6;

  private static final double MIN_INDEPENDENT_IF_OLD = 0.05;

  private final Subproblem problem;
  private final SearchRun run;

  /** The newest first. */
  private final List<Gradient> gradients = new ArrayList<>();

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Gradient(int branch, double[] slopes, double length, int iteration) {}

  private NewtonMove(Subproblem problem) {
    this.problem = problem;
    this.run = problem.run();
  }

  /** The individual at which the iteration ends; it may be less fit than the start. */
  static Individual from(Individual start, Subproblem problem) {
    return new NewtonMove(problem).iterate(start);
  }

  private Individual iterate(Individual start) {
    Individual current = start;
    for (int iteration = 0; iteration < MAX_ITERATIONS && !problem.endsAt(current); iteration++) {
      measureGradients(current, iteration);
      if (gradients.isEmpty()) {
        break;
      }
      Individual next =
          problem.evaluate(candidates(current, step(current))).stream()
              .min(
                  Comparator.comparingDouble(this::residual)
                      .thenComparing(Comparator.naturalOrder()))
              .orElse(current);
      if (!next.isHit() && residual(next) >= residual(current) * PROGRESS) {
        break;
      }
      current = next;
    }
    return current;
  }

  private void measureGradients(Individual here, int iteration) {
    int[] genes = run.influence().nonOptimalGenes(here);
    List<long[]> candidates = new ArrayList<>();
    for (int gene : genes) {
      candidates.add(here.with(gene, run.domain(gene).nudged(here.value(gene), 1)));
      candidates.add(here.with(gene, run.domain(gene).nudged(here.value(gene), -1)));
    }
    List<Individual> probes = problem.evaluate(candidates);
    gradients.removeIf(
        old -> here.distance(old.branch()) != 0 || old.iteration() < iteration - MEMORY);
    for (int branch : here.failing().stream().boxed().toList().reversed()) {
      double[] slopes = new double[here.values().length];
      for (int i = 0; i < probes.size(); i++) {
        int gene = genes[i / 2];
        double slope =
            (probes.get(i).distance(branch) - here.distance(branch))
                / run.domain(gene).difference(here.value(gene), probes.get(i).value(gene));
        // The flatter side has crossed the point at which the distance is 0.
        if (Double.isFinite(slope) && Math.abs(slope) > Math.abs(slopes[gene])) {
          slopes[gene] = slope;
        }
      }
      double length = Math.sqrt(dot(slopes, slopes));
      if (length > 0 && Double.isFinite(length)) {
        gradients.addFirst(new Gradient(branch, slopes, length, iteration));
      }
    }
  }

  /** The shortest step that makes the linearised distances 0, by Gram-Schmidt orthogonalisation. */
  private double[] step(Individual here) {
    double[] step = new double[here.values().length];
    List<double[]> basis = new ArrayList<>();
    for (Gradient gradient : gradients) {
      double[] own = gradient.slopes().clone();
      basis.forEach(earlier -> add(own, -dot(own, earlier) / dot(earlier, earlier), earlier));
      double distance = here.distance(gradient.branch());
      double threshold = distance == 0 ? MIN_INDEPENDENT_IF_OLD : MIN_INDEPENDENT;
      if (Math.sqrt(dot(own, own)) > threshold * gradient.length()) {
        add(step, -(distance + dot(gradient.slopes(), step)) / dot(own, own), own);
        basis.add(own);
      }
    }
    return step;
  }

  private List<long[]> candidates(Individual here, double[] step) {
    List<long[]> candidates = new ArrayList<>();
    for (double factor : FACTORS) {
      long[] values = here.values().clone();
      for (int gene = 0; gene < values.length; gene++) {
        if (step[gene] != 0) {
          values[gene] = run.domain(gene).plus(values[gene], factor * step[gene]);
        }
      }
      candidates.add(values);
    }
    return candidates;
  }

  /** How far the branches with a gradient are from being satisfied, in the units of the genes. */
  private double residual(Individual individual) {
    double sum = 0;
    for (Gradient gradient : gradients) {
      sum += individual.distance(gradient.branch()) / gradient.length();
    }
    return sum;
  }

  private static double dot(double[] first, double[] second) {
    double sum = 0;
    for (int i = 0; i < first.length; i++) {
      sum += first[i] * second[i];
    }
    return sum;
  }

  private static void add(double[] sum, double factor, double[] addend) {
    for (int i = 0; i < sum.length; i++) {
      sum[i] += factor * addend[i];
    }
  }
}
