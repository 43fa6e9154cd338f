package org.farkas.report.console;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ShortList;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.report.AppliedJustification;
import org.farkas.report.ExistingTestRun;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.farkas.report.Totals;
import org.farkas.report.Untested;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** The summary of a project run: a line per file, the total, and what needs attention. */
@NullMarked
public final class ProjectSummary {
  /** Longer lists are cut; {@code project.json} has all of them. */
  private static final int MAX_LISTED = 10;

  /** The untested functions of a file that are named. */
  private static final int MAX_NAMES = 5;

  /** The characters of a condition that are shown. */
  private static final int MAX_TEXT = 50;

  private final ProjectReport report;
  private final boolean java;
  private final boolean allFindings;
  private final Style style;
  private final StringBuilder out = new StringBuilder();

  private ProjectSummary(ProjectReport report, boolean java, boolean allFindings, Style style) {
    this.allFindings = allFindings;
    this.report = report;
    this.java = java;
    this.style = style;
  }

  public static String of(ProjectReport report, long millis, boolean allFindings, Style style) {
    return new ProjectSummary(report, false, allFindings, style).write(millis);
  }

  /** The summary of a Java project, which has methods. */
  public static String ofJava(ProjectReport report, long millis, boolean allFindings, Style style) {
    return new ProjectSummary(report, true, allFindings, style).write(millis);
  }

  /** Only the lines about justifications, and whether the requirements are met. */
  public static String ofRequirements(ProjectReport report, Style style) {
    ProjectSummary summary = new ProjectSummary(report, false, false, style);
    summary.reviews();
    summary.requirements();
    return summary.out.toString();
  }

  private String write(long millis) {
    ProjectTable.lines(report, java, hasProofs(), style).forEach(this::line);
    total(millis);
    out.append(BuildText.of(report.build(), style));
    lists();
    reviews();
    requirements();
    return out.toString();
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

  private void lists() {
    if (report.existing().isPresent()) {
      ExistingTestRun run = report.existing().get();
      list(style.bad("Failing tests") + " (they earn no coverage)", problems(run.failed()));
      list(style.attention("Not measured"), problems(run.unmeasured()));
    }
    list(
        style.attention("Not tested") + " (exclude it, or justify it in farkas.yaml)",
        untested(report.missing(), this::reason));
    list(
        "Not tested, but justified",
        untested(
            report.untested().stream().filter(report.excused()::containsKey).toList(),
            each -> Objects.requireNonNull(report.excused().get(each)).reason()));
    gaps(report.onlyMeasured() ? "Not covered" : "Open", ModuleReport.GapKind.OPEN);
    gaps("Covered, but not in the suite", ModuleReport.GapKind.NOT_IN_SUITE);
    Map<Boolean, List<ModuleReport.RankedFinding>> findings =
        report.findings().stream()
            .collect(Collectors.partitioningBy(each -> each.rank() == ModuleReport.Rank.FAULT));
    list(style.bad("Faults found"), findings.getOrDefault(true, List.of()), this::finding);
    List<ModuleReport.RankedFinding> unlikely = findings.getOrDefault(false, List.of());
    if (allFindings) {
      list("Less likely faults", unlikely, this::finding);
    } else if (!unlikely.isEmpty()) {
      line("");
      line(Summary.unlikelyFaults(unlikely.size(), "project.json") + ", or pass --all-findings");
    }
    list(
        style.attention("Changed behaviour") + remedy("--accept rewrites the expectations"),
        changes(true));
    list(
        style.attention("Cannot compare")
            + remedy("generate adapts these tests if it can; --accept drops the rest"),
        changes(false));
  }

  private String remedy(String usual) {
    return " (%s)"
        .formatted(
            report.omittedOptions().isEmpty()
                ? usual
                : "the suites were generated with other options");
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

  /** One line for each file and reason. */
  private static List<String> untested(List<Untested> all, Function<Untested, String> reason) {
    return all.stream()
        .collect(
            Collectors.groupingBy(
                each -> List.of(each.file(), reason.apply(each)),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(
            group ->
                group.getFirst().place() + names(group) + ": " + reason.apply(group.getFirst()))
        .map(Printable::line)
        .toList();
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
    String fault = item(finding.where() + ": " + finding.rank().marked(message));
    return java && !finding.test().isEmpty()
        ? fault + style.wrap("Shown by " + finding.test() + ".", "      ", "      ")
        : fault;
  }

  /** One line for each function and reason. Refused functions have a list of their own. */
  private void gaps(String title, ModuleReport.GapKind kind) {
    Set<List<String>> refused =
        report.untested().stream()
            .filter(each -> each.targets() == 0)
            .map(each -> List.of(each.file(), each.function(), each.reason()))
            .collect(Collectors.toSet());
    Collection<List<ModuleReport.Gap>> groups =
        report
            .gaps()
            .filter(gap -> gap.kind() == kind && !report.isJustified(gap))
            .filter(
                gap -> !refused.contains(List.of(gap.where().file(), gap.function(), gap.detail())))
            .collect(
                Collectors.groupingBy(
                    gap -> List.of(gap.where().file(), gap.function(), gap.detail()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values();
    list(title, groups.stream().map(this::group).toList());
  }

  private String group(List<ModuleReport.Gap> gaps) {
    ModuleReport.Gap first = gaps.getFirst();
    String more = gaps.size() == 1 ? "" : " and " + (gaps.size() - 1) + " more";
    String text =
        first.text().length() > MAX_TEXT
            ? first.text().substring(0, MAX_TEXT - 3) + "..."
            : first.text();
    return "%s: `%s` %s%s in %s"
            .formatted(first.where(), text, first.outcome(), more, first.function())
        + (report.onlyMeasured() ? "" : ": " + first.detail());
  }

  private String item(String text) {
    return style.wrap(text, "  ", "      ");
  }

  private void list(String title, List<String> lines) {
    list(title, lines, this::item);
  }

  private <T> void list(String title, List<T> lines, Function<T, String> item) {
    if (lines.isEmpty()) {
      return;
    }
    line("");
    line(style.bold(title));
    lines.stream().limit(MAX_LISTED).map(item).forEach(out::append);
    if (lines.size() > MAX_LISTED) {
      line("  ... and %d more in project.json".formatted(lines.size() - MAX_LISTED));
    }
  }

  private void reviews() {
    List<AppliedJustification> all = report.justifications();
    list(
        style.attention("Justifications to review") + " (their code has changed)",
        all.stream()
            .filter(AppliedJustification::needsReview)
            .map(each -> review(each, "if it still holds, write"))
            .toList());
    list(
        "Justifications without a hash (a new output folder does not show that their code has"
            + " changed)",
        all.stream()
            .filter(each -> !each.needsReview() && !each.statesHash() && !each.hash().isEmpty())
            .map(each -> review(each, "add"))
            .toList());
  }

  private static String review(AppliedJustification each, String action) {
    return Printable.line(
        "%s: %s: %s `%s`".formatted(each.where(), each.subject(), action, each.mark()));
  }

  private void requirements() {
    if (!report.requirements().isEmpty()) {
      line("");
    }
    for (ProjectReport.Requirement each : report.requirements()) {
      line(
          "Required %s %s %%%s, reached %s %%: %s"
              .formatted(
                  each.criterion(),
                  each.percent().toPlainString(),
                  each.existingOnly() ? " by existing tests" : "",
                  report.reached(each).toPlainString(),
                  report.meets(each)
                      ? style.good("met")
                      : style.bad("not met")
                          + report.obstacle().map(why -> ", because " + why).orElse("")));
    }
  }

  private void line(String text) {
    out.append(text).append('\n');
  }
}
