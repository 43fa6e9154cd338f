package org.farkas.app.report;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.job.Suggestions;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Fault;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.LineExplanation;
import org.farkas.report.coverage.Printable;
import org.farkas.report.coverage.Site;
import org.jspecify.annotations.NullMarked;

/** Finds the file and the line that the user names. */
@NullMarked
public final class LineQuery {
  private static final int SUGGESTED_LINES = 5;

  private LineQuery() {}

  /**
   * What the results say of a line.
   *
   * @param name a path from the working folder, or the end of a path
   * @throws DiagnosticException if they say nothing
   */
  static LineExplanation find(Coverage coverage, String name, int line) {
    FileCoverage file = file(coverage, name);
    List<Site> sites =
        file.sites().stream().filter(site -> site.lines().anyMatch(each -> each == line)).toList();
    List<Fault> findings = file.findings().stream().filter(each -> each.line() == line).toList();
    if (sites.isEmpty() && findings.isEmpty()) {
      throw noTarget(file, line);
    }
    return new LineExplanation(file, line, sites, findings, coverage.boards());
  }

  /** The error for a line of which the results say nothing. */
  public static DiagnosticException noTarget(FileCoverage file, int line) {
    String nearest =
        file.sites().stream()
            .flatMapToInt(Site::lines)
            .distinct()
            .boxed()
            .sorted(Comparator.comparingInt(each -> Math.abs(each - line)))
            .limit(SUGGESTED_LINES)
            .sorted()
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
    return notInResults(
        "%s:%d has no target, decision or finding".formatted(file.name(), line),
        nearest.isEmpty() ? "the file has no targets" : "the nearest lines with one: " + nearest);
  }

  static FileCoverage file(Coverage coverage, String name) {
    Path given = Path.of(name).normalize();
    Path real = ProjectFiles.real(given);
    Function<FileCoverage, Path> path = each -> coverage.root().resolve(each.name()).normalize();
    List<FileCoverage> same =
        coverage.files().stream().filter(each -> path.apply(each).equals(real)).toList();
    List<FileCoverage> matches =
        same.isEmpty()
            ? coverage.files().stream().filter(each -> path.apply(each).endsWith(given)).toList()
            : same;
    if (matches.size() == 1) {
      return matches.getFirst();
    }
    throw matches.isEmpty()
        ? notInResults(
            "the results have no file " + name, Suggestions.of(name, names(coverage.files())))
        : notInResults(
            "several files are named " + name,
            "give one of " + Suggestions.listing(names(matches)));
  }

  private static List<String> names(List<FileCoverage> files) {
    return files.stream().map(FileCoverage::name).toList();
  }

  private static DiagnosticException notInResults(String message, String advice) {
    return DiagnosticException.user(
        "not-in-results", Printable.line(message), Printable.line(advice));
  }
}
