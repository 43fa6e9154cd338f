package org.farkas.strategy.evolve;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Label;
import org.farkas.criteria.Target;
import org.farkas.evolve.algorithms.Algorithm;
import org.farkas.evolve.fitness.Adaptation;
import org.farkas.evolve.fitness.Breeder;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.evolve.fitness.Optimiser;
import org.farkas.evolve.fitness.Problem;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.model.OpenReason;
import org.farkas.search.Precondition;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.random.ProgramConstants;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.DistanceRunner;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes the open targets in turn. Each attempt draws a chain of outcomes and a test to start from,
 * and runs a metaheuristic with more evaluations than the last. Only a hit is confirmed.
 */
@NullMarked
public final class EvolveSearch implements Search {
  /** The value of {@code --strategy}. */
  public static final String NAME = "evolve";

  private static final long FIRST_EVALUATIONS = 6_000;
  private static final int MAX_DOUBLINGS = 5;
  private static final int MAX_FUTILE = 4;

  private static final long ATTEMPT_MILLIS = 400;
  private static final long JOINS_AFTER_MILLIS = 200;
  private static final long JOINS_WITH_FLOATS_AFTER_MILLIS = 100;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final EvolutionOptions options;
  private final Optional<ShapeOptions.Range> range;
  private final boolean alone;
  private final SplittableRandom random;
  private final Map<Label, Integer> attempts = new HashMap<>();
  private final Map<Label, Integer> futile = new HashMap<>();

  /** The goals that have had their evaluations. */
  private final Set<Label> searched = new HashSet<>();

  private Predicate<Target> wanted = _ -> true;
  private @Nullable Tools tools;
  private boolean unavailable;

  /** What is prepared in the first time slice; most units never need it. */
  private record Tools(
      DistanceRunner runner,
      BranchChains chains,
      StaticInfluence influence,
      ProgramConstants constants,
      StartingTests starts) {}

  private EvolveSearch(
      UnitTask task,
      Confirmer confirmer,
      SolverStatistics statistics,
      EvolutionOptions options,
      Optional<ShapeOptions.Range> range,
      boolean alone) {
    this.range = range;
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.options = options;
    this.alone = alone;
    this.random = new SplittableRandom(task.seed());
  }

  /** The strategy. It uses no other search, and no random inputs of the portfolio. */
  public static Strategy strategy(EvolutionOptions options) {
    return strategy(options, Optional.empty(), List.of());
  }

  /**
   * The same for a system that keeps integers within a bound. Every second attempt ignores that.
   */
  public static Strategy strategy(EvolutionOptions options, long bound, Search.Factory... provers) {
    return strategy(
        options, Optional.of(new ShapeOptions.Range("-" + bound, "" + bound)), List.of(provers));
  }

  private static Strategy strategy(
      EvolutionOptions options, Optional<ShapeOptions.Range> range, List<Search.Factory> provers) {
    Search.Factory search =
        (task, confirmer, statistics) ->
            new EvolveSearch(task, confirmer, statistics, options, range, true);
    return new Strategy(
        NAME,
        Stream.concat(Stream.of(search), provers.stream()).toList(),
        Strategy.RandomUse.NEVER);
  }

  /** The search as a member of the portfolio. */
  public static Search assisting(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    return new EvolveSearch(
        task, confirmer, statistics, EvolutionOptions.DEFAULT, Optional.empty(), false);
  }

  /** A stalled solver seldom recovers, while this search improves step by step. */
  @Override
  public double chargedInVain() {
    return 0.5;
  }

  @Override
  public boolean onlyAssists() {
    return !alone;
  }

  @Override
  public long joinsAfterMillis() {
    boolean floats =
        task.functions().stream()
            .flatMap(name -> Stream.ofNullable(task.module().functions().get(name)))
            .flatMap(Function::instructions)
            .anyMatch(Instruction.FloatCompare.class::isInstance);
    return alone ? 0 : floats ? JOINS_WITH_FLOATS_AFTER_MILLIS : JOINS_AFTER_MILLIS;
  }

  @Override
  public void continueWith(Predicate<Target> targets, Budget budget) {
    wanted = targets;
    advance(budget);
  }

  @Override
  public boolean advance(Budget budget) {
    if (!alone && confirmer.idles()) {
      return false; // each such candidate would hold up its batch until it times out
    }
    while (!budget.exhausted()) {
      Optional<Label> next =
          goals()
              .filter(each -> !searched.contains(each))
              .filter(each -> alone || futile.getOrDefault(each, 0) < MAX_FUTILE)
              .min(Comparator.comparingInt(each -> attempts.getOrDefault(each, 0)));
      Optional<Tools> ready = next.flatMap(_ -> tools());
      if (ready.isEmpty()) {
        return false;
      }
      if (!attempt(ready.get(), next.get(), attempts.merge(next.get(), 1, Integer::sum) - 1)) {
        futile.merge(next.get(), 1, Integer::sum);
      }
    }
    return true;
  }

  private Optional<Tools> tools() {
    if (tools == null && !unavailable) {
      tools =
          task.runner()
              .distances()
              .map(
                  runner ->
                      new Tools(
                          runner,
                          new BranchChains(task, random),
                          new StaticInfluence(task),
                          ProgramConstants.of(task.module(), task.functions()),
                          new StartingTests(task, confirmer, random)))
              .orElse(null);
      unavailable = tools == null;
    }
    return Optional.ofNullable(tools);
  }

