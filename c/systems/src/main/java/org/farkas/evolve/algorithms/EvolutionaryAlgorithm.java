package org.farkas.evolve.algorithms;

import io.jenetics.AltererResult;
import io.jenetics.AnyChromosome;
import io.jenetics.AnyGene;
import io.jenetics.Genotype;
import io.jenetics.Optimize;
import io.jenetics.Phenotype;
import io.jenetics.TournamentSelector;
import io.jenetics.TruncationSelector;
import io.jenetics.engine.Engine;
import io.jenetics.engine.EvolutionStart;
import io.jenetics.util.ISeq;
import io.jenetics.util.RandomRegistry;
import io.jenetics.util.Seq;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A plain evolutionary algorithm on Jenetics: binary tournaments, uniform crossover, mutation, and
 * survival of the fitter half. One gene of Jenetics holds a whole candidate, so that hundreds of
 * inputs cost one object.
 */
@NullMarked
final class EvolutionaryAlgorithm extends Metaheuristic {
  private static final int POPULATION = 100;
  private static final double CROSSOVER_RATE = 0.95;
  private static final int IDLE_GENERATIONS = 100;

  private final Neighbourhood neighbourhood;

  EvolutionaryAlgorithm(Neighbourhood neighbourhood) {
    this.neighbourhood = neighbourhood;
  }

  @Override
  Result search(SearchRun run) {
    Engine<AnyGene<long[]>, Individual> engine =
        new Engine.Builder<AnyGene<long[]>, Individual>(
                population -> evaluated(population, run),
                () -> genotype(run.freshCandidates(1).getFirst()))
            .optimize(Optimize.MINIMUM)
            .populationSize(POPULATION)
            .offspringFraction(0.5)
            .maximalPhenotypeAge(Long.MAX_VALUE)
            .offspringSelector(new TournamentSelector<>(2))
            .survivorsSelector(new TruncationSelector<>())
            .alterers((parents, generation) -> offspring(parents, generation, run))
            .executor(Runnable::run)
            .build();
    return RandomRegistry.with(run.random()).call(() -> run.repeat(() -> evolve(engine, run)));
  }

  private static void evolve(Engine<AnyGene<long[]>, Individual> engine, SearchRun run) {
    ISeq<Phenotype<AnyGene<long[]>, Individual>> first =
        evaluated(
            ISeq.of(run.freshCandidates(POPULATION)).map(values -> phenotype(values, 1)), run);
    EvolutionStart<AnyGene<long[]>, Individual> state = EvolutionStart.of(first, 1);
    Individual mark = fittest(first);
    for (int idle = 0; idle < IDLE_GENERATIONS && !run.isOver(); idle++) {
      long generation = state.generation();
      List<Phenotype<AnyGene<long[]>, Individual>> solved =
          run.solved(fittest(state.population())).stream()
              .map(values -> phenotype(values, generation))
              .toList();
      state =
          engine.evolve(EvolutionStart.of(state.population().append(solved), generation)).next();
      Individual best = fittest(state.population());
      if (best.advancesOn(mark, 0.99)) {
        mark = best;
        idle = 0;
      }
    }
  }

  private static Individual fittest(Seq<Phenotype<AnyGene<long[]>, Individual>> population) {
    return Collections.min(population.asList()).fitness();
  }

  /** Runs the new members of a population in one batch. */
  private static ISeq<Phenotype<AnyGene<long[]>, Individual>> evaluated(
      Seq<Phenotype<AnyGene<long[]>, Individual>> population, SearchRun run) {
    Iterator<Individual> results =
        run.evaluate(
                population.stream()
                    .filter(Phenotype::nonEvaluated)
                    .map(each -> each.genotype().gene().allele())
                    .toList())
            .iterator();
    return population
        .map(each -> each.isEvaluated() ? each : each.withFitness(results.next()))
        .asISeq();
  }

  private AltererResult<AnyGene<long[]>, Individual> offspring(
      Seq<Phenotype<AnyGene<long[]>, Individual>> parents, long generation, SearchRun run) {
    List<Phenotype<AnyGene<long[]>, Individual>> children = new ArrayList<>();
    for (int i = 0; i < parents.size(); i++) {
      Individual first = parents.get(i).fitness();
      Individual second = parents.get((i + 1) % parents.size()).fitness();
      children.add(phenotype(child(first, second, run), generation));
    }
    return new AltererResult<>(ISeq.of(children), children.size());
  }

  private long[] child(Individual first, Individual second, SearchRun run) {
    long[] child =
        run.random().nextDouble() < CROSSOVER_RATE
            ? Crossover.uniform(first, second, run)
            : first.values().clone();
    neighbourhood.mutate(child, run);
    return child;
  }

  private static Phenotype<AnyGene<long[]>, Individual> phenotype(long[] values, long generation) {
    return Phenotype.of(genotype(values), generation);
  }

  private static Genotype<AnyGene<long[]>> genotype(long[] values) {
    return Genotype.of(AnyChromosome.of(() -> values));
  }
}
