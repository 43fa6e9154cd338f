package org.farkas.report.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.report.FileTotals;
import org.farkas.report.ProjectReport;
import org.jspecify.annotations.NullMarked;

/** The table of a project's summary: a line per source file or header, and the total. */
@NullMarked
final class ProjectTable {
  private static final String NOT_TESTED = "not tested";

  private record Column(String title, int width, ToLongFunction<FileTotals> value) {}

  private ProjectTable() {}

  static List<String> lines(ProjectReport report, boolean java, boolean proofs, Style style) {
    List<FileTotals> files = FileTotals.ofTestedFiles(report);
    Set<String> listed = files.stream().map(FileTotals::file).collect(Collectors.toSet());
    FileTotals others =
        FileTotals.sum(
            NOT_TESTED,
            FileTotals.ofUntestedCode(report).stream()
                .filter(each -> !listed.contains(each.file()))
                .toList());
    int width =
        Stream.concat(listed.stream(), report.failures().stream().map(ProjectReport.Failure::file))
            .mapToInt(String::length)
            .reduce((report.untested().isEmpty() ? "total" : NOT_TESTED).length(), Math::max);
    String name = "%-" + width + "s";
    List<Column> columns = columns(report, java, proofs);
    Function<FileTotals, String> text =
        row -> name.formatted(row.file()) + cells(columns, each -> each.value().applyAsLong(row));
    List<String> lines = new ArrayList<>();
    lines.add(style.bold(name.formatted("file") + cells(columns, Column::title)));
    files.stream().map(text).forEach(lines::add);
    for (ProjectReport.Failure each : report.failures()) {
      lines.add(name.formatted(each.file()) + " " + style.bad("failed: " + each.code()));
    }
    if (others.totals().all() > 0) {
      lines.add(text.apply(others));
    }
    lines.add(
        text.apply(
            FileTotals.sum("total", Stream.concat(files.stream(), Stream.of(others)).toList())));
    return lines;
  }

  private static String cells(List<Column> columns, Function<Column, Object> cell) {
    return columns.stream()
        .map(each -> (" %" + each.width() + "s").formatted(cell.apply(each)))
        .collect(Collectors.joining());
  }

  private static List<Column> columns(ProjectReport report, boolean java, boolean proofs) {
    boolean measured = report.existing().isPresent();
    boolean generated = !report.onlyMeasured();
    List<Column> columns = new ArrayList<>();
    columns.add(new Column(java ? "methods" : "functions", 9, FileTotals::functions));
    columns.add(new Column("targets", 7, row -> row.totals().all()));
    if (measured) {
      columns.add(new Column("existing", 8, row -> row.totals().byExistingTests()));
    }
    if (generated) {
      String title = measured ? "generated" : "in suite";
      columns.add(new Column(title, title.length(), row -> row.totals().byGeneratedTests()));
    }
    if (!measured || report.totals().notInSuite() > 0) {
      columns.add(new Column("not in suite", 12, row -> row.totals().notInSuite()));
    }
    if (proofs) {
      columns.add(new Column("infeasible", 10, row -> row.totals().infeasible()));
    }
    columns.add(new Column("open", 5, row -> row.totals().open()));
    if (generated) {
      columns.add(
          new Column(measured ? "new tests" : "tests", measured ? 9 : 6, FileTotals::tests));
    }
    return columns;
  }
}
