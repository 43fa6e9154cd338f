package org.farkas.app.project.module;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.generate.EnumeratedPaths;
import org.farkas.app.generate.PathsReport;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.criteria.SuitePlan;
import org.farkas.job.output.OutputFolder;
import org.farkas.model.OpenReason;
import org.farkas.report.Report;
import org.farkas.report.TargetKeys;
import org.farkas.schedule.Progress;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The paths that a run enumerates or counts in the functions of a module. Thread-safe. */
@NullMarked
final class ModulePaths {
  private final OpenModule module;
  private final Map<String, EnumeratedPaths> enumerated = new ConcurrentHashMap<>();
  private final Map<String, Report.Paths> counted = new ConcurrentHashMap<>();

  /** By function, why its enumeration has no result. */
  private final Map<String, OpenReason> failures = new ConcurrentHashMap<>();

  private final Map<InputVector, UnitEngine.PathTest> tests = new ConcurrentHashMap<>();

  ModulePaths(OpenModule module) {
    this.module = module;
  }

  /**
   * Enumerates the paths of a function. A check leaves the stored enumeration as it is.
   *
   * @param committed its tests in the suite, which stand for their paths
   * @return with these tests, and new ones for the other paths
   */
  StrategyResult enumerate(
      String function, List<Candidate> committed, Budget budget, boolean checks) {

    GenerateOptions options = module.options.ofWholeSearch(function);
    UnitEngine.Task task =
        new UnitEngine.Task(
            function, module.ledger(Set.of()), options, budget, progress(function, budget));
    CheckpointKey key =
        new CheckpointKey(function, options, module.engine, module.paths, module.layout.root());
    SourceModel source = module.engine.source();
    EnumeratedPaths paths =
        (checks
                ? EnumeratedPaths.of(module.engine, task)
                : EnumeratedPaths.writtenTo(
                    new OutputFolder(folder(function), "", true),
                    key.text(),
                    key::matches,
                    module.engine,
                    task,
                    module.user))
            .preferring(committed, source);
    enumerated.put(function, paths);
    tests.putAll(paths.tests(source, source.function(function).orElseThrow()));
    StrategyResult found = paths.result();
    Set<InputVector> known = committed.stream().map(Candidate::inputs).collect(Collectors.toSet());
    Stream<Candidate> fresh =
        found.candidates().stream().filter(it -> !known.contains(it.inputs()));
    return found.with(
        FunctionResult.numbered(Stream.concat(committed.stream(), fresh).toList()),
        found.findings(),
        found.mismatches());
  }

  private Path folder(String function) {
    return module.layout.out().path().resolve(ProjectLayout.function(module.name, function));
  }

  private Progress progress(String function, Budget budget) {
    return (feasible, infeasible, open, made) ->
        module.user.status(
            module.paths.file().toString(),
            "%s: %d paths, %d tests, %d infeasible prefixes, %d branches left to try; %d s left"
                .formatted(
                    function,
                    feasible,
                    made,
                    infeasible,
                    open,
                    Math.max(0, budget.remainingMillis()) / 1_000));
  }

  /** Takes the figures of {@code --count-paths}. */
  void count(Report.Paths figures) {
    counted.put(figures.function(), figures);
  }

  /** Notes why a function cannot be searched. */
  void giveUp(String function, OpenReason reason) {
    failures.putIfAbsent(function, reason);
  }

  /** The path for which the suite holds a test with these inputs. */
  Optional<UnitEngine.PathTest> of(InputVector inputs) {
    return tests.isEmpty() ? Optional.empty() : Optional.ofNullable(tests.get(inputs));
  }

  /** The numbers of some chosen tests, and of all tests that stand for paths. */
  List<Integer> addedTo(List<Integer> chosen, List<Candidate> all) {
    Stream<Integer> ofPaths =
        all.stream().filter(it -> of(it.inputs()).isPresent()).map(Candidate::number);
    return Stream.concat(chosen.stream(), ofPaths).distinct().toList();
  }

  /**
   * The plan with those of the chosen tests that stand for paths. Committed ones keep their names.
   */
  SuitePlan namedAfter(SuitePlan plan, List<Integer> chosen, List<Candidate> all) {
    List<SuitePlan.PlannedTest> planned = new ArrayList<>(plan.tests());
    for (Candidate test : chosen.stream().sorted().map(all::get).toList()) {
      of(test.inputs()).ifPresent(path -> planned.add(named(test, path)));
    }
    return plan.withTests(planned);
  }

  /** After an edit of the source, a committed test may have the number of another path. */
  private SuitePlan.PlannedTest named(Candidate test, UnitEngine.PathTest path) {
    String function = test.inputs().kind().unit();
    String start = "test_" + function.replaceAll("\\W", "_") + "_path_";
    String number =
        Stream.iterate(1, i -> i + 1)
            .map(i -> path.number() + (i == 1 ? "" : "_" + i))
            .filter(
                it ->
                    module.suite().nameOf(test.inputs()).equals(Optional.of(start + it))
                        || !module.suite().isTaken(start + it))
            .findFirst()
            .orElseThrow();
    return new SuitePlan.PlannedTest(test.number(), "", List.of(), true)
        .described(
            module.suite().nameOf(test.inputs()).orElse(start + number),
            function + " path " + number,
            Optional.empty());
  }

  /** The files that list the paths. */
  List<Path> files() {
    return module.functions.stream()
        .filter(enumerated::containsKey)
        .map(it -> EnumeratedPaths.fileIn(folder(it)))
        .filter(Files::exists)
        .toList();
  }

  /** The report of a suite with the figures, and under a path criterion with paths as its items. */
  Report complete(Report report, SuitePlan plan, List<Candidate> all) {
    if (!module.options.enumeratesPaths()) {
      return report.withPaths(
          report.items(),
          report.tests(),
          module.functions.stream().flatMap(it -> Stream.ofNullable(counted.get(it))).toList());
    }
    SourceModel source = module.engine.source();
    Map<InputVector, String> names = new HashMap<>();
    plan.tests().forEach(it -> names.putIfAbsent(all.get(it.test()).inputs(), it.name()));
    List<String> functions = module.chosen.searched();
    PathsReport result =
        new PathsReport(report, names, functions.size() > 1, new TargetKeys(source));
    for (String name : functions) {
      FunctionInfo function = source.function(name).orElseThrow();
      EnumeratedPaths paths = enumerated.get(name);
      if (paths == null) {
        OpenReason unsearched =
            module.suite().isWritten() ? new OpenReason.NoTime() : OpenReason.onlyChecked();
        result.addIncomplete(function, failures.getOrDefault(name, unsearched));
      } else {
        result.add(function, paths);
      }
    }
    return result.report();
  }
}
