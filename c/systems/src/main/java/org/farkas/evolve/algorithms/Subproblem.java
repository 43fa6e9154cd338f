package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** A part of a search in which some branches do not count and some genes must not change. */
@NullMarked
record Subproblem(SearchRun run, BitSet ignored, BitSet frozen) {
  /** With more genes than this, it pays to find out first which of them have an effect. */
  private static final int MAX_UNSCREENED = 4;

  private static final int PROBES = 4;

  Subproblem(SearchRun run) {
    this(run, new BitSet(), new BitSet());
  }

  /** The same, with further branches ignored and a further gene frozen. */
  Subproblem without(BitSet branches, int gene) {
    Subproblem smaller = new Subproblem(run, (BitSet) ignored.clone(), (BitSet) frozen.clone());
    smaller.ignored.or(branches);
    smaller.frozen.set(gene);
    return smaller;
  }

  /** Runs candidates in one batch; none once the search is over. */
  List<Individual> evaluate(List<long[]> candidates) {
    if (run.isOver()) {
      return List.of();
    }
    List<Individual> individuals = run.evaluate(candidates);
    return ignored.isEmpty() ? individuals : individuals.stream().map(this::view).toList();
  }

  /** Runs copies of an individual that differ in one gene. */
  List<Individual> evaluate(Individual base, int gene, LongStream values) {
    return evaluate(values.distinct().mapToObj(value -> base.with(gene, value)).toList());
  }

  /** An individual as this subproblem judges it. */
  Individual view(Individual individual) {
    return individual.ignoring(ignored);
  }

  /** Whether it makes up for the forced step of a gene. */
  boolean isRepair() {
    return !frozen.isEmpty();
  }

  boolean endsAt(Individual individual) {
    return individual.isHit() || run.isOver();
  }

  /**
   * The genes that may improve an individual, in random order. Of many genes, these are the ones
   * for which a few probes change the distance of a failing branch, and a sample of the rest.
   */
  List<Integer> promisingGenes(Individual individual) {
    List<Integer> genes = new ArrayList<>();
    Arrays.stream(run.influence().nonOptimalGenes(individual))
        .filter(gene -> !frozen.get(gene))
        .forEach(genes::add);
    Collections.shuffle(genes, run.random());
    return genes.size() <= MAX_UNSCREENED ? genes : screened(individual, genes);
  }

  private List<Integer> screened(Individual individual, List<Integer> genes) {
    List<long[]> candidates = new ArrayList<>();
    for (int gene : genes) {
      Domain domain = run.domain(gene);
      long value = individual.value(gene);
      candidates.add(individual.with(gene, domain.plus(value, 1)));
      candidates.add(individual.with(gene, domain.plus(value, -1)));
      candidates.add(individual.with(gene, domain.near(value, run.random())));
      candidates.add(individual.with(gene, domain.any(run.random())));
    }
    List<Individual> probes = evaluate(candidates);
    BitSet failing = individual.failing();
    List<Integer> improving = new ArrayList<>();
    List<Integer> effective = new ArrayList<>();
    List<Integer> rest = new ArrayList<>();
    for (int i = 0; i < probes.size() / PROBES; i++) {
      List<Individual> own = probes.subList(i * PROBES, (i + 1) * PROBES);
      if (Collections.min(own).isFitterThan(individual)) {
        improving.add(genes.get(i));
      } else if (own.stream().anyMatch(probe -> differ(probe, individual, failing))) {
        effective.add(genes.get(i));
      } else {
        rest.add(genes.get(i));
      }
    }
    if (improving.isEmpty()) {
      effective.addAll(
          rest.subList(0, Math.min(rest.size(), effective.isEmpty() ? MAX_UNSCREENED : 1)));
      return effective;
    }
    improving.addAll(effective.subList(0, Math.min(effective.size(), MAX_UNSCREENED)));
    return improving;
  }

  private static boolean differ(Individual first, Individual second, BitSet branches) {
    return branches.stream().anyMatch(branch -> first.distance(branch) != second.distance(branch));
  }
}
