package org.farkas.app.search;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.base.Budget;
import org.farkas.criteria.cover.Minimisation;
import org.farkas.emit.cpp.CallSummary;
import org.farkas.ir.Module;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.plan.TestPlanner;
import org.farkas.report.Report;
import org.farkas.schedule.OptionalStep;
import org.farkas.search.Finding;
import org.farkas.search.SolverFactory;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.examples.SampleInputs;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.source.CppStub;
import org.farkas.strategy.allpaths.AllPathsSearch;
import org.farkas.strategy.calls.FaultProbes;
import org.farkas.strategy.compaction.SuiteCompaction;
import org.farkas.strategy.rows.CouplingAnalysis;
import org.farkas.strategy.simplify.SucceedingStubs;
import org.farkas.strategy.simplify.SuiteSimplifier;
import org.farkas.strategy.strengthen.ObservableBoundaries;
import org.farkas.strategy.strengthen.SuiteStrengthener;
import org.farkas.systems.LateAliasesSystem;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.Played;
import org.farkas.trace.Trace;

/** Searches one unit: it enumerates its paths, or decides its targets through its routes. */
public final class UnitSearches {
  /** How long a test may run natively. */
  public static final long TEST_TIMEOUT_MILLIS = 1_000;

  private static final long COUPLING_MILLIS = 500;
  private static final long BOUNDARY_MILLIS = 3_000;

  /** The code with mutants takes about so many times as long to prepare. */
  private static final int MUTATED_GROWTH = 3;

  private final UnitEngine.Task task;
  private final GenerateOptions options;
  private final UnitEntries entries;

  /** For what follows the search, up to the simplification of the tests. */
  private final Budget finishing;

  /** The whole task, for one call of the unit. */
  public final UnitTask direct;

  public UnitSearches(
      RunUnits units,
      SourceRequest request,
      SolverFactory solvers,
      UnitEngine.Task task,
      NativeRunner runner) {
    this.task = task;
    this.options = task.options();
    this.entries = new UnitEntries(units, task.function(), options, request.entries().calls());
    this.finishing =
        task.simplification()
            .budget()
            .slice(task.budget().remainingMillis() + options.work().simplificationOverrunMillis());
    this.direct =
        new UnitTask(
            entries.calls(1, false),
            task.ledger(),
            task.budget(),
            options
                .contract()
                .samples()
                .map(each -> task.known().plus(new SampleInputs(each::read)))
                .orElse(task.known()),
            new UnitTask.Settings(options.work().seed(), options.countPaths(), request.wrap()),
            new UnitTask.Tools(runner, TEST_TIMEOUT_MILLIS, solvers, task.progress()));
  }

  /** Decides the ledger's targets as far as the budget allows. */
  public UnitEngine.Outcome run() {
    if (options.paths().isPresent()) {
      AllPathsSearch.Result found =
          LateAliasesSystem.enumerate(
              direct, options.paths().get(), task.paths(), options.strategy(), task.earlier());
      return new UnitEngine.Outcome(found.strategy(), Optional.empty(), Optional.of(found.paths()));
    }
    Routes routes = Routes.of(entries);
    StrategyResult found = routes.search(direct, this::strategy);
    Optional<String> obstacle = entries.units().proofObstacle(task.function());
    if (obstacle.isPresent()) {
      found = found.withoutProofs(task.ledger(), new OpenReason.Unsupported(obstacle.get()));
    }
    if (task.simplification().explainsPairs()) {
      explainMissingPairs(found);
    }
    StrategyResult result =
        task.simplification().deferred()
            ? found
            : withCallsOfFindings(simplified(routes, found, true));
    return new UnitEngine.Outcome(
        result,
        result
            .paths()
            .map(
                p ->
                    Report.Paths.counted(
                        task.function(), p.feasible(), p.infeasible(), result.complete())));
  }