  /** The open targets, and the missing outcomes in callees, which often decide what they return. */
  private Stream<Label> goals() {
    List<Target> open = task.ledger().undecided().stream().filter(wanted).toList();
    if (open.isEmpty()) {
      return Stream.empty();
    }
    Set<String> inScope =
        task.ledger().targets().stream().map(Target::function).collect(Collectors.toSet());
    Set<Label> seen = new LinkedHashSet<>();
    task.ledger()
        .rows()
        .keySet()
        .forEach(row -> seen.add(new Label.DecisionOutcome(row.decision(), row.outcome())));
    Stream<Label> ofCallees =
        seen.stream()
            .map(Label.DecisionOutcome.class::cast)
            .filter(
                each ->
                    task.source().decisions().get(each.decision()).counts()
                        && !inScope.contains(
                            task.source().decisions().get(each.decision()).function()))
            .<Label>map(each -> new Label.DecisionOutcome(each.decision(), !each.outcome()))
            .filter(each -> !seen.contains(each));
    return Stream.concat(open.stream().map(Target::label), ofCallees);
  }

  /** Returns whether more evaluations might help: there is a distance to lower, and no hit yet. */
  private boolean attempt(Tools ready, Label goal, int number) {
    Budget budget =
        options.evaluations().isPresent()
            ? task.budget()
            : task.budget().slice(ATTEMPT_MILLIS << Math.min(number / 2, MAX_DOUBLINGS));
    Genome genome =
        new Genome(
            ready.starts().next(goal, number),
            task.options(),
            range.filter(_ -> number % 2 == 0 || options.evaluations().isPresent()));
    List<DistanceRunner.Outcome> chain = ready.chains().to(goal);
    if (confirmer.candidates().isEmpty() || chain.isEmpty() || genome.genes().isEmpty()) {
      confirmer.confirm(genome.base());
      return false;
    }
    options.evaluations().ifPresent(_ -> searched.add(goal));
    NativeProblem problem =
        new NativeProblem(
            ready.runner(), genome, chain, task.precondition().map(Precondition::name), budget);
    RandomBreeder breeder =
        new RandomBreeder(
            genome, ready.constants(), !options.disabled().contains(Adaptation.SEEDING));
    problem.measure(ready.influence(), breeder, random);
    if (options.algorithm().isEmpty()) {
      Sampling sampling = new Sampling(problem, breeder.start());
      boolean enumerated = sampling.enumerate();
      if (!enumerated) {
        sampling.climb(breeder, random);
        if (!sampling.hit() && sampling.improving()) {
          ready.starts().resume(goal, genome.test(sampling.best()));
          return true;
        }
      }
      if (sampling.hit()) {
        confirm(genome.test(sampling.best()));
      }
      if (sampling.hit() || enumerated || problem.flat()) {
        return false;
      }
    }
    Hybrid hybrid = options.hybrid().orElse(Hybrid.NONE);
    Optional<Target> target =
        task.ledger().undecided().stream().filter(each -> each.label().equals(goal)).findFirst();
    if (hybrid == Hybrid.NONE || target.isEmpty()) {
      return !optimise(problem, genome, breeder, number);
    }
    try (ConstraintBreeder solving =
        new ConstraintBreeder(task, target.get(), genome, breeder, hybrid, statistics)) {
      return !optimise(problem, genome, solving, number);
    }
  }

  /** Returns whether it hit the goal. */
  private boolean optimise(Problem problem, Genome genome, Breeder breeder, int number) {
    Algorithm algorithm =
        Stream.of(Algorithm.values())
            .filter(each -> options.algorithm().equals(Optional.of(each.label())))
            .findFirst()
            .orElse(number % 3 == 2 ? Algorithm.EGAF : Algorithm.AVM);
    FitnessFunction fitness =
        options
            .fitness()
            .orElse(
                algorithm == Algorithm.AVM
                    ? FitnessFunction.SYMBOLICALLY_ENHANCED
                    : algorithm == Algorithm.ANNEALING
                        ? FitnessFunction.DIFFICULTY_LEVEL
                        : FitnessFunction.ROYAL_ROAD);
    long evaluations =
        options
            .evaluations()
            .map(Integer::longValue)
            .orElse(FIRST_EVALUATIONS << Math.min(number, MAX_DOUBLINGS));
    Optimiser.Result result =
        algorithm
            .optimiser(options.disabled())
            .search(problem, fitness.of(problem.branches()), breeder, evaluations, random);
    if (result.hit()) {
      confirm(genome.test(result.best()));
    }
    return result.hit();
  }

  private void confirm(InputVector test) {
    if (ContractWalk.keeps(test, task.options())) {
      confirmer.confirm(test);
    }
  }

  @Override
  public void explainOpenTargets() {
    for (Target target : alone ? task.ledger().undecided() : List.<Target>of()) {
      task.ledger()
          .markOpen(
              target,
              unavailable
                  ? new OpenReason.Unsupported(
                      "the program could not be built with branch distances")
                  : new OpenReason.OutOfBudget(
                      "the search found no test, which proves nothing; try a larger --budget,"
                          + " a --range around the likely values, or the default strategy"),
              SourceSpan.UNKNOWN);
    }
  }

  @Override
  public void close() {
    if (tools != null) {
      tools.runner().close();
    }
  }
}
