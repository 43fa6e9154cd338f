package org.farkas.app.generate;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.base.Budget;
import org.farkas.criteria.SuitePlan;
import org.farkas.job.Delivered;
import org.farkas.job.Subject;
import org.farkas.job.UnitOutcome;
import org.farkas.job.UserInterface;
import org.farkas.job.Version;
import org.farkas.report.Report;
import org.farkas.report.SearchResult;
import org.farkas.report.TargetKeys;
import org.farkas.schedule.Progress;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.source.SourceModel;
import org.farkas.strategy.allpaths.AllPathsOptions;
import org.farkas.strategy.allpaths.AllPathsSearch;
import org.farkas.strategy.allpaths.PathsFound;
import org.farkas.testcase.OracleBinding;

/** One unit under the criterion of all paths: enumerated and streamed. */
public final class PathsUnit implements UnitOutcome {
  /**
   * The release that introduced the checkpoint format. Later releases resume its checkpoints, so
   * this must not follow the version of the tool.
   */
  private static final String CHECKPOINT_FORMAT = "0.1.0";

  private final GenerateOptions options;
  private final UnitEngine engine;
  private final Subject.Unit unit;
  private final StrategyResult result;
  private final PathsFound paths;
  private final SearchResult found;

  private PathsUnit(
      GenerateOptions options, UnitEngine engine, Subject.Unit unit, UnitEngine.Outcome outcome) {
    this.options = options;
    this.engine = engine;
    this.unit = unit;
    this.result = outcome.result();
    this.paths =
        PathSurroundings.checked(
            outcome.enumeration().orElseThrow(), engine, unit.function(), options);
    this.found = SearchResults.of(result);
  }

  public static PathsUnit search(
      GenerateOptions options, UnitEngine engine, UserInterface user, Subject.Unit unit) {
    String function = unit.function();
    boolean resumed = options.paths().orElseThrow().resume();
    try (PathsFile paths = PathsFile.open(unit.folder(), key(options, engine, function), resumed)) {
      if (resumed && paths.earlier().isEmpty()) {
        user.note(function + ": nothing to resume; starting a new enumeration");
      }
      Budget budget = options.work().budget(unit.whole());
      UnitEngine.Outcome outcome =
          engine.search(
              new UnitEngine.Task(
                      function, unit.ledger(), options, budget, progress(user, function, budget))
                  .enumerating(paths, paths.earlier()));
      for (Candidate candidate : outcome.result().candidates()) {
        unit.ledger().credit(candidate.number(), candidate.usable());
      }
      return new PathsUnit(options, engine, unit, outcome);
    }
  }

  private static Progress progress(UserInterface user, String function, Budget budget) {
    return (feasible, infeasible, open, tests) ->
        user.status(
            function,
            "%s: %d paths, %d tests, %d infeasible prefixes, %d branches left to try; %d s left"
                .formatted(
                    function,
                    feasible,
                    tests,
                    infeasible,
                    open,
                    Math.max(0, budget.remainingMillis()) / 1_000));
  }

  private Optional<OracleBinding> oracle(String function) {
    SourceModel source = engine.source();
    return options
        .paths()
        .orElseThrow()
        .oracle()
        .map(name -> OracleBinding.of(source, source.function(function).orElseThrow(), name));
  }

  /** What an enumeration belongs to: with any other of these it would be another one. */
  private static String key(GenerateOptions options, UnitEngine engine, String function) {
    AllPathsOptions paths = options.paths().orElseThrow();
    return String.join(
        "; ",
        CHECKPOINT_FORMAT,
        function,
        options.criterion().name(),
        paths.aliases().label(),
        options.precondition().toString(),
        paths.sharing().toString(),
        paths.oracle().toString(),
        options.shapes().storedText(),
        String.valueOf(options.source().wrap()),
        engine.textHash());
  }

  @Override
  public Report.Header header() {
    return new Report.Header(
        Version.text(),
        engine.source().language().label(),
        options.file().toString(),
        engine.sourceHash(),
        unit.function(),
        options.criterion().name(),
        AllPathsSearch.nameFor(options.strategy()),
        options.work().seed(),
        options.precondition(),
        1,
        0,
        engine.missingProtection(),
        engine.source().dataModel().ofTarget(),
        Map.of());
  }

  @Override
  public Subject.Unit unit() {
    return unit;
  }

  @Override
  public SuitePlan plan() {
    return found.planPaths();
  }

  @Override
  public SearchResult found() {
    return found;
  }

  @Override
  public Delivered deliver(SuitePlan plan) {
    return engine.deliver(
        new UnitEngine.Delivery(
            unit.function(),
            options,
            result,
            plan,
            unit.folder(),
            PathsReport.tests(paths, oracle(unit.function()))));
  }

  @Override
  public List<Path> streamedFiles() {
    return List.of(unit.folder().path().resolve(PathsFile.NAME));
  }

  @Override
  public Report complete(Report report, SuitePlan plan) {
    return PathsReport.withPaths(
        report,
        paths,
        options.paths().orElseThrow(),
        plan,
        engine.source().function(unit.function()).orElseThrow(),
        new TargetKeys(engine.source()));
  }
}
