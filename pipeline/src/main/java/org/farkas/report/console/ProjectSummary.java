package org.farkas.report.console;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.ShortList;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.report.ExistingTestRun;
import org.farkas.report.LibraryFunnel;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.farkas.report.Strength;
import org.farkas.report.Totals;
import org.farkas.report.Untested;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** The summary of a project run: a line per file, the total, and what needs attention. */
@NullMarked
public final class ProjectSummary {
  /** The faults and failing tests that are listed; {@code project.json} has all of them. */
  private static final int MAX_LISTED = 10;

  /** The untested functions of a file that are named. */
  private static final int MAX_NAMES = 5;

  private static final int MAX_FILES = 3;

  private final ProjectReport report;
  private final boolean java;
  private final boolean allFindings;
  private final Style style;
  private final StringBuilder out = new StringBuilder();
  private final SummaryLists lists;

  private ProjectSummary(ProjectReport report, boolean java, boolean allFindings, Style style) {
    this.allFindings = allFindings;
    this.report = report;
    this.java = java;
    this.style = style;
    this.lists = new SummaryLists(out, style, DebugLog.isOn());
  }

  public static String of(
      ProjectReport report, Path folder, long millis, boolean allFindings, Style style) {
    return new ProjectSummary(report, false, allFindings, style).write(folder, millis);
  }

  /** The summary of a Java project, which has methods. */
  public static String ofJava(
      ProjectReport report, Path folder, long millis, boolean allFindings, Style style) {
    return new ProjectSummary(report, true, allFindings, style).write(folder, millis);
  }

  /** What the detailed summaries of the functions or classes of a filtered run do not say. */
  public static String afterDetails(ProjectReport report, Style style) {
    ProjectSummary summary = new ProjectSummary(report, false, false, style);
    if (report.existing().isPresent()) {
      summary.line("");
      summary.shares(report.existing().get());
    }
    summary.omissions();
    summary.changes();
    return summary.out + RequirementSummary.of(report, style);
  }

  private String write(Path folder, long millis) {
    GapSummary gaps = new GapSummary(report, folder, millis, lists);
    gaps.losses();
    ProjectTable.lines(report, java, hasProofs(), style).forEach(this::line);
    total(millis);
    out.append(BuildText.of(report.build(), style));
    lists(gaps);
    installed();
    return out + RequirementSummary.of(report, style);
  }

  /** For Java, feasibility is shown only if a branch is dead. */
  private boolean hasProofs() {
    return !report.onlyMeasured() && (!java || report.totals().infeasible() > 0);
  }

  private Stream<ModuleReport.FunctionEntry> functions() {
    return report.modules().stream().flatMap(each -> each.functions().stream());
  }

  private void total(long millis) {
    line("");
    line(Summary.criterion(report.criterion()) + ": " + figure());
    report.existing().ifPresent(this::shares);
    libraries();
    mutants();
    List<String> notes = new ArrayList<>(List.of(Style.duration(millis)));
    count(
        notes,
        functions().filter(ModuleReport.FunctionEntry::reused).count(),
        java ? "method" : "function",
        "unchanged");
    count(
        notes,
        report
            .gaps()
            .filter(gap -> gap.kind() == ModuleReport.GapKind.INFEASIBLE_FROM_CALLERS)
            .count(),
        "target",
        "infeasible from every caller");
    count(
        notes,
        report.gaps().filter(ModuleReport.Gap::assumed).count(),
        "target",
        "infeasible only under accepted assumptions");
    count(notes, report.justifiedTargets(), "target", "justified");
    count(notes, report.failures().size(), "file", style.bad("failed"));
    if (report.interrupted()) {
      notes.add(style.attention("interrupted: run the same command to continue"));
    }
    line(String.join("; ", notes));
    directCalls();
    dataModels();
    if (!java && report.totals().infeasible() > 0) {
      line("The checker has confirmed every proof; the report lists their assumptions");
    }
  }

  private void libraries() {
    if (report.libraries().isEmpty()) {
      return;
    }
    Strength.of(report).forEach(it -> line(it.title() + ": " + it.text()));
    funnel(report.libraries().stream().map(LibraryReport::funnel).toList());
  }

