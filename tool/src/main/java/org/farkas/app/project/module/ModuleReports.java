package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Verdict;
import org.farkas.model.RunFault;
import org.farkas.report.ModuleReport;
import org.farkas.report.Report;
import org.farkas.report.Totals;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.jspecify.annotations.NullMarked;

/** Condenses the report of a module's suite for the project's report. */
@NullMarked
final class ModuleReports {
  private ModuleReports() {}

  static ModuleReport of(
      OpenModule module,
      ModuleSuite suite,
      ModuleVerdicts verdicts,
      Predicate<String> reused,
      List<ModuleReport.Change> changes) {
    Report report = suite.report();
    ProjectLayout layout = module.layout;
    Map<String, List<Report.Item>> items =
        report.items().stream().collect(Collectors.groupingBy(Report.Item::function));
    List<ModuleReport.FunctionEntry> functions = new ArrayList<>();
    for (String name : module.functions) {
      SourceSpan where =
          layout.portable(module.engine.source().function(name).orElseThrow().where());
      functions.add(
          new ModuleReport.FunctionEntry(
              report.header().shown(name),
              where.file(),
              Totals.of(items.getOrDefault(name, List.of())),
              reused.test(name)));
    }
    SortedMap<String, Totals> byCriterion = new TreeMap<>();
    report.criteria().forEach(name -> byCriterion.put(name, report.totalsOf(name)));
    List<ModuleReport.RankedFinding> findings = new ArrayList<>();
    for (int i = 0; i < suite.found().findings().size(); i++) {
      Finding each = suite.found().findings().get(i);
      findings.add(
          new ModuleReport.RankedFinding(
              each.kind(),
              layout.portable(each.where()),
              layout.portable(each.message()),
              verdicts.rank(each),
              report.header().shown(SuiteSelection.functionOf(each.inputs())),
              suite.plan().findings().get(i)));
    }
    Map<String, Report.TestEntry> tests =
        report.tests().stream().collect(Collectors.toMap(Report.TestEntry::id, test -> test));
    return new ModuleReport(
        module.paths.file().toString(),
        suite
            .build()
            .map(build -> ProjectLayout.TESTS + "/" + build.parts().getFirst().source())
            .orElse(""),
        (int) report.tests().stream().filter(Report.TestEntry::inSuite).count(),
        functions,
        byCriterion,
        report.items().stream()
            .flatMap(
                item -> gap(item, report.header().shown(item.function()), tests, layout).stream())
            .toList(),
        findings,
        changes.stream()
            .map(
                each ->
                    new ModuleReport.Change(
                        report.header().shown(each.function()), each.test(), each.difference()))
            .toList(),
        module.engine.source().dataModel().assumption().subject(),
        coveredOnlyDirectly(module, suite));
  }

  /** Counts the covered targets that no test of an entry point reaches. */
  private static int coveredOnlyDirectly(OpenModule module, ModuleSuite suite) {
    Set<Integer> direct =
        suite.found().candidates().stream()
            .filter(test -> module.helpers.isHelper(SuiteSelection.functionOf(test.inputs())))
            .map(Candidate::number)
            .collect(Collectors.toSet());
    return (int)
        suite.report().items().stream()
            .filter(item -> module.helpers.isHelper(item.function()))
            .filter(
                item ->
                    item.verdict() instanceof Verdict.Covered covered
                        && direct.containsAll(covered.tests()))
            .count();
  }

  private static Optional<ModuleReport.Gap> gap(
      Report.Item item,
      String function,
      Map<String, Report.TestEntry> tests,
      ProjectLayout layout) {
    BiFunction<ModuleReport.GapKind, String, Optional<ModuleReport.Gap>> gap =
        (kind, detail) ->
            Optional.of(
                new ModuleReport.Gap(
                    item.key(),
                    function,
                    layout.portable(item.where()),
                    item.text(),
                    item.outcome(),
                    item.criteria(),
                    kind,
                    layout.portable(detail),
                    item.verdict().unsupported()));
    return switch (item.verdict()) {
      case Verdict.Open open -> gap.apply(ModuleReport.GapKind.OPEN, open.summary());
      case Verdict.Infeasible proof -> {
        boolean direct =
            Stream.of(proof.certificate().split(", "))
                .allMatch(each -> each.startsWith(item.function() + "/"));
        yield gap.apply(
            direct ? ModuleReport.GapKind.INFEASIBLE : ModuleReport.GapKind.INFEASIBLE_FROM_CALLERS,
            proof.certificate());
      }
      case Verdict.Covered _ ->
          item.notInSuite()
              ? gap.apply(ModuleReport.GapKind.NOT_IN_SUITE, whyNot(item, tests))
              : Optional.empty();
    };
  }

  private static String whyNot(RunFault fault) {
    return switch (fault.kind()) {
      case ADDRESS -> "its test is left out: " + fault.text();
      case UNSUPPORTED -> "its test meets " + fault.text();
      case FAULT, NULL_FROM_STUB -> "its test faults: " + fault.text();
    };
  }

  private static String whyNot(Report.Item item, Map<String, Report.TestEntry> tests) {
    return item.tests().stream()
        .flatMap(name -> Stream.ofNullable(tests.get(name)))
        .filter(test -> !test.inSuite())
        .flatMap(
            test ->
                test
                    .fault()
                    .map(ModuleReports::whyNot)
                    .or(
                        () ->
                            test.remark().map(remark -> "its test is left out: " + remark.reason()))
                    .stream())
        .findFirst()
        .orElse("no test of the suite shows it");
  }
}
