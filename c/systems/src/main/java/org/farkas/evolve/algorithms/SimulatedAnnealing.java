package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Simulated annealing with geometric cooling and restarts. It runs a batch of neighbours of the
 * current candidate at once, and applies the Metropolis rule to one after the other.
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
    return run.repeat(() -> anneal(run));
  }

  private void anneal(SearchRun run) {
    Individual current = Collections.min(run.evaluate(run.freshCandidates(BATCH)));
    // A short run must cool down too, with a third of its evaluations left.
    long batches = Math.clamp(run.maxEvaluations() / BATCH * 2 / 3, 1, COOLING_BATCHES);
    double cooling = StrictMath.pow(LAST_TEMPERATURE / FIRST_TEMPERATURE, 1.0 / batches);
    double temperature = deep ? FIRST_TEMPERATURE : FIRST_WARM;
    int idle = 0;
    while (idle < IDLE_BATCHES && !run.isOver()) {
      Individual before = current;
      for (Individual next : run.evaluate(neighbours(current, run))) {
        if (!current.isFitterThan(next)
            || next.fitness() - current.fitness() < temperature * run.random().nextExponential()) {
          current = next;
        }
      }
      temperature =
          !deep
              ? FIRST_WARM
                  - (FIRST_WARM - LAST_WARM)
                      * (double) run.evaluations()
                      / (double) run.maxEvaluations()
              : temperature > LAST_TEMPERATURE ? temperature * cooling : 0;
      idle = temperature > 0 || current.advancesOn(before, 0.99) ? 0 : idle + 1;
    }
  }

  private List<long[]> neighbours(Individual current, SearchRun run) {
    List<long[]> neighbours = new ArrayList<>(BATCH);
    run.solved(current).ifPresent(neighbours::add);
    while (neighbours.size() < BATCH) {
      long[] values = current.values().clone();
      neighbourhood.mutate(values, run);
      neighbours.add(values);
    }
    return neighbours;
  }
}
