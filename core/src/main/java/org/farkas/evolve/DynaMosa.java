package org.farkas.evolve;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Many-objective search with dynamic selection of goals: Panichella, Kifetew and Tonella,
 * "Automated Test Case Generation as a Many-Objective Optimisation Problem with Dynamic Selection
 * of the Targets" (2018).
 *
 * <p>A goal is current when it is open and one of its control-dependence parents is covered. The
 * closest test for each current goal survives, and non-dominated tests fill the population. Unlike
 * the paper, each offspring is bred for one goal, and goals without recent progress are chosen less
 * often.
 */
@NullMarked
public final class DynaMosa<T> {
  private static final int POPULATION = 40;
  private static final int OFFSPRING = 40;
  private static final int MAX_GROWTH = 4;
  private static final double FRESH_RATE = 0.15;
  private static final double CROSSOVER_RATE = 0.08;
  private static final double PREFERRED_RATE = 0.7;

  private final Fitness<T> fitness;
  private final Variation<T> variation;
  private final Archive<T> archive;
  private final RandomGenerator random;

  /** The first front: the closest test for each open goal. */
  private final Map<Integer, Evaluation<T>> preferred = new HashMap<>();

  /** By goal, the offspring since its distance last fell. */
  private final int[] attempts;

  /** By goal, the lowest cost of a test at the best distance. */
  private final int[] cheapest;

  private List<Evaluation<T>> others = new ArrayList<>();

  public DynaMosa(
      Fitness<T> fitness, Variation<T> variation, Archive<T> archive, RandomGenerator random) {
    this.fitness = fitness;
    this.variation = variation;
    this.archive = archive;
    this.random = random;
    this.attempts = new int[fitness.goals()];
    this.cheapest = new int[fitness.goals()];
  }

  /** Breeds and evaluates one generation. */
  public void generation() {
    List<Integer> current = currentGoals();
    List<T> offspring = new ArrayList<>();
    for (int i = 0; i < OFFSPRING && !current.isEmpty(); i++) {
      int goal = chooseGoal(current);
      attempts[goal]++;
      offspring.add(offspring(goal));
    }
    List<Evaluation<T>> candidates = new ArrayList<>(others);
    candidates.addAll(add(offspring));
    preferred.keySet().removeIf(goal -> !archive.open().get(goal));
    others = survivors(candidates);
  }

  /** Evaluates tests and takes them into the search. */
  public List<Evaluation<T>> add(List<T> tests) {
    List<Evaluation<T>> runs = fitness.evaluate(tests, archive.open());
    for (Evaluation<T> run : runs) {
      archive.offer(run);
      run.distances().forEach((goal, distance) -> prefer(run, goal, distance));
    }
    return runs;
  }

  private void prefer(Evaluation<T> run, int goal, double distance) {
    Evaluation<T> best = preferred.get(goal);
    if (best == null || distance < best.distance(goal)) {
      preferred.put(goal, run);
      attempts[goal] /= 2;
      cheapest[goal] = run.cost();
    } else if (distance == best.distance(goal)) {
      // Drifting over a plateau explores more states, but tests must not grow without end.
      boolean drifts = run.cost() <= (long) MAX_GROWTH * cheapest[goal] && random.nextInt(8) == 0;
      if (drifts || run.cost() <= best.cost()) {
        preferred.put(goal, run);
        cheapest[goal] = Math.min(cheapest[goal], run.cost());
      }
    }
  }

  private List<Integer> currentGoals() {
    List<Integer> open = archive.open().stream().boxed().toList();
    List<Integer> current = open.stream().filter(this::isCurrent).toList();
    return current.isEmpty() ? open : current;
  }

  private boolean isCurrent(int goal) {
    List<Integer> parents = fitness.parents(goal);
    return parents.isEmpty()
        || preferred.containsKey(goal)
        || parents.stream().anyMatch(archive.tests()::containsKey);
  }

  private int chooseGoal(List<Integer> current) {
    int first = any(current);
    int second = any(current);
    return attempts[first] <= attempts[second] ? first : second;
  }

  private T offspring(int goal) {
    Evaluation<T> parent = parent(goal);
    if (parent == null || random.nextDouble() < FRESH_RATE) {
      return variation.create(goal);
    }
    T test = parent.test();
    if (!others.isEmpty() && random.nextDouble() < CROSSOVER_RATE) {
      test = variation.cross(test, any(others).test());
    }
    return variation.mutate(test, goal);
  }

  private @Nullable Evaluation<T> parent(int goal) {
    Evaluation<T> best = preferred.get(goal);
    if (best != null && random.nextDouble() < PREFERRED_RATE) {
      return best;
    }
    List<Evaluation<T>> near = new ArrayList<>();
    others.stream().filter(each -> each.distances().containsKey(goal)).forEach(near::add);
    fitness.parents(goal).stream()
        .map(archive.tests()::get)
        .filter(Objects::nonNull)
        .forEach(near::add);
    return near.isEmpty() ? best : any(near);
  }

  /** The tests that the fewest others dominate; among equals, the newest. */
  private List<Evaluation<T>> survivors(List<Evaluation<T>> candidates) {
    List<Evaluation<T>> all =
        candidates.reversed().stream().filter(each -> !each.distances().isEmpty()).toList();
    int[] goals = preferred.keySet().stream().mapToInt(Integer::intValue).toArray();
    double[][] vectors =
        all.stream()
            .map(run -> Arrays.stream(goals).mapToDouble(run::distance).toArray())
            .toArray(double[][]::new);
    int[] dominators = new int[all.size()];
    for (int i = 0; i < vectors.length; i++) {
      for (double[] other : vectors) {
        dominators[i] += dominates(other, vectors[i]) ? 1 : 0;
      }
    }
    return IntStream.range(0, all.size())
        .boxed()
        .sorted(Comparator.comparingInt(i -> dominators[i]))
        .limit(POPULATION)
        .map(all::get)
        .toList();
  }

  static boolean dominates(double[] first, double[] second) {
    boolean better = false;
    for (int i = 0; i < first.length; i++) {
      if (first[i] > second[i]) {
        return false;
      }
      better |= first[i] < second[i];
    }
    return better;
  }

  private <E> E any(List<E> list) {
    return list.get(random.nextInt(list.size()));
  }
}
