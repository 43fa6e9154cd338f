package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.criteria.SuitePlan;
import org.farkas.job.UnitJob;
import org.farkas.report.ModuleReport;
import org.farkas.report.Remark;
import org.farkas.search.Candidate;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** What needs {@code --accept} before a new suite may replace the committed one. */
@NullMarked
final class SuiteChanges {
  private SuiteChanges() {}

  /** The failures of the committed suite, and then the tests that the new one drops. */
  static List<ModuleReport.Change> of(
      OpenModule module,
      Collection<FunctionSearch> searches,
      UnitJob.Suite suite,
      SuiteJudge judge) {
    ModuleSuite outcome = (ModuleSuite) suite.outcome();
    List<Candidate> tests = outcome.result().candidates();
    Set<String> names = new HashSet<>();
    Set<InputVector> inputs = new HashSet<>();
    for (SuitePlan.PlannedTest test : suite.plan().tests()) {
      boolean leftOut = suite.delivered().remarks().get(test.name()) instanceof Remark.LeftOut;
      if (test.clean() && (!leftOut || module.committed.wasLeftOut(test.name()))) {
        names.add(test.name());
        inputs.add(tests.get(test.test()).inputs());
      }
    }
    List<ModuleReport.Change> changes =
        new ArrayList<>(judge.changes(suite.delivered().files(), outcome.build()));
    for (FunctionSearch search : searches) {
      changes.addAll(
          search.store().kept().dropped(search.name(), inputs::contains, names::contains));
    }
    Set<String> tested = searches.stream().map(FunctionSearch::name).collect(Collectors.toSet());
    changes.addAll(
        module.committed.droppedBesides(tested, "the file no longer has its function").stream()
            .filter(each -> !names.contains(each.test()))
            .toList());
    return changes;
  }
}
