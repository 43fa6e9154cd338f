package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.farkas.evolve.fitness.Adaptation;
import org.jspecify.annotations.NullMarked;

/** One subpopulation of DCS-ET or EGAF. */
@NullMarked
final class Island {
  private static final double ELITE = 0.1;

  private final int number;
  private final Set<Adaptation> adaptations;
  private final SearchRun run;

  /** The fittest first. */
  private final List<Individual> members = new ArrayList<>();

  private double lastMeanFitness;

  Island(int number, List<Individual> first, Set<Adaptation> adaptations, SearchRun run) {
    this.number = number;
    this.adaptations = adaptations;
    this.run = run;
    admit(first);
    lastMeanFitness = meanFitness();
  }

  int size() {
    return members.size();
  }

  Individual fittest() {
    return members.getFirst();
  }

  void admit(List<Individual> newcomers) {
    members.addAll(newcomers);
    Collections.sort(members);
  }

  /** Removes the least fit members, and returns them. */
  List<Individual> removeWorst(int count) {
    List<Individual> tail = members.subList(size() - count, size());
    List<Individual> removed = List.copyOf(tail);
    tail.clear();
    return removed;
  }

  /** Removes random members, and returns them. */
  List<Individual> removeAny(int count) {
    List<Individual> removed = new ArrayList<>();
    while (removed.size() < count) {
      removed.add(members.remove(run.random().nextInt(size())));
    }
    return removed;
  }

  /** How much the mean fitness has fallen since the last call. */
  double takeProgress() {
    double before = lastMeanFitness;
    lastMeanFitness = meanFitness();
    return before - lastMeanFitness;
  }

  private double meanFitness() {
    return members.stream().mapToDouble(Individual::fitness).average().orElseThrow();
  }

  /** The candidates that will replace all but the elite. */
  List<long[]> offspring() {
    int count = size() - (int) Math.ceil(size() * ELITE);
    List<Individual> parents = Selection.byRank(members, count + count % 2, run.random());
    List<long[]> children = new ArrayList<>(count + 2);
    run.solved(fittest()).ifPresent(children::add);
    for (int i = 0; children.size() < count; i += 2) {
      Individual first = parents.get(i);
      Individual second =
          adaptations.contains(Adaptation.PAIRWISE_SELECTION)
              ? Selection.complement(first, members, run.random())
              : parents.get(i + 1);
      long[] main =
          adaptations.contains(Adaptation.CROSSOVER)
              ? Crossover.adaptive(first, second, run.influence())
              : Crossover.uniform(first, second, run);
      children.add(mutated(main, first, second));
      children.add(mutated(Crossover.uniform(first, second, run), first, second));
    }
    return children.subList(0, count);
  }

  /** The child has not been run, so each gene is judged in the parent that it comes from. */
  private long[] mutated(long[] child, Individual first, Individual second) {
    int[] genes = run.influence().relevantGenes().clone();
    int count = genes.length;
    if (adaptations.contains(Adaptation.MUTATION_RATE)) {
      count = 0;
      for (int gene : run.influence().relevantGenes()) {
        if (!run.influence().isOptimal(child[gene] == first.value(gene) ? first : second, gene)) {
          genes[count++] = gene;
        }
      }
    }
    for (int i = 0; i < count; i++) {
      if (run.random().nextInt(count) == 0) {
        int gene = genes[i];
        Individual parent = child[gene] == first.value(gene) ? first : second;
        child[gene] =
            adaptations.contains(Adaptation.MUTATION_VALUE)
                ? Mutation.adaptive(gene, parent, adaptations.contains(Adaptation.EXTRA_STEPS), run)
                : Mutation.breeder(child[gene], run.domain(gene), number, run.random());
      }
    }
    return child;
  }
}
