package org.farkas.job.project;

import java.util.ArrayList;
import java.util.List;
import org.farkas.job.ExitStatus;
import org.farkas.job.Suggestions;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.jspecify.annotations.NullMarked;

/** The reasons why a run ends with exit code 1. */
@NullMarked
final class ExitCauses {
  private final ProjectReport report;
  private final boolean checks;
  private final List<String> causes = new ArrayList<>();
  private final List<String> advice = new ArrayList<>();

  /**
   * Open targets and untested code are no cause. If the user has set requirements, these alone say
   * how much must be tested.
   */
  ExitCauses(ProjectReport report, List<String> failingSuites, boolean checks) {
    this.report = report;
    this.checks = checks;
    if (report.requirements().isEmpty() && !report.onlyMeasured() && !checks) {
      if (!failingSuites.isEmpty()) {
        causes.add(
            "tests of %s fail when all suites run together"
                .formatted(Suggestions.listing(failingSuites)));
      }
      missingSuites();
      if (causes.isEmpty() && report.testsNothing()) {
        causes.add("no test covers any target");
      }
    }
    report.requirements().stream().filter(each -> !report.meets(each)).forEach(this::unmet);
    int failed = report.existing().map(each -> each.failed().size()).orElse(0);
    if (failed > 0) {
      causes.add(failed + (failed == 1 ? " existing test failed" : " existing tests failed"));
    }
    if (report.changes().stream().anyMatch(ModuleReport.Change::compared)) {
      causes.add("the committed suites show changed behaviour");
    }
    if (!report.changes().stream().allMatch(ModuleReport.Change::compared)) {
      causes.add("some tests are missing or cannot be run");
    }
    if (!report.changes().isEmpty()) {
      adviseOnChanges();
    }
  }

  private void adviseOnChanges() {
    if (report.changes().stream().anyMatch(ModuleReport.Change::edited)) {
      advice.add(
          "Edited tests are yours to fix; --accept --force would discard all edits, also"
              + " comments.");
    }
    if (!report.changes().stream().allMatch(ModuleReport.Change::edited)) {
      advice.add(
          checks
              ? "If the change is intended, repeat your farkas generate command with --accept."
              : "If the change is intended, use --accept.");
    }
  }

  private void missingSuites() {
    List<String> missing = report.missingSuites();
    if (!missing.isEmpty()) {
      causes.add("all tests of %s were lost or withheld".formatted(Suggestions.listing(missing)));
      advice.add("To accept that, set your own threshold with --require.");
    }
  }

  private void unmet(ProjectReport.Requirement requirement) {
    causes.add(
        "%s %s=%s is not met (%s)"
            .formatted(
                requirement.existingOnly() ? "--require-existing" : "--require",
                requirement.criterion(),
                requirement.percent().toPlainString(),
                report
                    .obstacle()
                    .orElse("reached " + report.reached(requirement).toPlainString() + " %")));
  }

  ExitStatus status() {
    return causes.isEmpty() ? ExitStatus.DECIDED : ExitStatus.OPEN;
  }

  /** One line: the causes, what was written all the same, and what to do. */
  String message() {
    return "exit code 1, because %s. %s %s"
        .formatted(String.join(" and ", causes), written(), String.join(" ", advice))
        .strip();
  }

  private String written() {
    if (checks) {
      return "No suite was changed.";
    }
    if (!report.changes().isEmpty()) {
      return "Their suites were kept, and all other results were written.";
    }
    if (report.totals().byGeneratedTests() == 0) {
      return "The results were written.";
    }
    return report.missingSuites().isEmpty()
        ? "The suites were written."
        : "The other suites were written.";
  }
}
