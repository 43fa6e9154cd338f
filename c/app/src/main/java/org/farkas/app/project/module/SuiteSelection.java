package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.delivery.TestedCalls;
import org.farkas.app.generate.SearchResults;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.job.Work;
import org.farkas.model.Decision;
import org.farkas.report.ReportBuilder;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.StrategyResult;
import org.farkas.search.confirm.BoundaryMutants;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Chooses and names the tests of a function or a module. */
@NullMarked
final class SuiteSelection {
  private SuiteSelection() {}

  /**
   * Plans a small suite.
   *
   * @param tests numbered from 0, and credited to the ledger
   * @param leftOut tests that are chosen only for what no other one covers
   */
  static SuitePlan plan(
      OpenModule module,
      List<Candidate> tests,
      Ledger ledger,
      Set<Integer> leftOut,
      Budget whole,
      Work work) {
    preferBoundaries(module, tests, ledger, whole);
    StrategyResult result = StrategyResult.NONE.with(tests, List.of(), List.of());
    // A later search may find the inputs of a kept test again.
    Map<InputVector, Integer> first =
        tests.stream()
            .filter(test -> test.clean() && module.kept.contains(test.inputs()))
            .collect(Collectors.toMap(Candidate::inputs, Candidate::number, Math::min));
    Set<Integer> kept = new HashSet<>(first.values());
    return SearchResults.plan(result, kept, leftOut, ledger, decisions(ledger), work, whole);
  }

  /** Tells the ledger which tests kill the mutants of its boundary targets. */
  static void preferBoundaries(
      OpenModule module, List<Candidate> tests, Ledger ledger, Budget whole) {
    boolean wrap = module.options.general().source().wrap();
    new BoundaryMutants(module.engine.program().module(), module.engine.source(), wrap, whole)
        .prefer(ledger, tests);
  }

  /** The decisions of the functions that a ledger is about. */
  static List<Decision> decisions(Ledger ledger) {
    return ReportBuilder.decisionsIn(
        ledger.source().decisions(),
        ledger.targets().stream().map(Target::function).collect(Collectors.toSet()));
  }

  /**
   * The plan with the tests in the order of their numbers. The names have no numbers, so a new test
   * renames no other one.
   */
  static SuitePlan named(
      List<Integer> chosen,
      List<Candidate> tests,
      List<Finding> findings,
      Ledger ledger,
      SourceModel source) {
    Set<Target> done = new HashSet<>();
    List<SuitePlan.PlannedTest> planned = new ArrayList<>();
    for (Candidate test :
        chosen.stream()
            .map(tests::get)
            .sorted(
                Comparator.comparing((Candidate each) -> !each.clean())
                    .thenComparingInt(Candidate::number))
            .toList()) {
      List<Target> reasons = ledger.coveredBy(test.number()).stream().filter(done::add).toList();
      String name = (test.clean() ? "test_" : "fault_") + test.inputs().kind().unit();
      planned.add(new SuitePlan.PlannedTest(test.number(), name, reasons, test.clean()));
    }
    List<String> findingNames =
        findings.stream()
            .map(
                each ->
                    "finding_" + each.inputs().kind().unit() + "_" + SuitePlan.words(each.kind()))
            .toList();
    return TestedCalls.described(
        new SuitePlan(planned, findingNames, false), ledger, source, tests);
  }
}