  /** What this run has written outside the output folder. */
  private void installed() {
    List<LibraryReport.Installed> all =
        report.libraries().stream()
            .map(LibraryReport::installed)
            .filter(it -> it.added() > 0)
            .toList();
    for (LibraryReport.Installed each : all) {
      line("");
      line(
          Printable.line(
              "Installed %s in %s"
                  .formatted(
                      Phrases.count(each.added(), each.added() < each.rows() ? "more row" : "row"),
                      each.file())));
      if (!each.buildLines().isEmpty()) {
        line(
            each.buildFile().isEmpty()
                ? "To run them, add this rule to a Makefile at the root, or the like to your build:"
                : Printable.line(
                    "The project's build has run them, with these new lines in %s:"
                        .formatted(each.buildFile())));
        line("");
        each.buildLines()
            .lines()
            .forEach(
                it ->
                    line(
                        it.startsWith("\t")
                            ? "\t" + Printable.line(it.strip())
                            : Printable.line(it)));
      }
    }
    if (all.stream().anyMatch(it -> it.added() == it.rows())) {
      line("");
      line("These rows need no Farkas. You can commit them with their header and the build lines,");
      line("and ignore the output folder.");
    }
  }

  private void funnel(List<LibraryFunnel> funnels) {
    List<LibraryFunnel.Function> functions =
        funnels.stream().flatMap(it -> it.functions().stream()).toList();
    long called =
        functions.stream()
            .filter(it -> it.outcome().equals(LibraryFunnel.Function.SUCCEEDED))
            .count();
    if (called < functions.size()) {
      line(
          "Library tests call %d of %s successfully; project.json says why not the others"
              .formatted(called, Phrases.count(functions.size(), "public function")));
    }
    funnels.stream()
        .flatMap(it -> it.losses().stream())
        .filter(it -> it.targets() > 0)
        .max(Comparator.comparingInt(LibraryFunnel.Loss::targets))
        .ifPresent(
            it -> {
              line(
                  Printable.line(
                      "Largest blocker of library tests (%s): %s"
                          .formatted(Phrases.count(it.targets(), "target"), it.detail())));
              Stream.of(it.example().isEmpty() ? "" : "as in " + it.example(), it.advice())
                  .filter(each -> !each.isEmpty())
                  .forEach(each -> line("  " + Printable.line(each)));
            });
  }

  private void shares(ExistingTestRun run) {
    Totals totals = report.totals();
    if (!run.onlyMeasured() && totals.all() > 0) {
      line(
          "Existing tests %s %%, generated tests %s %%, infeasible %s %%, open %s %%"
              .formatted(
                  totals.percentOfAll(totals.byExistingTests()),
                  totals.percentOfAll(totals.byGeneratedTests()),
                  totals.percentOfAll(totals.infeasible()),
                  totals.percentOfAll(totals.open() + totals.notInSuite())));
    }
    line(
        Phrases.count(run.passed(), "existing test")
            + " passed"
            + (run.failed().isEmpty() ? "" : ", " + style.bad(run.failed().size() + " failed"))
            + (run.skipped() == 0 ? "" : ", " + run.skipped() + " skipped")
            + (run.disabled() == 0 ? "" : ", " + run.disabled() + " disabled"));
  }

  private static List<String> problems(List<ExistingTestRun.Problem> all) {
    return all.stream().map(each -> Printable.line(each.name() + ": " + each.reason())).toList();
  }

  private void mutants() {
    Totals mutants =
        Totals.sum(
            report.modules().stream()
                .flatMap(
                    each -> Stream.ofNullable(each.byCriterion().get(MutationCriterion.NAME))));
    if (mutants.all() > 0) {
      line(CoverageFigures.mutants(mutants, !java));
    }
  }

  private String figure() {
    Totals totals = report.totals();
    if (report.modules().isEmpty()) {
      return "no file has a result";
    }
    if (totals.all() == 0) {
      return "no targets";
    }
    return report.untested().stream().anyMatch(Untested::estimated)
        ? "at most %s %% of all targets; untested code of unknown size counts as one target"
            .formatted(totals.percentOfAll(totals.inSuite()))
        : CoverageFigures.percentages(totals, hasProofs());
  }

  /** With more time, the search of a caller may reach these targets or prove them infeasible. */
  private void directCalls() {
    int targets = report.modules().stream().mapToInt(ModuleReport::coveredOnlyDirectly).sum();
    boolean hasOnlyC =
        report.modules().stream()
            .allMatch(each -> each.coveredOnlyDirectly() == 0 || each.file().endsWith(".c"));
    if (targets > 0) {
      line(
          Phrases.count(targets, "target")
              + " covered only by a direct call of "
              + (hasOnlyC
                  ? "a static function"
                  : "a static function or a method that is not public")
              + ": try a larger --budget and a new --out");
    }
  }

  /** Files are named only if they differ. */
  private void dataModels() {
    Map<String, List<String>> files =
        report.modules().stream()
            .filter(each -> !each.dataModel().isEmpty())
            .collect(
                Collectors.groupingBy(
                    ModuleReport::dataModel,
                    LinkedHashMap::new,
                    Collectors.mapping(ModuleReport::file, Collectors.toList())));
    files.forEach(
        (model, names) -> {
          String of = files.size() == 1 ? "" : " of " + ShortList.of(names, 1);
          line("Data model" + of + ": " + model);
        });
  }

