package org.farkas.app.generate;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.emit.request.OracleCheck;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFolder;
import org.farkas.model.OracleVerdict;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.strategy.allpaths.PathsFound;
import org.farkas.strategy.allpaths.SourcePath;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.OracleBinding;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * The paths of one function, and the tests that stand for them.
 *
 * @param result has those tests, with the numbers by which {@link PathsFound#kept} knows them
 * @param judged the numbers of the tests whose inputs are those that the oracle has seen
 * @param outOfTime whether the budget has ended
 */
@NullMarked
public record EnumeratedPaths(
    GenerateOptions options,
    PathsFound found,
    StrategyResult result,
    Set<Integer> judged,
    boolean outOfTime) {
  /**
   * Enumerates the paths into {@code paths.jsonl}. With {@code --resume}, it continues that file.
   *
   * @param folder of the function
   * @param key what the enumeration belongs to
   * @param matches whether a stored key means the same
   * @throws org.farkas.base.DiagnosticException if the file belongs to another enumeration
   */
  public static EnumeratedPaths writtenTo(
      OutputFolder folder,
      String key,
      Predicate<String> matches,
      UnitEngine engine,
      UnitEngine.Task task,
      UserInterface user) {
    boolean resumes = task.options().paths().orElseThrow().resume();
    try (PathsFile file = PathsFile.open(folder, key, matches, resumes)) {
      if (resumes && file.earlier().isEmpty()) {
        user.note(task.function() + ": nothing to resume; starting a new enumeration");
      }
      return of(engine, task.enumerating(file, file.earlier()));
    }
  }

  /** Enumerates the paths for the sink of a task. */
  public static EnumeratedPaths of(UnitEngine engine, UnitEngine.Task task) {
    UnitEngine.Outcome outcome = engine.search(task);
    PathsFound found =
        PathSurroundings.checked(
            outcome.enumeration().orElseThrow(), engine, task.function(), task.options());
    return new EnumeratedPaths(
        task.options(), found, outcome.result(), found.kept().keySet(), task.budget().over());
  }

  /** The file with all paths, in the folder of a function. */
  public static Path fileIn(Path folder) {
    return folder.resolve(PathsFile.NAME);
  }

  /** The same with the tests of a suite in place of the new ones that take the same paths. */
  public EnumeratedPaths preferring(List<Candidate> committed, SourceModel source) {
    Map<SourcePath, List<Candidate>> unused =
        committed.stream()
            .filter(it -> it.inputs().kind() instanceof EntryKind.Direct)
            .collect(
                Collectors.groupingBy(
                    it -> SourcePath.of(it.usable(), source),
                    Collectors.toCollection(ArrayList::new)));
    List<Candidate> tests = new ArrayList<>();
    Set<Integer> same = new HashSet<>(judged);
    for (Candidate test : result.candidates()) {
      List<Candidate> rivals = unused.get(SourcePath.of(test.usable(), source));
      if (rivals == null || rivals.isEmpty()) {
        tests.add(test);
        continue;
      }
      Candidate rival = rivals.removeFirst();
      tests.add(rival.withNumber(test.number()));
      if (!id(rival, source).equals(id(test, source))) {
        same.remove(test.number());
      }
    }
    return new EnumeratedPaths(
        options,
        found,
        result.with(tests, result.findings(), result.mismatches()),
        same,
        outOfTime);
  }

  private static Optional<String> id(Candidate test, SourceModel source) {
    return Scenario.of(test.inputs(), source).map(Scenario::id);
  }

  /** What the oracle says of a test. */
  Optional<OracleVerdict> verdict(Candidate test) {
    return pathOf(test).path().oracle().filter(_ -> judged.contains(test.number()));
  }

  PathsFound.KeptPath pathOf(Candidate test) {
    return Objects.requireNonNull(found.kept().get(test.number()));
  }

  /** By the inputs of each test, what its text says about its path. */
  public Map<InputVector, UnitEngine.PathTest> tests(SourceModel source, FunctionInfo function) {
    Optional<OracleBinding> oracle =
        options.paths().orElseThrow().oracle().map(it -> OracleBinding.of(source, function, it));
    Map<InputVector, UnitEngine.PathTest> tests = new HashMap<>();
    for (Candidate test : result.candidates()) {
      PathsFound.KeptPath kept = pathOf(test);
      tests.put(
          test.inputs(),
          new UnitEngine.PathTest(
              kept.path().number(),
              kept.statements(),
              verdict(test).map(it -> new OracleCheck(oracle.orElseThrow(), it))));
    }
    return tests;
  }
}
