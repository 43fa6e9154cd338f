package org.farkas.jvm.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.evolve.Evaluation;
import org.farkas.evolve.Variation;
import org.farkas.jvm.generate.Choices;
import org.farkas.jvm.generate.Mutator;
import org.farkas.jvm.generate.PlainOperators;
import org.jspecify.annotations.NullMarked;

/**
 * A genetic search in the style of eToc (Tonella, 2004). It takes one goal at a time. The fitness
 * of a test is the number of branches on the way to the goal that it covers.
 */
@NullMarked
record PlainGenetic(
    Goals goals,
    PlainOperators operators,
    Mutator crossover,
    Function<List<Candidate>, List<Evaluation<Candidate>>> runner)
    implements Variation<Candidate> {
  private static final int POPULATION = 10;
  private static final int GENERATIONS = 10;

  /** Starts a population for each goal; {@code open} shrinks meanwhile. */
  void round(BitSet open, HybridVariation hybrid, BooleanSupplier stop) {
    for (int goal = open.nextSetBit(0);
        goal >= 0 && !stop.getAsBoolean();
        goal = open.nextSetBit(goal + 1)) {
      List<Candidate> population = new ArrayList<>(hybrid.population(goal));
      while (population.size() < POPULATION) {
        population.add(create(goal));
      }
      for (int i = 0; i < GENERATIONS && open.get(goal) && !stop.getAsBoolean(); i++) {
        population = offspring(runner.apply(population), goal, hybrid);
      }
    }
  }

  private List<Candidate> offspring(
      List<Evaluation<Candidate>> parents, int goal, HybridVariation hybrid) {
    List<Integer> way = Reachable.from(goal, goals::parents);
    Choices choices = operators.choices();
    Supplier<Candidate> parent =
        () ->
            choices
                .weighted(
                    parents, it -> 0.1 + (double) way.stream().filter(it.covered()::get).count())
                .test();
    return Stream.generate(
            () ->
                hybrid.mutate(
                    choices.chance(0.3) ? cross(parent.get(), parent.get()) : parent.get(), goal))
        .limit(POPULATION)
        .toList();
  }

  @Override
  public Candidate create(int goal) {
    return new Candidate(operators.create(goals.method(goal)), null);
  }

  @Override
  public Candidate mutate(Candidate test, int goal) {
    return new Candidate(operators.mutate(test.sequence(), goals.method(goal)), null);
  }

  @Override
  public Candidate cross(Candidate first, Candidate second) {
    return new Candidate(crossover.cross(first.sequence(), second.sequence()), null);
  }
}
