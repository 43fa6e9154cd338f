package org.farkas.app.diff.c;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.runs.ChangedTypes;
import org.farkas.app.project.library.LibraryComparison;
import org.farkas.app.project.library.LibraryContext;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.report.DiffReport;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.TestOutcome;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Compares the C functions that are still open through the public interface of their library. */
@NullMarked
record LibraryDiff(ProjectDiff project, Path committed) {
  /** Both builds and the search together may take the time of so many functions. */
  private static final int FUNCTIONS = 12;

  void run() {
    DiffJob job = project.job;
    Set<String> open =
        job.rows().stream()
            .filter(LibraryDiff::isOpen)
            .map(Compared::name)
            .filter(it -> !project.after.exporters(it).isEmpty())
            .collect(Collectors.toSet());
    if (open.isEmpty() || job.whole.exhausted() || !job.wants("")) {
      return;
    }
    Budget time = job.whole.slice(FUNCTIONS * job.millis(true));
    try (LibraryContext before = project.before.project.libraries(time);
        LibraryContext after = project.after.project.libraries(time)) {
      Set<String> edited = edited().stream().map(Compared::name).collect(Collectors.toSet());
      LibraryComparison.of(
              before,
              after,
              new LibraryComparison.Request(
                  open, edited, LibraryDiff::takeTheSameBits, committed, job.millis(true)))
          .ifPresent(this::report);
    } catch (DiagnosticException e) {
      DebugLog.failure("comparing through the public interface", e);
    }
  }

  private static boolean takeTheSameBits(FunctionInfo before, FunctionInfo after) {
    ChangedTypes types = new ChangedTypes();
    return !before.callable()
        || (types.add(before, after) && !types.reinterprets() && !types.hidesAny());
  }

  private List<Compared> edited() {
    return project.job.rows().stream()
        .filter(
            it -> it.verdict() != DiffReport.Verdict.SAME && project.job.isShownFirst(it.place()))
        .toList();
  }

  private static boolean isOpen(Compared row) {
    return row.verdict() == DiffReport.Verdict.OPEN && row.place().file().endsWith(".c");
  }

  private List<Compared> changed(LibraryComparison.Failure failure) {
    return project.job.rows().stream()
        .filter(
            it -> it.verdict() != DiffReport.Verdict.SAME && failure.called().contains(it.name()))
        .toList();
  }

  /** A test counts for a function only if no other one explains its difference. */
  private void report(LibraryComparison comparison) {
    String file = project.tests.add(comparison.suite());
    for (LibraryComparison.Failure failure :
        comparison.failures().stream()
            .sorted(
                Comparator.comparing((LibraryComparison.Failure it) -> !it.faults())
                    .thenComparingInt(it -> changed(it).size())
                    .thenComparingInt(it -> it.input().length()))
            .toList()) {
      List<Compared> rows = changed(failure);
      if (rows.isEmpty()
          || !Collections.disjoint(failure.called(), project.renumbered)
          || (failure.faults()
              ? rows.stream().anyMatch(Compared::hasNewFault)
              : !rows.stream().allMatch(LibraryDiff::isOpen))) {
        continue;
      }
      Compared row =
          rows.stream()
              .filter(it -> it.name().equals(failure.function()))
              .findFirst()
              .orElse(rows.getFirst());
      List<DiffReport.Difference> shown = List.of(difference(failure, file));
      project.job.add(
          Compared.after(
              row.place(),
              rows.stream().filter(it -> !it.equals(row)).map(Compared::name).toList(),
              false,
              Stream.concat(shown.stream(), row.differences().stream()).toList()));
      // The only edit is the cause of every difference.
      if (project.hasOneEdit() && edited().size() == 1 && isOpen(edited().getFirst())) {
        project.job.add(Compared.through(edited().getFirst().place(), row.name(), false, shown));
      }
    }
  }

  private static DiffReport.Difference difference(LibraryComparison.Failure failure, String file) {
    TestOutcome.Difference shown = failure.difference();
    boolean calls = shown.what().contains("farkas_calls");
    return new DiffReport.Difference(
        failure.faults()
            ? DiffReport.Kind.NEW_FAULT
            : calls ? DiffReport.Kind.CALLS : DiffReport.Kind.RESULT,
        failure.input(),
        calls ? "the log of callbacks" : shown.what().replaceFirst("^[^:]*:?\\d+: ", ""),
        shown.expected(),
        shown.actual(),
        file);
  }
}
