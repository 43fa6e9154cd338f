package org.farkas.report.html;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.farkas.report.coverage.BoardResult;
import org.farkas.report.coverage.BoardVerdict;
import org.farkas.report.coverage.Counts;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Fault;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.FunctionCoverage;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.jspecify.annotations.NullMarked;

/**
 * The data of {@code index.mustache}.
 *
 * @param criteria the totals of each criterion, if there are several
 * @param findings those of rank 1, or without a rank
 * @param unlikely the other findings, the most likely first
 * @param gaps the most urgent first
 */
@NullMarked
record ProjectPage(
    Coverage coverage,
    String criterion,
    Counts counts,
    int testCount,
    List<Row> criteria,
    List<Row> files,
    List<Row> functions,
    List<InFile<Fault>> findings,
    List<InFile<Fault>> unlikely,
    List<InFile<TargetResult>> gaps,
    List<BoardSection> boards) {

  /**
   * A row of a table of totals.
   *
   * @param place of a function; else empty
   */
  record Row(String name, String place, String link, Counts counts) {}

  /** Something in a file, with the link to its details. */
  record InFile<T>(String file, String function, String link, T item) {}

  /** A board, and the covered targets that it has not confirmed. */
  record BoardSection(BoardResult board, List<InFile<Unconfirmed>> unconfirmed) {}

  record Unconfirmed(TargetResult target, BoardVerdict verdict) {}

  static ProjectPage of(Coverage coverage) {
    List<Row> files = new ArrayList<>();
    List<Row> functions = new ArrayList<>();
    List<InFile<Fault>> findings = new ArrayList<>();
    List<InFile<TargetResult>> targets = placed(coverage);
    for (FileCoverage file : coverage.files()) {
      String page = HtmlReport.page(file);
      files.add(new Row(file.name(), "", page, file.counts()));
      for (FunctionCoverage each : file.functions()) {
        String place = file.name() + ":" + each.line();
        functions.add(new Row(each.name(), place, page + "#" + each.id(), each.counts()));
      }
      for (Fault each : file.findings()) {
        findings.add(new InFile<>(file.name(), "", page + "#" + each.id(), each));
      }
    }
    findings.sort(
        Comparator.comparingInt(
            each -> each.item().rank() == 0 ? Integer.MAX_VALUE : each.item().rank()));
    List<String> names = coverage.criteria();
    return new ProjectPage(
        coverage,
        String.join(", ", names),
        coverage.counts(),
        coverage.runs().stream().mapToInt(Coverage.Run::tests).sum(),
        names.size() < 2 ? List.of() : names.stream().map(name -> row(coverage, name)).toList(),
        files,
        functions,
        findings.stream().filter(each -> each.item().likely()).toList(),
        findings.stream().filter(each -> !each.item().likely()).toList(),
        targets.stream()
            .filter(each -> each.item().status() != Status.COVERED)
            .sorted(Comparator.comparing(each -> each.item().status()))
            .toList(),
        coverage.boards().stream().map(board -> section(targets, board)).toList());
  }

  /** All targets, each with the link to its site. */
  static List<InFile<TargetResult>> placed(Coverage coverage) {
    List<InFile<TargetResult>> all = new ArrayList<>();
    for (FileCoverage file : coverage.files()) {
      String page = HtmlReport.page(file);
      for (Site site : file.sites()) {
        String link = page + "#" + site.id();
        site.targets()
            .forEach(each -> all.add(new InFile<>(file.name(), site.function(), link, each)));
      }
    }
    return all;
  }

  private static BoardSection section(List<InFile<TargetResult>> targets, BoardResult board) {
    List<InFile<Unconfirmed>> unconfirmed = new ArrayList<>();
    for (InFile<TargetResult> at : targets) {
      at.item
          .on(board.name())
          .filter(verdict -> verdict.required() && !verdict.confirmed())
          .map(verdict -> new Unconfirmed(at.item, verdict))
          .ifPresent(each -> unconfirmed.add(new InFile<>(at.file, at.function, at.link, each)));
    }
    return new BoardSection(board, unconfirmed);
  }

  /** Whether the tables tell existing tests from generated ones. */
  boolean measured() {
    return counts.byExistingTests() > 0;
  }

  /** Whether the percentage is only an upper bound. */
  boolean estimated() {
    return coverage.untested().stream()
        .anyMatch(each -> each.code().estimated() && each.status() == Status.OPEN);
  }

  private static Row row(Coverage coverage, String criterion) {
    Counts counts =
        Counts.of(coverage.targets().filter(each -> each.criteria().contains(criterion)));
    return new Row(criterion, "", "", counts);
  }
}
