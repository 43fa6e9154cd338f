package org.farkas.app.search;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.cover.Minimisation;
import org.farkas.exec.library.MathRanges;
import org.farkas.frontend.clang.Program;
import org.farkas.model.OpenReason;
import org.farkas.report.Report;
import org.farkas.schedule.OptionalStep;
import org.farkas.search.SolverFactory;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.source.Preparation;
import org.farkas.strategy.allpaths.AllPathsOptions;
import org.farkas.strategy.allpaths.AllPathsSearch;
import org.farkas.strategy.boundary.ObservableBoundaries;
import org.farkas.strategy.compaction.SuiteCompaction;
import org.farkas.strategy.constraints.ConstraintPaths;
import org.farkas.strategy.constraints.ConstraintSearch;
import org.farkas.strategy.rows.CouplingAnalysis;
import org.farkas.strategy.simplify.SuiteSimplifier;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ShapeOptions;

/**
 * Searches one unit as its options want it: for paths, by one call or by sequences of calls, with
 * volatile objects that change or without.
 */
public final class UnitSearches {
  /** How long a test may run natively. */
  public static final long TEST_TIMEOUT_MILLIS = 1_000;

  private static final long COUPLING_MILLIS = 500;
  private static final long BOUNDARY_MILLIS = 3_000;

  private final Program program;
  private final RunUnits units;
  private final SourceRequest request;
  private final SolverFactory solvers;
  private final UnitEngine.Task task;
  private final NativeRunner runner;

  public UnitSearches(
      Program program,
      RunUnits units,
      SourceRequest request,
      SolverFactory solvers,
      UnitEngine.Task task,
      NativeRunner runner) {
    this.program = program;
    this.units = units;
    this.request = request;
    this.solvers = solvers;
    this.task = task;
    this.runner = runner;
  }

  /** Decides the ledger's targets as far as the budget allows. */
  public UnitEngine.Outcome run() {
    if (task.options().paths().isPresent()) {
      UnitTask unit = unitTask(1, false, task.ledger(), task.budget(), task.seeds());
      AllPathsSearch.Result found = allPaths(unit, task.options().paths().get());
      return new UnitEngine.Outcome(found.strategy(), Optional.empty(), Optional.of(found.paths()));
    }
    UnitEngine.Simplification after = task.simplification();
    int calls = request.calls().of(task.function());
    ReadSearch.Searches searches = prepared(calls > 1 ? new Sequences(calls) : new SingleCalls());
    int reads = units.volatileReads(task.function());
    if (reads > 0) {
      unitTask(1, true, task.ledger(), task.budget(), List.of()); // sees that it can be run so
      ReadSearch search = new ReadSearch(reads, task.ledger(), task.budget(), searches);
      StrategyResult found = search.run(task.seeds());
      explainMissingPairs(found);
      return new UnitEngine.Outcome(
          simplified(found, kept -> search.simplified(found, kept, after.budget())),
          Optional.empty());
    }
    StrategyResult found = searches.run(false, task.ledger(), task.budget(), task.seeds());
    explainMissingPairs(found);
    StrategyResult result =
        simplified(found, kept -> searches.simplified(false, found, kept, after.budget()));
    return new UnitEngine.Outcome(result, paths(result));
  }

  private StrategyResult simplified(
      StrategyResult found, Function<Set<Integer>, StrategyResult> simplifier) {
    Set<Integer> kept = task.simplification().kept().apply(found);
    return OptionalStep.get(
            "the simplification of the tests", task.progress(), () -> simplifier.apply(kept))
        .orElse(found);
  }

  /** Adds the searches of the unit's prepared entries, if it has any. */
  private ReadSearch.Searches prepared(ReadSearch.Searches plain) {
    List<Preparation> entries = PreparedUnits.of(task.function(), program.source());
    boolean setup = entries.stream().anyMatch(each -> !each.entry().setup().isEmpty());
    ReadSearch.Searches direct = setup ? plain : withRepeatedCalls(plain);
    if (entries.isEmpty()) {
      return direct;
    }
    ShapeOptions shapes = task.options().shapes();
    return new PreparedSearches(
        entries,
        direct,
        task,
        (entry, withValues, own, part, seeds) ->
            unitTask(units.of(entry, withValues, shapes), own, part, seeds),
        this::strategy,
        PreparedSearches.within(
            units.of(task.function(), 1, false, shapes, Optional.empty()).functions(),
            program.source()));
  }

  private ReadSearch.Searches withRepeatedCalls(ReadSearch.Searches searches) {
    int most = request.calls().repeated(task.function());
    return units
        .repeated(task.function(), task.options().shapes(), task.options().precondition())
        .filter(_ -> most > 0)
        .<ReadSearch.Searches>map(
            run ->
                new RepeatingSearches(
                    searches,
                    unitTask(run, task.ledger(), task.budget(), List.of()),
                    task.options().criterion(),
                    most,
                    this::strategy))
        .orElse(searches);
  }

  private AllPathsSearch.Result allPaths(UnitTask unit, AllPathsOptions options) {
    AllPathsSearch search = new AllPathsSearch(unit, options, task.paths());
    if (!task.options().strategy().equals(ConstraintSearch.STRATEGY)) {
      return search.run(task.earlier());
    }
    boolean shared = options.sharing() == AllPathsOptions.Sharing.FOLLOWED;
    return search.runWith(
        (layout, found) ->
            ConstraintPaths.enumerate(unit, layout, shared, options.iterations(), found));
  }

