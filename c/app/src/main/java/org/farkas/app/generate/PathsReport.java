package org.farkas.app.generate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.farkas.base.ContentHash;
import org.farkas.criteria.PathsCriterion;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.model.OracleVerdict;
import org.farkas.report.Report;
import org.farkas.report.TargetKeys;
import org.farkas.search.Candidate;
import org.farkas.source.FunctionInfo;
import org.farkas.strategy.allpaths.AllPathsOptions;
import org.farkas.strategy.allpaths.FoundPath;
import org.farkas.strategy.allpaths.InfeasiblePrefix;
import org.farkas.strategy.allpaths.Measure;
import org.farkas.strategy.allpaths.PathsFound;
import org.farkas.testcase.InputVector;

/** What a report says under the criterion of all paths: paths are its items. */
public final class PathsReport {
  private static final int KEY_DIGITS = 16;

  private final Report report;
  private final Map<InputVector, String> names;
  private final boolean several;
  private final TargetKeys keys;
  private final Set<String> inSuite;
  private final List<Report.Item> items = new ArrayList<>();
  private final List<Report.Paths> figures = new ArrayList<>();
  private final Map<String, String> idsByTest = new HashMap<>();
  private final Map<String, OracleVerdict> verdictsByTest = new HashMap<>();

  /**
   * Starts from the report of a suite.
   *
   * @param names of the planned tests, by their inputs
   * @param several whether it gets more than one function; each id then names its function
   */
  public PathsReport(
      Report report, Map<InputVector, String> names, boolean several, TargetKeys keys) {
    this.report = report;
    this.names = names;
    this.several = several;
    this.keys = keys;
    this.inSuite =
        report.tests().stream()
            .filter(Report.TestEntry::inSuite)
            .map(Report.TestEntry::id)
            .collect(Collectors.toSet());
  }

  /** Adds the paths of a function. */
  public void add(FunctionInfo function, EnumeratedPaths paths) {
    PathsFound found = paths.found();
    Map<Long, String> testsOfPaths = new HashMap<>();
    // With eager aliases, a path may have several tests.
    Map<String, List<Candidate>> byPath =
        paths.result().candidates().stream()
            .collect(
                Collectors.groupingBy(
                    test -> paths.pathOf(test).path().text(),
                    LinkedHashMap::new,
                    Collectors.toList()));
    byPath.values().forEach(tests -> addPath(function, paths, tests, testsOfPaths));
    long unconfirmed = found.feasible() - found.confirmed();
    if (unconfirmed > 0) {
      addOpen(
          function,
          "unconfirmed",
          unconfirmed == 1 ? "1 path" : unconfirmed + " paths",
          new OpenReason.NativeMismatch(
              "the real program does not take these paths with the generated inputs"));
    }
    if (!found.complete()) {
      String why = String.join("; ", found.incompleteBecause());
      addIncomplete(
          function,
          paths.outOfTime() ? new OpenReason.OutOfBudget(why) : new OpenReason.OtherBound(why));
    }
    figures.add(figures(function, paths, found.confirmed() - byPath.size(), testsOfPaths));
  }

  /** Adds one open item for all the paths of a function that may be missing. */
  public void addIncomplete(FunctionInfo function, OpenReason reason) {
    addOpen(function, "incomplete", "further paths of " + function.name(), reason);
  }

  private void addOpen(FunctionInfo function, String id, String text, OpenReason reason) {
    addItem(function, id, id, text, new Verdict.Open(reason, function.where()), List.of());
  }

  private void addPath(
      FunctionInfo function,
      EnumeratedPaths paths,
      List<Candidate> tests,
      Map<Long, String> testsOfPaths) {
    PathsFound.KeptPath first = paths.pathOf(tests.getFirst());
    String id = "p" + first.path().number();
    List<String> planned = new ArrayList<>();
    for (Candidate test : tests) {
      String name = names.get(test.inputs());
      if (name != null) {
        planned.add(name);
        idsByTest.put(name, qualified(id, function));
        testsOfPaths.put(paths.pathOf(test).path().number(), name);
        paths.verdict(test).ifPresent(verdict -> verdictsByTest.put(name, verdict));
      }
    }
    // The plan holds the tests of all paths, except in a check.
    Verdict verdict =
        planned.isEmpty()
            ? new Verdict.Open(OpenReason.onlyChecked(), function.where())
            : new Verdict.Covered(new TreeSet<>());
    addItem(function, id, ordinal(first.path()), first.statements(), verdict, planned);
  }

  private void addItem(
      FunctionInfo function,
      String id,
      String ordinal,
      String text,
      Verdict verdict,
      List<String> tests) {
    items.add(
        new Report.Item(
            qualified(id, function),
            keys.of(function.name(), ordinal),
            function.name(),
            Target.Kind.PATH,
            function.where(),
            text,
            "taken",
            verdict,
            tests,
            !tests.isEmpty() && Collections.disjoint(inSuite, tests),
            List.of(PathsCriterion.NAME),
            Optional.empty(),
            Optional.empty(),
            false));
  }

  private String qualified(String id, FunctionInfo function) {
    return several ? id + "@" + function.name() : id;
  }

  /** The report with all that was added. */
  public Report report() {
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
    return report.withPaths(items, tests, figures);
  }

  /** The number of a path depends on the order of the search, so its outcomes name it. */
  private static String ordinal(FoundPath path) {
    return "path." + new ContentHash().add(path.text()).toString().substring(0, KEY_DIGITS);
  }

  /**
   * @param testsOfPaths names of the kept tests by the paths' numbers
   */
  private static Report.Paths figures(
      FunctionInfo function, EnumeratedPaths paths, long unlisted, Map<Long, String> testsOfPaths) {
    PathsFound found = paths.found();
    AllPathsOptions options = paths.options().paths().orElseThrow();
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
        function.name(),
        found.feasible(),
        found.infeasible(),
        found.complete(),
        Optional.of(
            new Report.Enumeration(
                options.aliases().label(),
                paths.options().precondition(),
                found.tests(),
                found.confirmed(),
                unlisted,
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
