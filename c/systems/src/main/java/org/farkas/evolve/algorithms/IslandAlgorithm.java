package org.farkas.evolve.algorithms;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.farkas.evolve.fitness.Adaptation;
import org.jspecify.annotations.NullMarked;

/**
 * A genetic algorithm with competing subpopulations and migration. Without adaptations it is DCS-ET
 * (Wegener, Baresel and Sthamer, 2001), and with all of them EGAF (Sakti, 2014, chapter 7).
 */
@NullMarked
final class IslandAlgorithm extends Metaheuristic {
  static final int ISLANDS = 6;
  private static final int ISLAND_SIZE = 50;
  private static final int MIN_ISLAND_SIZE = 10;
  private static final int MIGRATION_INTERVAL = 20;
  private static final int COMPETITION_INTERVAL = 4;

  /** An island gives up one in so many members, in migration and in competition. */
  private static final int MOVING_PART = 10;

  private static final int IDLE_GENERATIONS = 25;

  /** The search restarts unless a distance falls to this fraction within so many generations. */
  private static final double PROGRESS = 0.9;

  private final Set<Adaptation> adaptations = EnumSet.noneOf(Adaptation.class);

  IslandAlgorithm(Set<Adaptation> adaptations) {
    this.adaptations.addAll(adaptations);
  }

  @Override
  Result search(SearchRun run) {
    return run.repeat(() -> evolve(run));
  }

  private void evolve(SearchRun run) {
    List<Individual> first = run.evaluate(run.freshCandidates(ISLANDS * ISLAND_SIZE));
    List<Island> islands = new ArrayList<>();
    for (int i = 0; i < ISLANDS; i++) {
      islands.add(
          new Island(i, first.subList(i * ISLAND_SIZE, (i + 1) * ISLAND_SIZE), adaptations, run));
    }
    Individual mark = Collections.min(first);
    int lastAdvance = 0;
    for (int generation = 1;
        generation - lastAdvance <= IDLE_GENERATIONS && !run.isOver();
        generation++) {
      breed(islands, run);
      if (generation % COMPETITION_INTERVAL == 0) {
        compete(islands);
      }
      if (generation % MIGRATION_INTERVAL == 0) {
        migrate(islands, run.random());
      }
      Individual best = Collections.min(islands.stream().map(Island::fittest).toList());
      if (best.advancesOn(mark, PROGRESS)) {
        mark = best;
        lastAdvance = generation;
      }
    }
  }

  /** One generation of all islands, in one batch. */
  private static void breed(List<Island> islands, SearchRun run) {
    List<List<long[]>> offspring = islands.stream().map(Island::offspring).toList();
    List<Individual> children = run.evaluate(offspring.stream().flatMap(List::stream).toList());
    int from = 0;
    for (int i = 0; i < ISLANDS; i++) {
      int count = offspring.get(i).size();
      islands.get(i).removeWorst(count);
      islands.get(i).admit(children.subList(from, from + count));
      from += count;
    }
  }

  /** The island with the least progress loses members to the one with the most. */
  private static void compete(List<Island> islands) {
    List<Double> progress = islands.stream().map(Island::takeProgress).toList();
    Island weakest = islands.get(progress.indexOf(Collections.min(progress)));
    Island strongest = islands.get(progress.indexOf(Collections.max(progress)));
    strongest.admit(
        weakest.removeWorst(
            Math.min(weakest.size() / MOVING_PART, weakest.size() - MIN_ISLAND_SIZE)));
  }

  private static void migrate(List<Island> islands, RandomGenerator random) {
    List<List<Individual>> leaving =
        islands.stream().map(island -> island.removeAny(island.size() / MOVING_PART)).toList();
    List<Individual> migrants = new ArrayList<>();
    leaving.forEach(migrants::addAll);
    Collections.shuffle(migrants, random);
    int from = 0;
    for (int i = 0; i < ISLANDS; i++) {
      int count = leaving.get(i).size();
      islands.get(i).admit(migrants.subList(from, from + count));
      from += count;
    }
  }
}
