package org.farkas.evolve.algorithms;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.farkas.evolve.fitness.Branch;
import org.jspecify.annotations.NullMarked;

/** Which genes influence which branches (Sakti, 2014, chapter 7). */
@NullMarked
final class InfluenceMatrix {
  private final int[][] genesOfBranch;
  private final int[][] branchesOfGene;
  private final int[] relevant;

  /** A branch that names no genes may depend on any of them. */
  InfluenceMatrix(int genes, List<Branch> branches) {
    genesOfBranch =
        branches.stream()
            .map(
                branch ->
                    IntStream.range(0, genes)
                        .filter(gene -> branch.genes().isEmpty() || branch.genes().contains(gene))
                        .toArray())
            .toArray(int[][]::new);
    branchesOfGene = new int[genes][];
    Arrays.setAll(
        branchesOfGene,
        gene ->
            IntStream.range(0, branches.size())
                .filter(branch -> Arrays.binarySearch(genesOfBranch[branch], gene) >= 0)
                .toArray());
    relevant = IntStream.range(0, genes).filter(gene -> branchesOfGene[gene].length > 0).toArray();
  }

  /** The genes that influence any branch. */
  int[] relevantGenes() {
    return relevant;
  }

  int[] branchesOf(int gene) {
    return branchesOfGene[gene];
  }

  /** The genes that influence a branch that an individual fails; the others are optimal. */
  int[] nonOptimalGenes(Individual individual) {
    int[] genes = new int[relevant.length];
    int count = 0;
    for (int gene : relevant) {
      if (!isOptimal(individual, gene)) {
        genes[count++] = gene;
      }
    }
    return Arrays.copyOf(genes, count);
  }

  boolean isOptimal(Individual individual, int gene) {
    for (int branch : branchesOfGene[gene]) {
      if (individual.distance(branch) != 0) {
        return false;
      }
    }
    return true;
  }

  /** The fitness of each gene: every branch divides its share equally among its genes. */
  double[] geneFitness(Individual individual) {
    double[] fitness = new double[branchesOfGene.length];
    for (int branch = 0; branch < genesOfBranch.length; branch++) {
      if (individual.distance(branch) != 0) {
        double part = individual.share(branch) / genesOfBranch[branch].length;
        for (int gene : genesOfBranch[branch]) {
          fitness[gene] += part;
        }
      }
    }
    return fitness;
  }
}
