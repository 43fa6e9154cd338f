package org.farkas.jvm.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.evolve.Variation;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.generate.Choices;
import org.farkas.jvm.relaxed.ArgumentSolver;
import org.farkas.jvm.relaxed.Parameter;
import org.jspecify.annotations.NullMarked;

/**
 * Adds solutions of the relaxed model to a variation. The constrained population generator (CPG)
 * solves for all arguments of a new test. The constrained evolution operator (CEO) is a mutation
 * that solves for one argument.
 *
 * <p>Queries for a goal become rarer the longer it stays open, and together they get a limited
 * share of the time. A query without a solution never closes a goal.
 */
@NullMarked
final class HybridVariation implements Variation<Candidate> {
  private static final int PATHS_PER_QUERY = 3;
  private static final int OFFSPRING_PER_RESTART = 40;
  private static final int OFFSPRING_PER_MUTATION = 10;
  private static final double INTERVAL_GROWTH = 1.25;
  private static final int SOLVER_SHARE = 3;

  private final Variation<Candidate> plain;
  private final Hybrid hybrid;
  private final ModelBank models;
  private final Choices choices;
  private final Budget budget;
  private final int patience;
  private final Map<Integer, Schedule> schedules = new HashMap<>();
  private long solverMillisLeft;

  /** When the next queries for a goal are due, counted in its offspring. */
  private final class Schedule {
    final Deque<Candidate> solved = new ArrayDeque<>();
    long offspring;
    double restartAt = patience + OFFSPRING_PER_RESTART;
    double mutationAt = patience;
  }

  /**
   * Wraps a variation.
   *
   * @param patience the offspring that a goal gets before its first query
   */
  HybridVariation(
      Variation<Candidate> plain,
      Hybrid hybrid,
      int patience,
      ModelBank models,
      Choices choices,
      Budget budget) {
    this.plain = plain;
    this.hybrid = hybrid;
    this.patience = patience;
    this.models = models;
    this.choices = choices;
    this.budget = budget;
    this.solverMillisLeft = budget.remainingMillis() / SOLVER_SHARE;
  }

  /**
   * The tests of the first population for a goal: solutions if there are any, else a random one.
   */
  List<Candidate> population(int goal) {
    Candidate test = plain.create(goal);
    List<Candidate> solved = hybrid.populates() ? solveAll(test, goal, true) : List.of();
    return solved.isEmpty() ? List.of(test) : solved;
  }

  @Override
  public Candidate create(int goal) {
    Schedule schedule = count(goal);
    if (schedule.solved.isEmpty()
        && hybrid.populates()
        && schedule.offspring >= schedule.restartAt) {
      schedule.restartAt = next(schedule, OFFSPRING_PER_RESTART);
      schedule.solved.addAll(solveAll(plain.create(goal), goal, choices.chance(0.3)));
    }
    return schedule.solved.isEmpty() ? plain.create(goal) : schedule.solved.removeFirst();
  }

  @Override
  public Candidate mutate(Candidate test, int goal) {
    Schedule schedule = count(goal);
    if (!hybrid.mutates() || schedule.offspring < schedule.mutationAt) {
      return plain.mutate(test, goal);
    }
    schedule.mutationAt = next(schedule, OFFSPRING_PER_MUTATION);
    return call(test, goal)
        .map(call -> solveOne(call, goal))
        .orElseGet(() -> plain.mutate(test, goal));
  }

  @Override
  public Candidate cross(Candidate first, Candidate second) {
    return plain.cross(first, second);
  }

  private Schedule count(int goal) {
    Schedule schedule = schedules.computeIfAbsent(goal, _ -> new Schedule());
    schedule.offspring++;
    return schedule;
  }

  private double next(Schedule schedule, int interval) {
    return patience + INTERVAL_GROWTH * (double) (schedule.offspring - patience) + interval;
  }

  /** The call whose arguments a query may choose, while the solver has time left. */
  private Optional<DirectCall> call(Candidate test, int goal) {
    return solverMillisLeft <= 0 || models.solvable(goal).isEmpty()
        ? Optional.empty()
        : models.lastCall(test.sequence(), goal);
  }

  /** CPG. It starts from zero, which propagates best, or from the test's random arguments. */
  private List<Candidate> solveAll(Candidate test, int goal, boolean fromZero) {
    List<Candidate> tests = new ArrayList<>();
    call(test, goal)
        .ifPresent(
            call -> {
              List<Parameter> free = models.solvable(goal);
              Map<Parameter, Long> start = arguments(call, goal);
              if (fromZero) {
                free.forEach(each -> start.put(each, 0L));
              }
              solve(goal, start, free, PATHS_PER_QUERY)
                  .forEach(each -> tests.add(new Candidate(call.with(each), null)));
            });
    return tests;
  }

  /** CEO. Without a solution, all arguments become random. */
  private Candidate solveOne(DirectCall call, int goal) {
    Parameter free = choices.any(models.solvable(goal));
    Map<Parameter, Long> start = arguments(call, goal);
    start.put(free, random(call, free));
    List<Map<Parameter, Long>> solutions = solve(goal, start, List.of(free), 1);
    if (solutions.isEmpty()) {
      models.model(goal).parameters().forEach(each -> start.put(each, random(call, each)));
    }
    return new Candidate(call.with(solutions.isEmpty() ? start : solutions.getFirst()), null);
  }

  private Map<Parameter, Long> arguments(DirectCall call, int goal) {
    List<Parameter> parameters = models.model(goal).parameters();
    Map<Parameter, Long> values = call.arguments(parameters);
    parameters.forEach(each -> values.computeIfAbsent(each, _ -> random(call, each)));
    return values;
  }

  private long random(DirectCall call, Parameter parameter) {
    return DirectCall.number(choices.literal(call.type(parameter))).orElseThrow();
  }

  private List<Map<Parameter, Long>> solve(
      int goal, Map<Parameter, Long> start, List<Parameter> free, int paths) {
    long startMillis = budget.nowMillis();
    List<Map<Parameter, Long>> solutions =
        new ArgumentSolver(models.model(goal), start, free, choices.random())
            .solve(models.edges(goal), paths, budget);
    solverMillisLeft -= budget.nowMillis() - startMillis;
    return solutions;
  }
}
