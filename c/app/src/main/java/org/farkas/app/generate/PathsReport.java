package org.farkas.app.generate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.farkas.app.UnitEngine;
import org.farkas.base.ContentHash;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.emit.request.OracleCheck;
import org.farkas.model.OpenReason;
import org.farkas.model.OracleVerdict;
import org.farkas.report.Report;
import org.farkas.report.TargetKeys;
import org.farkas.source.FunctionInfo;
import org.farkas.strategy.allpaths.AllPathsOptions;
import org.farkas.strategy.allpaths.FoundPath;
import org.farkas.strategy.allpaths.InfeasiblePrefix;
import org.farkas.strategy.allpaths.Measure;
import org.farkas.strategy.allpaths.PathsFound;
import org.farkas.testcase.OracleBinding;

/** What a report says under the criterion of all paths: paths are its items. */
final class PathsReport {
  private static final int KEY_DIGITS = 16;

  private PathsReport() {}

  /** The planned tests of paths, by the tests' numbers. */
  static Map<Integer, UnitEngine.PathTest> tests(PathsFound found, Optional<OracleBinding> oracle) {
    Map<Integer, UnitEngine.PathTest> tests = new HashMap<>();
    found
        .kept()
        .forEach(
            (test, path) ->
                tests.put(
                    test,
                    new UnitEngine.PathTest(
                        path.path().number(),
                        path.path().outcomes(),
                        path.statements(),
                        path.path()
                            .oracle()
                            .map(verdict -> new OracleCheck(oracle.orElseThrow(), verdict)))));
    return tests;
  }

  static Report withPaths(
      Report report,
      PathsFound found,
      AllPathsOptions options,
      SuitePlan plan,
      FunctionInfo function,
      TargetKeys keys) {
    Map<String, String> idsByTest = new HashMap<>();
    Map<Long, String> testsOfPaths = new HashMap<>();
    Map<String, OracleVerdict> verdictsByTest = new HashMap<>();
    Set<String> inSuite =
        report.tests().stream()
            .filter(Report.TestEntry::inSuite)
            .map(Report.TestEntry::id)
            .collect(Collectors.toSet());
    List<Report.Item> items = new ArrayList<>();
    for (SuitePlan.PlannedTest test : plan.tests()) {
      PathsFound.KeptPath kept = found.kept().get(test.test());
      FoundPath path = kept.path();
      String id = "p" + path.number();
      idsByTest.put(test.name(), id);
      testsOfPaths.put(path.number(), test.name());
      path.oracle().ifPresent(verdict -> verdictsByTest.put(test.name(), verdict));
      items.add(
          new Report.Item(
              id,
              keys.of(function.name(), ordinal(path)),
              function.name(),
              Target.Kind.PATH,
              function.where(),
              kept.statements(),
              "taken",
              new Verdict.Covered(new TreeSet<>(List.of(test.test()))),
              List.of(test.name()),
              !inSuite.contains(test.name()),
              List.of(),
              Optional.empty(),
              Optional.empty(),
              false));
    }
    if (found.confirmed() < found.feasible()) {
      items.add(
          new Report.Item(
              "unconfirmed",
              keys.of(function.name(), "unconfirmed"),
              function.name(),
              Target.Kind.PATH,
              function.where(),
              found.feasible() - found.confirmed() == 1
                  ? "1 path"
                  : (found.feasible() - found.confirmed()) + " paths",
              "taken",
              new Verdict.Open(
                  new OpenReason.NativeMismatch(
                      "the real program does not take these paths with the generated inputs"),
                  function.where()),
              List.of(),
              false,
              List.of(),
              Optional.empty(),
              Optional.empty(),
              false));
    }
    List<Report.TestEntry> tests = new ArrayList<>();
    for (Report.TestEntry test : report.tests()) {
      tests.add(
          new Report.TestEntry(
              test.id(),
              test.calls(),
              test.inputs(),
              test.outcome(),
              idsByTest.containsKey(test.id()) ? List.of(idsByTest.get(test.id())) : List.of(),
              test.clean(),
              test.fault(),
              test.remark(),
              Optional.ofNullable(verdictsByTest.get(test.id())),
              test.nativeOnly(),
              test.redirected()));
    }
    return report.withPaths(items, tests, paths(found, options, testsOfPaths));
  }

  /** The number of a path depends on the order of the search, so its outcomes name it. */
  private static String ordinal(FoundPath path) {
    return "path." + new ContentHash().add(path.text()).toString().substring(0, KEY_DIGITS);
  }

  /**
   * @param testsOfPaths names of the kept tests by the paths' numbers
   */
  private static Report.Paths paths(
      PathsFound found, AllPathsOptions options, Map<Long, String> testsOfPaths) {
    List<Report.WorstPath> worst = new ArrayList<>();
    for (Measure measure : Measure.values()) {
      FoundPath path = found.worst().get(measure);
      if (path != null && options.measures().contains(measure)) {
        worst.add(
            new Report.WorstPath(
                measure.label(),
                measure.of(path),
                path.number(),
                path.text(),
                Optional.ofNullable(testsOfPaths.get(path.number()))));
      }
    }
    return new Report.Paths(
        found.feasible(),
        found.infeasible(),
        found.complete(),
        Optional.of(
            new Report.Enumeration(
                options.aliases().label(),
                found.tests(),
                found.confirmed(),
                found.cut(),
                found.faulty(),
                found.incompleteBecause(),
                found.assumptions(),
                found.infeasiblePrefixes().stream().map(InfeasiblePrefix::text).toList(),
                worst,
                found.verdicts(),
                found.failing().stream()
                    .map(path -> new Report.NumberedPath(path.number(), path.text()))
                    .toList(),
                found.engineMillis(),
                found.confirmationMillis())));
  }
}
