package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The alternating variable method (Korel, 1990) for integers and floating-point numbers, with
 * restarts. Each attempt is a {@link Descent} to a local optimum.
 */
@NullMarked
final class AlternatingVariableMethod extends Metaheuristic {
  /** The candidates among which a start is chosen. */
  private static final int STARTS = 32;

  @Override
  Result search(SearchRun run) {
    return run.repeat(() -> new Descent(run).from(start(run)));
  }

  /**
   * The best of many fresh candidates tends to lie in the same basin each time. So later starts may
   * also be a random one, or the best so far with fresh values for some non-optimal genes.
   */
  private static Individual start(SearchRun run) {
    int kind = run.evaluations() == 0 ? 0 : run.random().nextInt(3);
    List<long[]> candidates = new ArrayList<>(run.freshCandidates(STARTS));
    if (kind == 1) {
      candidates.replaceAll(fresh -> perturbed(run.best(), fresh, run));
    }
    List<Individual> starts = run.evaluate(candidates);
    if (kind > 0) {
      Collections.shuffle(starts, run.random());
      starts = starts.subList(0, 2);
    }
    return Collections.min(starts);
  }

  private static long[] perturbed(Individual best, long[] fresh, SearchRun run) {
    long[] values = best.values().clone();
    int[] genes = run.influence().nonOptimalGenes(best);
    int changes = genes.length == 0 ? 0 : 1 + run.random().nextInt(genes.length);
    for (int i = 0; i < changes; i++) {
      int gene = genes[run.random().nextInt(genes.length)];
      values[gene] = run.random().nextBoolean() ? fresh[gene] : run.domain(gene).any(run.random());
    }
    return values;
  }
}