  /** Simplifies what earlier tasks have found. */
  public StrategyResult simplified(StrategyResult found) {
    return withCallsOfFindings(
        simplified(Routes.of(entries), found, options.work().deterministic()));
  }

  /** Whether the time for strengthening is more than it takes to prepare the mutated code. */
  public static boolean hasTimeToStrengthen(RunUnits units, UnitEngine.Task task) {
    UnitCode code = units.of(task.function(), 1, false, task.options().shapes(), Optional.empty());
    return MUTATED_GROWTH * code.preparationMillis() <= strengtheningMillis(task);
  }

  /** Mutants that are targets keep their own time. */
  private static long strengtheningMillis(UnitEngine.Task task) {
    return task.ledger().mutants().isEmpty()
        ? task.budget().remainingMillis() + task.options().work().strengtheningOverrunMillis()
        : Long.MAX_VALUE;
  }

  /** See {@link UnitEngine#strengthen}. */
  public StrategyResult strengthened(
      StrategyResult found,
      SuiteStrengthener.Request request,
      Module mutated,
      List<CppStub> cppStubs,
      Supplier<Budget> budget) {
    Map<Integer, UnitTask> tasks = Routes.of(entries).tasksOf(direct, found);
    TestPlanner planner =
        new TestPlanner(
            direct.source(), options.assertedCalls(direct.module(), direct.source()), cppStubs);
    Set<String> run = new HashSet<>(Set.of(direct.function().name()));
    found.candidates().forEach(test -> run.add(test.inputs().layout().function()));
    for (UnitTask each : tasks.values()) {
      run.add(each.function().name());
      each.precondition().ifPresent(precondition -> run.add(precondition.name()));
    }
    Module slice = entries.units().slice(mutated, run);
    return OptionalStep.get(
            "the strengthening of the tests",
            task.progress(),
            () ->
                new SuiteStrengthener(
                        direct.with(budget.get().slice(strengtheningMillis(task))),
                        test -> Optional.ofNullable(tasks.get(test.number())),
                        slice,
                        planner)
                    .covering(task.options().strategy().name().equals(Strategies.DEFAULT))
                    .run(found, request))
        .orElse(found);
  }

  private StrategyResult simplified(Routes routes, StrategyResult found, boolean reserved) {
    Set<Integer> kept = task.simplification().kept().apply(found);
    SuiteSimplifier.Keeps keeps =
        makesExamples() ? SuiteSimplifier.Keeps.PURPOSE : SuiteSimplifier.Keeps.PATH;
    return OptionalStep.get(
            "the simplification of the tests",
            task.progress(),
            () ->
                creditedAgain(
                    found,
                    routes.simplify(
                        direct.with(finishing),
                        found,
                        (unit, tests) ->
                            SuiteSimplifier.simplified(
                                unit, tests, kept, unit.budget(), reserved, keeps))))
        .orElse(found);
  }

  /** The published systems, and suites that are not strengthened, keep the paths that they find. */
  private boolean makesExamples() {
    return options.work().strengthen() && options.strategy().name().equals(Strategies.DEFAULT);
  }

  private StrategyResult creditedAgain(StrategyResult before, StrategyResult after) {
    Map<Integer, Trace> changed = new TreeMap<>();
    after.candidates().forEach(it -> changed.put(it.number(), it.usable()));
    before.candidates().forEach(it -> changed.remove(it.number(), it.usable()));
    if (makesExamples()) {
      task.ledger().creditAgain(changed);
    }
    return after;
  }

  /** No C++ suite holds the test of a finding, so the message says how it builds its objects. */
  private StrategyResult withCallsOfFindings(StrategyResult found) {
    Supplier<List<Finding>> described =
        () -> found.findings().stream().map(this::withCalls).toList();
    return OptionalStep.get("the description of the findings", task.progress(), described)
        .map(findings -> found.with(found.candidates(), findings, found.mismatches()))
        .orElse(found);
  }