  private static void count(List<String> notes, long number, String noun, String what) {
    if (number > 0) {
      notes.add(Phrases.count(number, noun) + " " + what);
    }
  }

  /** The existing tests and the code that do not count. */
  private void omissions() {
    if (report.existing().isPresent()) {
      ExistingTestRun run = report.existing().get();
      lists.list(
          style.bad("Failing tests") + " (they earn no coverage)",
          problems(run.failed()),
          MAX_LISTED,
          lists::item);
      lists.list(style.attention("Not measured"), problems(run.unmeasured()));
    }
    lists.list(
        style.attention("Not tested") + " (exclude it, or justify it in farkas.yaml)",
        untested(report.missing(), this::reason));
    lists.list(
        "Not tested, but justified",
        untested(
            report.untested().stream().filter(report.excused()::containsKey).toList(),
            each -> Objects.requireNonNull(report.excused().get(each)).reason()));
  }

  private void lists(GapSummary gaps) {
    omissions();
    gaps.open();
    gaps.notInSuite();
    Map<Boolean, List<ModuleReport.RankedFinding>> findings =
        report.findings().stream()
            .collect(Collectors.partitioningBy(each -> each.rank() == ModuleReport.Rank.FAULT));
    lists.list(
        style.bad("Faults found"),
        findings.getOrDefault(true, List.of()),
        allFindings || findings.getOrDefault(true, List.of()).size() <= MAX_LISTED
            ? MAX_LISTED
            : SummaryLists.SHORT,
        this::finding);
    List<ModuleReport.RankedFinding> unlikely = findings.getOrDefault(false, List.of());
    if (allFindings) {
      lists.list("Less likely faults", unlikely, MAX_LISTED, this::finding);
    } else if (!unlikely.isEmpty()) {
      line("");
      line(Summary.unlikelyFaults(unlikely.size(), "project.json") + ", or pass --all-findings");
    }
    changes();
  }

  private void changes() {
    lists.list(
        style.attention("Changed behaviour") + " (--accept rewrites the expectations)",
        changes(true),
        MAX_LISTED,
        lists::item);
    lists.list(
        style.attention("Cannot compare")
            + " (generate adapts these tests if it can; --accept drops the rest)",
        changes(false),
        MAX_LISTED,
        lists::item);
  }

  private List<String> changes(boolean compared) {
    return report.changes().stream()
        .filter(each -> each.compared() == compared)
        .map(each -> Printable.line("%s: %s".formatted(each.test(), each.difference())))
        .toList();
  }

  /** The message of a failure has been shown already. */
  private String reason(Untested code) {
    return report.failures().stream()
        .filter(each -> each.untested().equals(code))
        .map(each -> "failed: " + each.code())
        .findFirst()
        .orElse(code.reason());
  }

  /** One line for each file and reason. Many files with one reason share a line. */
  private List<String> untested(List<Untested> all, Function<Untested, String> reason) {
    List<String> lines = new ArrayList<>();
    grouped(all, reason)
        .forEach(
            (why, alike) -> {
              Map<String, List<Untested>> files = grouped(alike, Untested::file);
              if (files.size() > MAX_FILES && !lists.verbose()) {
                lines.add(ShortList.of(List.copyOf(files.keySet()), MAX_FILES) + ": " + why);
              } else {
                files
                    .values()
                    .forEach(it -> lines.add(it.getFirst().place() + names(it) + ": " + why));
              }
            });
    return lines.stream().map(Printable::line).toList();
  }

  private static Map<String, List<Untested>> grouped(
      List<Untested> all, Function<Untested, String> key) {
    return all.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  private static String names(List<Untested> group) {
    List<String> names =
        group.stream().map(Untested::function).filter(each -> !each.isEmpty()).distinct().toList();
    return names.isEmpty() ? "" : ": " + ShortList.of(names, MAX_NAMES);
  }

  private String finding(ModuleReport.RankedFinding finding) {
    String message =
        finding.message().startsWith(finding.kind())
            ? finding.message()
            : finding.kind() + (finding.message().isEmpty() ? "" : ": " + finding.message());
    String fault = lists.item(finding.where() + ": " + finding.rank().marked(message));
    return java && !finding.test().isEmpty()
        ? fault + style.wrap("Shown by " + finding.test() + ".", "      ", "      ")
        : fault;
  }

  private void line(String text) {
    out.append(text).append('\n');
  }
}
