package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.farkas.evolve.fitness.BranchFitness;
import org.farkas.evolve.fitness.Breeder;
import org.farkas.evolve.fitness.Optimiser;
import org.farkas.evolve.fitness.Problem;
import org.jspecify.annotations.NullMarked;

/** One search: runs and counts its candidates, and keeps the best. */
@NullMarked
final class SearchRun {
  /** Evaluations before the first call of the solver, and between later calls. */
  private static final long FIRST_SOLVER_CALL = 2_000;

  private static final long SOLVER_INTERVAL = 10_000;

  private final Problem problem;
  private final BranchFitness fitness;
  private final Breeder breeder;
  private final long maxEvaluations;
  private final RandomGenerator random;
  private final List<Domain> domains;
  private final InfluenceMatrix influence;

  private Optional<Individual> best = Optional.empty();
  private long evaluations;
  private long nextSolverCall = FIRST_SOLVER_CALL;

  SearchRun(
      Problem problem,
      BranchFitness fitness,
      Breeder breeder,
      long maxEvaluations,
      RandomGenerator random) {
    this.problem = problem;
    this.fitness = fitness;
    this.breeder = breeder;
    this.maxEvaluations = maxEvaluations;
    this.random = random;
    this.domains = problem.genes().stream().map(Domain::new).toList();
    this.influence = new InfluenceMatrix(domains.size(), problem.branches());
  }

  RandomGenerator random() {
    return random;
  }

  Domain domain(int gene) {
    return domains.get(gene);
  }

  InfluenceMatrix influence() {
    return influence;
  }

  long evaluations() {
    return evaluations;
  }

  long maxEvaluations() {
    return maxEvaluations;
  }

  /** Whether the search must end. If no gene matters, it ends after its first batch. */
  boolean isOver() {
    return evaluations >= maxEvaluations
        || (best.isPresent() && (best.get().isHit() || influence.relevantGenes().length == 0))
        || problem.exhausted();
  }

  /** Runs candidates in one batch. */
  List<Individual> evaluate(List<long[]> candidates) {
    List<Individual> individuals = new ArrayList<>(candidates.size());
    if (candidates.isEmpty()) {
      return individuals;
    }
    List<double[]> distances = problem.distances(candidates);
    evaluations += candidates.size();
    for (int i = 0; i < candidates.size(); i++) {
      Individual individual = new Individual(candidates.get(i), distances.get(i), fitness);
      individuals.add(individual);
      if (best.isEmpty() || individual.isFitterThan(best.get())) {
        best = Optional.of(individual);
      }
    }
    return individuals;
  }

  /** Candidates for a first population or a restart. */
  List<long[]> freshCandidates(int size) {
    return breeder.population(size, random);
  }

  /** The best individual so far; there is one after the first batch. */
  Individual best() {
    return best.orElseThrow();
  }

  /** A mutation by the breeder's solver, if one is due and the solver finds one. */
  Optional<long[]> solved(Individual parent) {
    if (evaluations < nextSolverCall || isOver()) {
      return Optional.empty();
    }
    nextSolverCall = evaluations + SOLVER_INTERVAL;
    int[] genes = influence.nonOptimalGenes(parent);
    return genes.length == 0
        ? Optional.empty()
        : breeder.solved(parent.values().clone(), genes[random.nextInt(genes.length)]);
  }

  /** Starts a search again and again until the run is over. */
  Optimiser.Result repeat(Runnable attempt) {
    while (!isOver()) {
      attempt.run();
    }
    return best.map(found -> new Optimiser.Result(found.values(), found.isHit(), evaluations))
        .orElseGet(() -> new Optimiser.Result(freshCandidates(1).getFirst(), false, 0));
  }
}