  private Finding withCalls(Finding finding) {
    return CallSummary.of(direct.source(), finding.inputs())
        .map(calls -> "%s (calls: %s)".formatted(finding.message(), calls))
        .map(
            text ->
                new Finding(finding.kind(), finding.where(), text, finding.inputs(), finding.run()))
        .orElse(finding);
  }

  private StrategyResult strategy(UnitTask unit) {
    if (options.strategy().equals(Strategies.PLAYING)) {
      Played played = new PlayedSurroundings(direct.code(), options).find();
      return Strategies.PLAYING
          .run(unit.with(unit.code().with(unit.options().playing(played))), 1)
          .withoutProofs(
              unit.ledger(),
              new OpenReason.OtherBound("not reached in the surroundings that tests can play"));
    }
    // A sweep has no provers, so its tests may already end their waiting loops.
    Played waiting =
        Strategies.isSweep(options.strategy()) && PlayedSearch.mayPlay(options)
            ? new PlayedSurroundings(direct.code(), options).find().onlyReads()
            : Played.NONE;
    StrategyResult found =
        Strategies.of(options, unit.module())
            .run(
                waiting.any() ? unit.with(unit.code().with(unit.options().playing(waiting))) : unit,
                options.work().workers(),
                (confirmer, statistics) -> {
                  if (task.simplification().deferred()
                      && !Strategies.isReview(options.strategy())) {
                    return;
                  }

                  if (makesExamples()) {
                    optional(
                        "the search for tests without failures",
                        () -> SucceedingStubs.addTests(unit.with(finishing), confirmer));
                  }
                  optional(
                      "the compaction of the suite", () -> compact(unit, confirmer, statistics));
                  optional(
                      "the search for boundary tests", () -> observeBoundaries(unit, confirmer));
                  if (options.strategy().name().equals(Strategies.DEFAULT)) {
                    FaultProbes.run(unit.with(finishing), confirmer);
                  }
                });
    return unit.source()
        .proofObstacle(unit.functions())
        .map(why -> new OpenReason.Approximation("unreachable on this machine, but " + why))
        .map(reason -> found.withoutProofs(unit.ledger(), reason.withRemedy(Remedy.Kind.TARGET)))
        .orElse(found);
  }

  /** Searches with a ledger of their own find only a part of the suite, so they are left out. */
  private void compact(UnitTask unit, Confirmer confirmer, SolverStatistics statistics) {
    Minimisation minimisation = options.work().minimisation();
    long millis = minimisation.compactionMillis();
    if (minimisation.equals(Minimisation.DEFAULT)) {
      millis = Math.min(millis, finishing.remainingMillis() / 3); // simple tests matter more
    }
    if (millis > unit.code().preparationMillis() && unit.ledger() == task.ledger()) {
      Budget budget = finishing.slice(millis);
      // The solver would join several tests into one by calling the unit again.
      boolean packs =
          !minimisation.equals(Minimisation.DEFAULT) || !unit.function().hasEarlierCalls();
      SuiteCompaction.run(unit.with(budget), confirmer, statistics, packs);
    }
  }

  private void observeBoundaries(UnitTask unit, Confirmer confirmer) {
    Budget budget =
        unit.budget().exhausted()
            ? finishing.slice(BOUNDARY_MILLIS / 4)
            : unit.budget().slice(BOUNDARY_MILLIS);
    ObservableBoundaries.run(unit.with(budget), confirmer);
  }

  private void explainMissingPairs(StrategyResult found) {
    Budget budget = finishing.slice(COUPLING_MILLIS);
    UnitTask unit = direct.with(task.ledger(), budget, List.of());
    optional(
        "the analysis of unique-cause pairs",
        () -> CouplingAnalysis.run(unit, found.candidates(), budget));
  }

  private void optional(String step, Runnable work) {
    OptionalStep.run(step, task.progress(), work);
  }
}
