package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Simulated annealing. It runs a batch of candidates at once, and applies the Metropolis rule to
 * one after the other.
 */
@NullMarked
final class SimulatedAnnealing extends Metaheuristic {
  private static final int BATCH = 20;
  private static final int COOLING_BATCHES = 1_000;
  private static final double FIRST_TEMPERATURE = 1;
  private static final double LAST_TEMPERATURE = 1e-9;

  /** The linear default schedule of opt4j, which Sakti (2014) used. */
  private static final double FIRST_WARM = 10, LAST_WARM = 1;

  /** After cooling, only neighbours that are no worse are accepted, until so many batches fail. */
  private static final int IDLE_BATCHES = 250;

  private final Neighbourhood neighbourhood;

  private final boolean deep;

  SimulatedAnnealing(Neighbourhood neighbourhood, boolean deep) {
    this.deep = deep;
    this.neighbourhood = neighbourhood;
  }

  @Override
  Result search(SearchRun run) {
    return run.repeat(deep ? () -> anneal(run) : () -> walk(run));
  }

  /**
   * When it is warm, most steps are accepted. So a batch is a walk, which counts up to its first
   * rejected step.
   */
  private void walk(SearchRun run) {
    Individual current = run.evaluate(run.freshCandidates(1)).getFirst();
    int length = 1;
    while (!run.isOver()) {
      double temperature =
          FIRST_WARM
              - (FIRST_WARM - LAST_WARM)
                  * (double) run.evaluations()
                  / (double) run.maxEvaluations();
      List<long[]> steps = new ArrayList<>();
      run.solved(current).ifPresent(steps::add);
      while (steps.size() < length) {
        steps.add(neighbour(steps.isEmpty() ? current.values() : steps.getLast(), run));
      }
      int accepted = 0;
      for (Individual next : run.evaluate(steps)) {
        if (!accepts(current, next, temperature, run)) {
          break;
        }
        current = next;
        accepted++;
      }
      length = Math.min(BATCH, accepted + 2);
    }
  }

  private static boolean accepts(
      Individual current, Individual next, double temperature, SearchRun run) {
    return !current.isFitterThan(next)
        || next.fitness() - current.fitness() < temperature * run.random().nextExponential();
  }

  private long[] neighbour(long[] of, SearchRun run) {
    long[] values = of.clone();
    neighbourhood.mutate(values, run);
    return values;
  }

  /**
   * Large distances are all about 1 when normalised, so a warm search wanders through a wide domain
   * at random, and its time may end before it cools. There, only restarts are warm.
   */
  private static boolean startsCold(SearchRun run) {
    return run.evaluations() == 0
        && IntStream.of(run.influence().relevantGenes())
            .mapToObj(run::domain)
            .anyMatch(Domain::isWide);
  }

  private void anneal(SearchRun run) {
    double temperature = startsCold(run) ? 0 : FIRST_TEMPERATURE;
    Individual current = Collections.min(run.evaluate(run.freshCandidates(BATCH)));
    // A short run must cool down too, with a third of its evaluations left.
    long batches = Math.clamp(run.maxEvaluations() / BATCH * 2 / 3, 1, COOLING_BATCHES);
    double cooling = StrictMath.pow(LAST_TEMPERATURE / FIRST_TEMPERATURE, 1.0 / batches);
    int idle = 0;
    while (idle < IDLE_BATCHES && !run.isOver()) {
      Individual before = current;
      for (Individual next : run.evaluate(neighbours(current, run))) {
        if (accepts(current, next, temperature, run)) {
          current = next;
        }
      }
      temperature = temperature > LAST_TEMPERATURE ? temperature * cooling : 0;
      idle = temperature > 0 || current.advancesOn(before, 0.99) ? 0 : idle + 1;
    }
  }

  private List<long[]> neighbours(Individual current, SearchRun run) {
    List<long[]> neighbours = new ArrayList<>(BATCH);
    run.solved(current).ifPresent(neighbours::add);
    while (neighbours.size() < BATCH) {
      neighbours.add(neighbour(current.values(), run));
    }
    return neighbours;
  }
}
