package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.generate.SearchResults;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.ContentHash;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.criteria.VerdictExplanation;
import org.farkas.job.Version;
import org.farkas.model.DecisionModel;
import org.farkas.model.OpenReason;
import org.farkas.model.SourceFunction;
import org.farkas.report.Gaps;
import org.farkas.report.ModuleReport;
import org.farkas.report.Outline;
import org.farkas.report.Report;
import org.farkas.report.ReportBuilder;
import org.farkas.report.SearchResult;
import org.farkas.report.Totals;
import org.farkas.report.json.ResultJson;
import org.farkas.search.StrategyResult;
import org.farkas.source.language.Language;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * Some functions that have no searches of their own. Library tests and the project's own tests give
 * them their verdicts, so their file is never imported into the machine.
 *
 * @param file that defines them, from the root
 * @param tests what those tests show in the model
 */
@NullMarked
public record MeasuredModule(
    Path file,
    DecisionModel model,
    List<SourceFunction> functions,
    ModuleOptions options,
    Tests tests) {
  /** In place of the hash of a module's settings. No later run reuses such a result. */
  public static final String SETTINGS = "measured";

  private static final OpenReason ONLY_LIBRARY_SEARCH =
      new OpenReason.OutOfBudget(
          "the library search did not reach it, and no time was left to search its function alone");

  /** The files of a batch share it, because it takes long to compute. */
  public record Tests(ExistingCoverage coverage, Set<String> executed) {
    public static Tests of(DecisionModel model, ModuleOptions options) {
      ExistingCoverage coverage = options.otherTests(model).orElseThrow();
      return new Tests(coverage, coverage.functions(model));
    }
  }

  /** Other criteria need more than the decisions of a file. */
  public static boolean suffices(Criterion criterion) {
    return criterion.parts().stream()
        .allMatch(
            it ->
                it.name()
                    .matches(
                        "entry|function|values|statement|branch|(multiple-)?condition.*|mcdc.*"));
  }

  private Set<String> names() {
    return functions.stream().map(SourceFunction::name).collect(Collectors.toSet());
  }

  /** The targets that those tests leave. */
  public Ledger gap() {
    return Ledger.of(model, options.general().criterion(), names()).without(tests.coverage());
  }

  /** Writes its result into the folder of a module. */
  public ModuleReport store(String name, OpenReason reason, ProjectLayout layout) {
    Report report = report(reason, layout);
    Map<String, List<Report.Item>> items =
        report.items().stream().collect(Collectors.groupingBy(Report.Item::function));
    List<ModuleReport.RankedFinding> findings =
        options.library().orElseThrow().findings().stream()
            .filter(it -> it.where().file().equals(file.toString()))
            .toList();
    ModuleReport result =
        new ModuleReport(
            file.toString(),
            "",
            0,
            functions.stream()
                .map(
                    it ->
                        new ModuleReport.FunctionEntry(
                            it.qualifiedName(),
                            file.toString(),
                            Totals.of(items.getOrDefault(it.name(), List.of())),
                            false))
                .toList(),
            report.totalsByCriterion(),
            Gaps.of(report, layout::portable, layout::portable),
            findings,
            List.of(),
            "",
            0,
            ModuleReports.coveredByLibrary(report),
            List.of());
    String folder = ProjectLayout.module(name);
    Outline outline = Outline.of(model, names(), layout.root(), layout.resolve(folder));
    outline.sources().keySet().removeIf(it -> !layout.relative(Path.of(it)).equals(file));
    layout.store(
        folder + "/" + ResultJson.FILE_NAME,
        layout.portableJson(ResultJson.write(report.withFindings(findings))));
    layout.store(folder + "/" + Outline.FILE_NAME, layout.portableJson(RecordJson.write(outline)));
    layout.store(
        folder + "/" + ModuleState.FILE_NAME,
        RecordJson.write(
            new ModuleState(
                ModuleState.FORMAT,
                SETTINGS,
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                result,
                0)));
    return result;
  }

  private Report report(OpenReason reason, ProjectLayout layout) {
    Ledger gap = gap();
    for (Target each : gap.targets()) {
      boolean lacksTime =
          reason instanceof OpenReason.NoTime && tests.executed().contains(each.function());
      gap.markOpen(each, lacksTime ? ONLY_LIBRARY_SEARCH : reason, SourceSpan.UNKNOWN);
    }
    Ledger ledger = gap.withExistingTests();
    GenerateOptions general = options.general();
    Map<String, String> shown = new TreeMap<>();
    functions.stream()
        .filter(it -> !it.name().equals(it.qualifiedName()))
        .forEach(it -> shown.put(it.name(), it.qualifiedName()));
    SearchResult nothing = SearchResults.of(StrategyResult.NONE);
    return ReportBuilder.build(
        new Report.Header(
            Version.text(),
            Language.of(model.file()).label(),
            file.toString(),
            ContentHash.ofFile(layout.root().resolve(file)),
            "",
            general.criterion().name(),
            general.strategy().name(),
            general.work().seed(),
            Optional.empty(),
            1,
            0,
            Optional.empty(),
            Optional.empty(),
            shown),
        false,
        ledger,
        nothing,
        new SuitePlan(List.of(), List.of(), true),
        Map.of(),
        SuiteSelection.decisions(ledger),
        new VerdictExplanation(ledger),
        nothing.effort());
  }
}
