package org.farkas.report.console;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.criteria.PathsCriterion;
import org.farkas.report.AppliedJustification;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** The end of a summary: justifications that need attention, and whether requirements are met. */
@NullMarked
public final class RequirementSummary {
  private final ProjectReport report;
  private final Style style;
  private final StringBuilder out = new StringBuilder();
  private final SummaryLists lists;

  private RequirementSummary(ProjectReport report, Style style) {
    this.report = report;
    this.style = style;
    this.lists = new SummaryLists(out, style, DebugLog.isOn());
  }

  public static String of(ProjectReport report, Style style) {
    RequirementSummary summary = new RequirementSummary(report, style);
    summary.reviews();
    summary.unrequired();
    summary.requirements();
    return summary.out.toString();
  }

  private void reviews() {
    List<AppliedJustification> all = report.justifications();
    lists.list(
        style.attention("Justifications to review") + " (their code has changed)",
        all.stream()
            .filter(AppliedJustification::needsReview)
            .map(each -> review(each, "if it still holds, write"))
            .toList());
    lists.list(
        "Justifications without a hash (add it, so that every clone notices when their code"
            + " changes)",
        all.stream()
            .filter(each -> !each.needsReview() && !each.statesHash() && !each.hash().isEmpty())
            .map(each -> review(each, "add"))
            .toList());
  }

  private static String review(AppliedJustification each, String action) {
    return Printable.line(
        "%s: %s: %s `%s`".formatted(each.where(), each.subject(), action, each.mark()));
  }

  /**
   * Without a requirement, the exit code does not show what is left, so the summary ends with it.
   */
  private void unrequired() {
    if (!report.requirements().isEmpty() || report.onlyMeasured()) {
      return;
    }
    List<ModuleReport.Gap> open = report.openTargets();
    List<String> left = new ArrayList<>();
    if (!open.isEmpty()) {
      left.add(
          Phrases.count(open.size(), "target") + (open.size() == 1 ? " is open" : " are open"));
    }
    if (!report.missing().isEmpty()) {
      left.add((left.isEmpty() ? "Some" : "some") + " code is not tested");
    }
    Stream.concat(
            open.stream().flatMap(gap -> gap.criteria().stream()),
            report.modules().stream().flatMap(module -> module.byCriterion().keySet().stream()))
        .findFirst()
        .filter(_ -> !left.isEmpty())
        .ifPresent(
            criterion ->
                lists.line(
                    "\n%s. To enforce a minimum, add --require %s=%s."
                        .formatted(
                            style.attention(String.join(", and ", left)),
                            criterion,
                            criterion.equals(PathsCriterion.NAME) ? "100" : "PERCENT")));
  }

  private void requirements() {
    if (!report.requirements().isEmpty()) {
      lists.line("");
    }
    for (ProjectReport.Requirement each : report.requirements()) {
      lists.line(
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
}
