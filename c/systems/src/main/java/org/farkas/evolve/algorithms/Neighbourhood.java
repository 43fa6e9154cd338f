package org.farkas.evolve.algorithms;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** How annealing and the plain evolutionary algorithm change a value. */
@NullMarked
enum Neighbourhood {
  /** Uniformly within 1 % of the domain's width (Sakti, 2014, chapter 6); for small domains. */
  ONE_PERCENT,
  /** By a step of any order of magnitude. */
  ALL_SCALES;

  /** Changes one relevant gene in place, and then each time another with probability one half. */
  void mutate(long[] values, SearchRun run) {
    RandomGenerator random = run.random();
    int[] genes = run.influence().relevantGenes();
    do {
      int gene = genes[random.nextInt(genes.length)];
      Domain domain = run.domain(gene);
      values[gene] =
          switch (domain.isWide() ? ALL_SCALES : this) {
            case ONE_PERCENT ->
                domain.plus(
                    values[gene], random.nextDouble(-1, 1) * Math.max(1, domain.width() / 100));
            case ALL_SCALES -> domain.near(values[gene], random);
          };
    } while (random.nextBoolean());
  }
}
