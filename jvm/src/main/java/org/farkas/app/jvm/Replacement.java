package org.farkas.app.jvm;

import java.util.List;
import org.farkas.criteria.Ledger;
import org.farkas.jvm.suite.Suite;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * Compares a new suite with the committed one.
 *
 * @param dropped the committed tests whose statements no new test has
 * @param gains whether the new suite covers more targets, or shows more faults
 */
@NullMarked
record Replacement(List<ModuleReport.Change> dropped, boolean gains) {
  static Replacement of(OpenClass subject, Ledger targets, Suite committed, Suite next) {
    Ledger ledger = targets.fresh();
    for (Suite.Test test : committed.tests()) {
      if (!test.showsFault()) {
        ledger.credit(committed.tests().indexOf(test), subject.model().trace(test.covered()));
      }
    }
    boolean coversMore =
        next.tests().stream()
            .filter(test -> !test.showsFault())
            .anyMatch(
                it ->
                    !ledger.preview(subject.model().trace(it.covered())).newlyCovered().isEmpty());
    return new Replacement(
        dropped(subject, committed, next), coversMore || faults(next) > faults(committed));
  }

  static List<ModuleReport.Change> dropped(OpenClass subject, Suite committed, Suite next) {
    List<List<String>> bodies = next.tests().stream().map(it -> statements(next, it)).toList();
    return committed.tests().stream()
        .filter(test -> !test.failed())
        .filter(
            test -> bodies.stream().noneMatch(it -> it.containsAll(statements(committed, test))))
        .map(
            test ->
                ModuleReport.Change.dropped(
                    subject.unit().name(), test.title(), "the new suite does not hold it"))
        .toList();
  }

  private static List<String> statements(Suite suite, Suite.Test test) {
    return ClassOutcome.body(suite, test)
        .lines()
        .map(String::strip)
        .filter(it -> !it.isEmpty())
        .toList();
  }

  private static long faults(Suite suite) {
    return suite.tests().stream().filter(Suite.Test::showsFault).count();
  }
}
