package org.farkas.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.farkas.cfg.CallGraph;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.ReplaySource;
import org.farkas.replay.run.NativeReplay;
import org.farkas.replay.run.ReplayOptions;
import org.farkas.schedule.Progress;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverChain;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.solve.sat.CadicalSolver;
import org.farkas.solve.smt.BitwuzlaSolver;
import org.farkas.solve.smt.Z3Solver;
import org.farkas.source.FunctionInfo;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testing.CountedWork;

/**
 * A C text whose function {@code unit} is searched for real: clang, native runs, solvers. If there
 * is a function {@code meant}, it is its precondition. Budgets are counted work.
 */
public record SearchedUnit(Ledger ledger, StrategyResult result) {

  /**
   * What a search and its confirmer have come to, as {@link org.farkas.search.portfolio.Portfolio}
   * would say it.
   */
  public static StrategyResult result(
      Search search, Confirmer confirmer, SolverStatistics statistics, boolean complete) {
    return new StrategyResult(
        confirmer.candidates(),
        confirmer.faults().findings(),
        confirmer.faults().requiredPreconditions(),
        confirmer.mismatches(),
        search.certificates(),
        Optional.empty(),
        complete,
        new Effort(statistics.queries(), statistics.millis(), 0, search.states(), 0));
  }

  /** Searches with a strategy for the targets of a criterion. */
  public static SearchedUnit of(
      Path scratch,
      String text,
      Criterion criterion,
      long budgetMillis,
      boolean countPaths,
      Function<UnitTask, StrategyResult> strategy) {
    return of(scratch, text, criterion, budgetMillis, countPaths, false, strategy);
  }

  /** The same with the native build for searches, which is made when a search asks for it. */
  public static SearchedUnit withFuzzer(
      Path scratch,
      String text,
      Criterion criterion,
      long budgetMillis,
      Function<UnitTask, StrategyResult> strategy) {
    return of(scratch, text, criterion, budgetMillis, false, true, strategy);
  }

  private static SearchedUnit of(
      Path scratch,
      String text,
      Criterion criterion,
      long budgetMillis,
      boolean countPaths,
      boolean searchBuild,
      Function<UnitTask, StrategyResult> strategy) {
    try {
      Path file = Files.writeString(scratch.resolve("unit.c"), text);
      Program program = ClangFrontEnd.load(file, List.of(), scratch);
      Set<String> functions =
          new TreeSet<>(CallGraph.of(program.module()).reachableFrom(List.of("unit")));
      functions.removeIf(
          name ->
              !program.module().functions().containsKey(name)
                  || program.module().functions().get(name).declaration());
      Set<String> variables = new TreeSet<>();
      for (VariableInfo variable : program.source().variables()) {
        if (!variable.fromSystemHeader()
            && program.module().globals().containsKey(variable.irName())) {
          variables.add(variable.irName());
        }
      }
      Ledger ledger = new Ledger(program.source(), criterion.targets(program.source(), functions));
      try (NativeReplay runner =
          NativeReplay.start(
              NativeBuild.build(ReplaySource.of(program), scratch),
              ReplayOptions.DEFAULT.withAllowUncontained(true),
              scratch)) {
        if (searchBuild) {
          runner.measuringWith(
              () -> NativeBuild.buildForSearches(ReplaySource.of(program), scratch));
        }
        FunctionInfo unit = program.source().function("unit").orElseThrow();
        Optional<Precondition> precondition =
            program
                .source()
                .function("meant")
                .map(meant -> Precondition.checked(program.source(), unit, meant.name()));
        SolverFactory solvers =
            (terms, statistics) ->
                SolverChain.standard(
                    terms, new CadicalSolver(), new BitwuzlaSolver(), new Z3Solver(), statistics);
        UnitTask task =
            new UnitTask(
                new UnitCode(
                    program.module(),
                    program.source(),
                    unit,
                    functions,
                    variables,
                    ShapeOptions.DEFAULT,
                    precondition),
                ledger,
                CountedWork.budget(budgetMillis),
                UnitTask.KnownInputs.NONE,
                new UnitTask.Settings(1, countPaths, false),
                new UnitTask.Tools(runner, 1_000, solvers, Progress.NONE));
        return new SearchedUnit(ledger, strategy.apply(task));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether the search ended by itself: every target is decided, or nothing is left to try. */
  public boolean finished() {
    return result.complete() || ledger.undecided().isEmpty();
  }

  /** Labels that are not covered: {@code x > 5 true} to {@code infeasible} or the open reason. */
  public TreeMap<String, String> notCovered() {
    TreeMap<String, String> verdicts = new TreeMap<>();
    for (Target target : ledger.targets()) {
      String label = target.text() + " " + target.outcome();
      switch (ledger.verdict(target)) {
        case Verdict.Covered _ -> {}
        case Verdict.Infeasible _ -> verdicts.put(label, "infeasible");
        case Verdict.Open open -> verdicts.put(label, open.kind().label());
      }
    }
    return verdicts;
  }
}
