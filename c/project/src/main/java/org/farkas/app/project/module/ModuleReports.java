package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.job.UnitJob;
import org.farkas.report.Gaps;
import org.farkas.report.ModuleReport;
import org.farkas.report.Remark;
import org.farkas.report.Report;
import org.farkas.report.SharedTarget;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.StrategyResult;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Condenses the report of a module's suite for the project's report. */
@NullMarked
final class ModuleReports {
  private ModuleReports() {}

  static ModuleReport of(
      OpenModule module,
      UnitJob.Suite suite,
      ModuleSuite outcome,
      ModuleVerdicts verdicts,
      Predicate<String> reused,
      List<ModuleReport.Change> changes) {
    Report report = suite.report();
    ProjectLayout layout = module.layout;
    Map<String, List<Report.Item>> items =
        report.items().stream().collect(Collectors.groupingBy(Report.Item::function));
    List<ModuleReport.FunctionEntry> functions = new ArrayList<>();
    List<SharedTarget> shared = new ArrayList<>();
    TemplateTargets templates = new TemplateTargets(module, verdicts);
    for (String name : module.functions) {
      FunctionInfo function = module.engine.source().function(name).orElseThrow();
      if (function.template().isPresent()) {
        continue; // its template has the targets
      }
      shared.addAll(templates.of(function, functions.size(), items.getOrDefault(name, List.of())));
      SourceSpan where = layout.portable(function.where());
      functions.add(
          new ModuleReport.FunctionEntry(
              report.header().shown(name),
              where.file(),
              report.totals(items.getOrDefault(name, List.of()), name::equals),
              reused.test(name)));
    }
    List<ModuleReport.RankedFinding> findings = new ArrayList<>(module.libraryFindings());
    for (int i = 0; i < outcome.result().findings().size(); i++) {
      Finding each = outcome.result().findings().get(i);
      findings.add(
          new ModuleReport.RankedFinding(
              each.kind(),
              layout.portable(each.where()),
              layout.portable(each.message()),
              verdicts.rank(each),
              report.header().shown(each.inputs().kind().unit()),
              suite.plan().findings().get(i)));
    }
    return new ModuleReport(
        module.paths.file().toString(),
        outcome
            .build()
            .map(build -> ProjectLayout.TESTS + "/" + build.parts().getFirst().source())
            .orElse(""),
        report.testsInSuite(),
        functions,
        report.totalsByCriterion(),
        Gaps.of(report, layout::portable, layout::portable),
        findings,
        changes.stream().map(each -> each.in(report.header().shown(each.function()))).toList(),
        module.engine.source().dataModel().assumption().subject(),
        coveredOnlyDirectly(module, outcome.result(), report),
        coveredByLibrary(report),
        shared);
  }

  /** Counts the covered targets that no test of an entry point reaches. */
  private static int coveredOnlyDirectly(OpenModule module, StrategyResult found, Report report) {
    Set<Integer> direct =
        found.candidates().stream()
            .filter(test -> module.helpers.isHelper(test.inputs().kind().unit()))
            .filter(
                test ->
                    module
                        .engine
                        .source()
                        .function(test.inputs().kind().unit())
                        .flatMap(FunctionInfo::cpp)
                        .filter(CppFunction::isCalledBack)
                        .isEmpty())
            .map(Candidate::number)
            .collect(Collectors.toSet());
    return (int)
        report.items().stream()
            .filter(item -> module.helpers.isHelper(item.function()))
            .filter(
                item ->
                    item.verdict() instanceof Verdict.Covered covered
                        && direct.containsAll(covered.tests()))
            .count();
  }

  static int coveredByLibrary(Report report) {
    Set<String> tests =
        report.tests().stream()
            .filter(it -> it.remark().orElse(null) instanceof Remark.OfLibrary)
            .map(Report.TestEntry::id)
            .collect(Collectors.toSet());
    return (int)
        report.items().stream()
            .filter(
                it ->
                    it.kind() == Target.Kind.PAIR
                        ? !it.tests().isEmpty() && tests.containsAll(it.tests())
                        : it.tests().stream().anyMatch(tests::contains))
            .count();
  }
}
