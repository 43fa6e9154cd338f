package org.farkas.app.jvm;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.ExceptionsCriterion;
import org.farkas.report.Gaps;
import org.farkas.report.ModuleReport;
import org.farkas.report.Report;
import org.farkas.report.Totals;
import org.jspecify.annotations.NullMarked;

/** Condenses the report of a class for the project's report. */
@NullMarked
final class ClassReports {
  private ClassReports() {}

  /**
   * The class as a module.
   *
   * @param file its source, from the project's root
   */
  static ModuleReport of(
      Report report,
      List<String> methods,
      String file,
      String suite,
      List<ModuleReport.Change> changes) {
    UnaryOperator<SourceSpan> portable =
        where -> new SourceSpan(file, where.line(), where.column());
    Map<String, List<Report.Item>> items =
        report.items().stream().collect(Collectors.groupingBy(Report.Item::function));
    List<ModuleReport.FunctionEntry> functions =
        methods.stream()
            .map(
                name ->
                    new ModuleReport.FunctionEntry(
                        name, file, Totals.of(items.getOrDefault(name, List.of())), false))
            .toList();
    List<ModuleReport.Gap> gaps =
        Gaps.of(
            report,
            portable,
            ClassReports::criteria,
            item ->
                switch (item.verdict()) {
                  case Verdict.Covered _ -> "only a test that faults reaches it";
                  case Verdict.Infeasible proof ->
                      report.header().function() + "/" + proof.certificate();
                  case Verdict.Open open -> open.summary();
                });
    List<ModuleReport.RankedFinding> findings =
        report.findings().stream()
            .map(
                each ->
                    new ModuleReport.RankedFinding(
                        each.kind(),
                        portable.apply(each.where()),
                        each.message(),
                        each.rank(),
                        report.header().function(),
                        each.test()))
            .toList();
    SortedMap<String, Totals> byCriterion = new TreeMap<>(report.totalsByCriterion());
    if (byCriterion.containsKey(ExceptionsCriterion.NAME)) {
      byCriterion.put(
          "branch", Totals.of(report.items().stream().filter(ClassReports::isBranch).toList()));
    }
    return new ModuleReport(
        file,
        suite,
        report.testsInSuite(),
        functions,
        byCriterion,
        gaps,
        findings,
        changes,
        "",
        0,
        0,
        List.of());
  }

  private static List<String> criteria(Report.Item item) {
    return Stream.concat(item.criteria().stream(), Stream.of("branch").filter(_ -> isBranch(item)))
        .distinct()
        .toList();
  }

  private static boolean isBranch(Report.Item item) {
    return item.kind() != Target.Kind.EXCEPTION
        && item.criteria().contains(ExceptionsCriterion.NAME);
  }
}
