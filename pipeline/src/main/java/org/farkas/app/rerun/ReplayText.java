package org.farkas.app.rerun;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.report.console.Phrases;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** What {@code farkas replay} prints: a line for each suite, and below it what has changed. */
@NullMarked
public final class ReplayText {
  private ReplayText() {}

  /**
   * The text.
   *
   * @param allGaps whether it lists all uncovered targets, and not only the lost ones
   */
  public static String of(ReplayResult result, boolean allGaps) {
    List<String> lines = new ArrayList<>();
    for (LibraryReport each : result.libraries()) {
      long failed = each.changes().stream().filter(ModuleReport.Change::compared).count();
      lines.add(
          "%s: %s"
              .formatted(
                  Path.of(each.suite()).getFileName(),
                  ran(each.passed().size() + failed, each.changes(), true)));
      changes(each.changes()).forEach(lines::add);
    }
    result.units().forEach(it -> lines.addAll(lines(it, allGaps)));
    if (!result.orphaned().isEmpty()) {
      lines.add("The code of these tests is gone:");
      changes(result.orphaned()).forEach(lines::add);
    }
    result.failures().forEach(it -> lines.add(it + ": its tests cannot be run"));
    return lines.stream().map(it -> it + "\n").collect(Collectors.joining());
  }

  private static List<String> lines(ReplayedUnit unit, boolean allGaps) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s: %s; %d of %d targets covered (%s)"
            .formatted(
                unit.name(),
                ran(unit.tests(), unit.changes(), unit.asBefore()),
                unit.covered(),
                unit.targets().size(),
                unit.criterion()));
    changes(unit.changes()).forEach(lines::add);
    unit.targets().stream()
        .filter(it -> !it.covered())
        .filter(it -> allGaps || unit.lost().contains(it.id()))
        .map(
            it ->
                line(it, "not covered" + (unit.lost().contains(it.id()) ? ", but was before" : "")))
        .distinct()
        .forEach(lines::add);
    unit.contradicted().forEach(it -> lines.add(line(it, "is covered, but was proved infeasible")));
    return lines;
  }

  private static String ran(long tests, List<ModuleReport.Change> changes, boolean asBefore) {
    long failed = changes.stream().filter(ModuleReport.Change::compared).count();
    List<String> parts = new ArrayList<>(List.of(Phrases.count(tests, "test") + " run"));
    if (failed > 0) {
      parts.add(failed + " changed");
    }
    if (changes.size() > failed) {
      parts.add("some cannot be run");
    }
    if (changes.isEmpty()) {
      parts.add(asBefore ? "all unchanged" : "with the same results");
    }
    return String.join(", ", parts);
  }

  private static Stream<String> changes(List<ModuleReport.Change> changes) {
    return changes.stream().map(it -> "  " + Printable.line(it.test() + ": " + it.cause()));
  }

  private static String line(ReplayedUnit.Item target, String what) {
    return "  "
        + Printable.line(
            "%s: `%s` %s %s".formatted(target.where(), target.text(), target.outcome(), what));
  }
}