  private static Optional<Report.Paths> paths(StrategyResult result) {
    return result
        .paths()
        .map(p -> Report.Paths.counted(p.feasible(), p.infeasible(), result.complete()));
  }

  /** Searches by one call. */
  private final class SingleCalls implements ReadSearch.Searches {
    @Override
    public StrategyResult run(
        boolean withValues, Ledger own, Budget part, List<InputVector> seeds) {
      return strategy(unitTask(1, withValues, own, part, seeds));
    }

    @Override
    public StrategyResult simplified(
        boolean withValues, StrategyResult found, Set<Integer> kept, Budget time) {
      UnitTask unit = unitTask(1, withValues, task.ledger(), task.budget(), List.of());
      return SuiteSimplifier.simplified(unit, found, kept, time);
    }
  }

  /** Searches by one call first, then by more. */
  private final class Sequences implements ReadSearch.Searches {
    private final int most;

    Sequences(int most) {
      this.most = most;
      unitTask(most, false, task.ledger(), task.budget(), List.of()); // sees that there is one
    }

    private SequenceSearch search(boolean withValues, Ledger own, Budget part) {
      GenerateOptions options = task.options();
      return new SequenceSearch(
          most,
          units.keptState(task.function(), options.shapes(), options.precondition().isPresent()),
          own,
          part,
          UnitSearches.this::strategy,
          (calls, ledger, budget, seeds) -> unitTask(calls, withValues, ledger, budget, seeds));
    }

    @Override
    public StrategyResult run(
        boolean withValues, Ledger own, Budget part, List<InputVector> seeds) {
      return search(withValues, own, part).run(seeds);
    }

    @Override
    public StrategyResult simplified(
        boolean withValues, StrategyResult found, Set<Integer> kept, Budget time) {
      return search(withValues, task.ledger(), task.budget()).simplified(found, kept, time);
    }
  }

  private StrategyResult strategy(UnitTask unit) {
    return SparseSearch.run(unit, this::strategyOnce);
  }

  private StrategyResult strategyOnce(UnitTask unit) {
    GenerateOptions options = task.options();
    StrategyResult found =
        Strategies.run(
            options.strategy(),
            unit,
            options.work().workers(),
            (confirmer, statistics) -> {
              optional("the compaction of the suite", () -> compact(unit, confirmer, statistics));
              optional("the search for boundary tests", () -> observeBoundaries(unit, confirmer));
            });
    return unit.source()
        .proofObstacle(unit.functions())
        .map(why -> new OpenReason.Approximation("unreachable on this machine, but " + why))
        .map(reason -> found.withoutProofs(unit.ledger(), reason))
        .orElse(found);
  }

  /** Searches with a ledger of their own find only a part of the suite, so they are left out. */
  private void compact(UnitTask unit, Confirmer confirmer, SolverStatistics statistics) {
    Minimisation minimisation = task.options().work().minimisation();
    if (minimisation.exact() && unit.ledger() == task.ledger()) {
      Budget budget = task.simplification().budget().slice(minimisation.compactionMillis());
      SuiteCompaction.run(unit.with(budget), confirmer, statistics);
    }
  }

  private void observeBoundaries(UnitTask unit, Confirmer confirmer) {
    Budget budget =
        unit.budget().exhausted()
            ? task.simplification().budget().slice(BOUNDARY_MILLIS / 4)
            : unit.budget().slice(BOUNDARY_MILLIS);
    ObservableBoundaries.run(unit.with(budget), confirmer);
  }

  private void explainMissingPairs(StrategyResult found) {
    Budget budget = task.simplification().budget().slice(COUPLING_MILLIS);
    UnitTask unit = unitTask(1, false, task.ledger(), budget, List.of());
    optional(
        "the analysis of unique-cause pairs",
        () -> CouplingAnalysis.run(unit, found.candidates(), budget));
  }

  private void optional(String step, Runnable work) {
    OptionalStep.run(step, task.progress(), work);
  }

  /** The task of deciding targets by tests with so many calls. */
  private UnitTask unitTask(
      int calls, boolean withValues, Ledger ledger, Budget budget, List<InputVector> seeds) {
    GenerateOptions options = task.options();
    return unitTask(
        units.of(task.function(), calls, withValues, options.shapes(), options.precondition()),
        ledger,
        budget,
        seeds);
  }

  private UnitTask unitTask(
      RunUnits.RunUnit run, Ledger ledger, Budget budget, List<InputVector> seeds) {
    GenerateOptions options = task.options();
    return new UnitTask(
        options.paths().isPresent() ? units.module(run) : MathRanges.applied(units.module(run)),
        program.source(),
        run.entry(),
        run.functions(),
        run.variables(),
        run.shapes(),
        ledger,
        runner,
        solvers,
        budget,
        options.work().seed(),
        TEST_TIMEOUT_MILLIS,
        options.countPaths(),
        request.wrap(),
        task.progress(),
        run.precondition(),
        seeds,
        task.refused());
  }
}
