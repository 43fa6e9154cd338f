package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.delivery.names.PlannedNames;
import org.farkas.app.generate.SearchResults;
import org.farkas.app.search.ReadSearch;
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
    ledger.expectedKills().setSurvivors(module::survivesLibrary);
    StrategyResult result = StrategyResult.NONE.with(tests, List.of(), List.of());
    // A later search may find the inputs of a kept test again.
    Map<InputVector, Integer> first =
        tests.stream()
            .filter(test -> test.clean() && module.kept.contains(test.inputs()))
            .collect(Collectors.toMap(Candidate::inputs, Candidate::number, Math::min));
    Set<Integer> kept = new HashSet<>(first.values());
    return SearchResults.plan(
        result,
        module.engine.stubFailures(),
        kept,
        leftOut,
        ledger,
        decisions(ledger),
        work,
        whole);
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
   * The plan with the tests in the order of their numbers. Committed tests keep their names.
   *
   * @param forReaders whether each function starts with its plainest successful test instead
   */
  static SuitePlan named(
      List<Integer> chosen,
      List<Candidate> tests,
      List<Finding> findings,
      Ledger ledger,
      OpenModule module,
      boolean forReaders) {
    Set<Target> done = new HashSet<>();
    List<SuitePlan.PlannedTest> planned = new ArrayList<>();
    for (Candidate test :
        chosen.stream()
            .map(tests::get)
            .filter(each -> module.pathOf(each.inputs()).isEmpty())
            .sorted(
                Comparator.comparing((Candidate each) -> !each.clean())
                    .thenComparingInt(Candidate::number))
            .toList()) {
      List<Target> reasons = ledger.coveredBy(test.number()).stream().filter(done::add).toList();
      String prefix = ReadSearch.needsValues(test.inputs()) ? "reads_" : "test_";
      String name = (test.clean() ? prefix : "fault_") + test.inputs().kind().unit();
      planned.add(new SuitePlan.PlannedTest(test.number(), name, reasons, test.clean()));
    }
    List<String> findingNames =
        findings.stream()
            .map(
                each ->
                    "finding_" + each.inputs().kind().unit() + "_" + SuitePlan.words(each.kind()))
            .toList();
    SuitePlan named =
        PlannedNames.of(
            new SuitePlan(planned, findingNames, false),
            ledger,
            module.engine,
            tests,
            forReaders,
            module.suite()::isTaken,
            test -> module.suite().nameOf(test.inputs()).filter(_ -> test.clean()));
    return module.pathResults.namedAfter(named, chosen, tests);
  }

  /**
   * Those of some chosen tests that a committed suite has or needs. A test that only kills mutants
   * is added only together with the first tests of its function.
   */
  static List<Integer> forGap(OpenModule module, List<Candidate> chosen, Ledger ledger) {
    Ledger gap = ledger.fresh();
    Set<Candidate> needed = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<String> first = new HashSet<>();
    for (Candidate test :
        chosen.stream()
            .sorted(Comparator.comparing(it -> !module.kept.contains(it.inputs())))
            .toList()) {
      boolean adds =
          test.clean() && !gap.credit(test.number(), test.usable()).newlyCovered().isEmpty();
      if (adds || !test.clean() || module.kept.contains(test.inputs())) {
        needed.add(test);
      }
      if ((adds || test.kills().stream().anyMatch(module::survivesLibrary))
          && (module.suite().polishes()
              || !module.suite().hasTestsOf(test.inputs().kind().unit()))) {
        first.add(test.inputs().kind().unit());
      }
    }
    return chosen.stream()
        .filter(it -> needed.contains(it) || first.contains(it.inputs().kind().unit()))
        .map(Candidate::number)
        .toList();
  }

  /** Removes the generated tests without which the committed suite covers and kills as much. */
  static void prune(OpenModule module, List<Candidate> found, Budget whole) {
    List<Candidate> tests =
        FunctionResult.numbered(
            found.stream().filter(it -> it.clean() && module.kept.contains(it.inputs())).toList());
    Set<InputVector> optional =
        module.kept.stream().filter(module.suite()::mayPrune).collect(Collectors.toSet());
    module.kept.removeAll(optional);
    Ledger ledger = module.ledger(Set.copyOf(module.functions));
    tests.forEach(it -> it.creditTo(ledger));
    plan(module, tests, ledger, Set.of(), whole, module.options.general().work())
        .tests()
        .forEach(it -> module.kept.add(tests.get(it.test()).inputs()));
    tests.stream()
        .map(Candidate::inputs)
        .distinct()
        .filter(it -> optional.contains(it) && !module.kept.contains(it))
        .forEach(module.suite()::prune);
  }
}
