package org.farkas.strategy.evolve;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.evolve.fitness.Branch;
import org.farkas.evolve.fitness.Gene;
import org.farkas.evolve.fitness.Problem;
import org.farkas.testcase.DistanceRunner;
import org.jspecify.annotations.NullMarked;

/**
 * The search for one chain of outcomes over the genes of one test. The code tells which genes
 * influence a branch. Samples add those that act through memory, and measure its tightness.
 */
@NullMarked
final class NativeProblem implements Problem {
  private static final int SAMPLES = 256;
  private static final int PROBED_SAMPLES = 6;
  private static final long BATCH_NANOS = 400_000;
  private static final long CANDIDATE_NANOS = 1_500;
  private static final long STEP_NANOS = 12;

  private final DistanceRunner runner;
  private final Genome genome;
  private final Budget budget;
  private final List<Branch> branches = new ArrayList<>();
  private DistanceRunner.Batch batch;
  private boolean flat;

  NativeProblem(
      DistanceRunner runner,
      Genome genome,
      List<DistanceRunner.Outcome> outcomes,
      Optional<String> precondition,
      Budget budget) {
    this.runner = runner;
    this.genome = genome;
    this.budget = budget;
    this.batch =
        new DistanceRunner.Batch(genome.base(), genome.cells(), outcomes, precondition, true);
  }

  /** Measures the branches. Call it once, before a search. */
  void measure(StaticInfluence code, RandomBreeder breeder, RandomGenerator random) {
    List<long[]> samples = new ArrayList<>(breeder.population(SAMPLES, random));
    samples.set(0, breeder.start());
    List<double[]> distances = signed(samples);
    int count = batch.outcomes().size();
    List<Set<Integer>> influence =
        Stream.<Set<Integer>>generate(TreeSet::new).limit(count).toList();
    List<Integer> deepest =
        IntStream.range(0, SAMPLES)
            .boxed()
            .sorted(
                Comparator.comparingLong(
                    i -> Arrays.stream(distances.get(i)).filter(Double::isInfinite).count()))
            .limit(PROBED_SAMPLES)
            .toList();
    List<long[]> variants = new ArrayList<>();
    int genes = genes().size();
    for (int i = 0; i < PROBED_SAMPLES * genes; i++) {
      variants.add(samples.get(deepest.get(i / genes)).clone());
      variants.getLast()[i % genes] = breeder.value(i % genes, random);
    }
    List<double[]> varied = signed(variants);
    for (int branch = 0; branch < count; branch++) {
      for (int i = 0; i < varied.size(); i++) {
        if (varied.get(i)[branch] != distances.get(deepest.get(i / genes))[branch]) {
          influence.get(branch).add(i % genes);
        }
      }
      int at = branch;
      double satisfied =
          distances.stream().filter(each -> each[at] <= 0).count() / (double) SAMPLES;
      Set<Integer> own = influence.get(branch);
      flat |= own.isEmpty() && satisfied == 0;
      code.parameters(batch.outcomes().get(branch)).map(genome::genesOf).ifPresent(own::addAll);
      // Without a known influence, the branch tests a flag that any gene may set.
      if (own.isEmpty() && satisfied < 1) {
        IntStream.range(0, genes).forEach(own::add);
      }
      branches.add(new Branch(own, own.size(), satisfied));
    }
  }

  /** Whether some branch always failed, and no gene changed its distance. */
  boolean flat() {
    return flat;
  }

  private List<double[]> signed(List<long[]> candidates) {
    DistanceRunner.Distances found =
        runner.run(batch, candidates.stream().map(genome::bits).toList());
    budget.spend(
        (1 + found.crashes()) * BATCH_NANOS
            + candidates.size() * (CANDIDATE_NANOS + STEP_NANOS * genes().size())
            + found.marks() * STEP_NANOS);
    if (batch.forced() && found.crashes() > 2) {
      // A forced run skips the checks that guard it.
      batch =
          new DistanceRunner.Batch(
              batch.base(), batch.cells(), batch.outcomes(), batch.precondition(), false);
    }
    return found.distances();
  }

  @Override
  public List<Gene> genes() {
    return genome.genes();
  }

  @Override
  public List<Branch> branches() {
    return branches;
  }

  @Override
  public List<double[]> distances(List<long[]> candidates) {
    List<double[]> all = signed(candidates);
    all.forEach(row -> Arrays.setAll(row, i -> Math.max(0, row[i])));
    return all;
  }

  @Override
  public boolean exhausted() {
    return budget.exhausted();
  }
}
