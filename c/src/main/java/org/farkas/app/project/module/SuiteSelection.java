package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.generate.SearchResults;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.criteria.TestNames;
import org.farkas.job.Work;
import org.farkas.model.Decision;
import org.farkas.report.ReportBuilder;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.Finding;
import org.farkas.search.StrategyResult;
import org.farkas.search.confirm.BoundaryMutants;
import org.farkas.source.CallSequence;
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
    boolean wrap = module.options.general().source().wrap();
    new BoundaryMutants(module.engine.program().module(), module.engine.source(), wrap, whole)
        .prefer(ledger, tests);
    StrategyResult result =
        new StrategyResult(
            tests,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            false,
            new Effort(0, 0, 0, 0, 0));
    Set<Integer> kept =
        tests.stream()
            .filter(test -> test.clean() && module.kept.contains(test.inputs()))
            .map(Candidate::number)
            .collect(Collectors.toSet());
    return SearchResults.of(result, kept, Optional.empty())
        .plan(ledger, decisions(ledger), leftOut, work.coverBudget(whole));
  }

  /** The decisions of the functions that a ledger is about. */
  static List<Decision> decisions(Ledger ledger) {
    return ReportBuilder.decisionsIn(
        ledger.source().decisions(),
        ledger.targets().stream().map(Target::function).collect(Collectors.toSet()));
  }

  /**
   * The plan with the tests in the order of their numbers, each named after its function and the
   * first target that it adds. The names have no numbers, so a new test renames no other one.
   */
  static SuitePlan named(
      List<Integer> chosen, List<Candidate> tests, List<Finding> findings, Ledger ledger) {
    Set<String> taken = new HashSet<>();
    Set<Target> done = new HashSet<>();
    List<SuitePlan.PlannedTest> planned = new ArrayList<>();
    for (Candidate test :
        chosen.stream()
            .map(tests::get)
            .sorted(
                Comparator.comparing((Candidate each) -> !each.clean())
                    .thenComparingInt(Candidate::number))
            .toList()) {
      String function = functionOf(test.inputs());
      List<Target> reasons =
          ledger.coveredBy(test.number()).stream()
              .filter(done::add)
              .sorted(
                  Comparator.comparing((Target each) -> each.kind() == Target.Kind.ENTRY)
                      .thenComparing(each -> !each.function().equals(function)))
              .toList();
      String name =
          unique((test.clean() ? "test_" : "fault_") + function + "_" + behaviour(reasons), taken);
      planned.add(new SuitePlan.PlannedTest(test.number(), name, reasons, test.clean()));
    }
    List<String> findingNames =
        findings.stream()
            .map(
                each ->
                    unique(
                        "finding_" + functionOf(each.inputs()) + "_" + TestNames.words(each.kind()),
                        taken))
            .toList();
    return new SuitePlan(planned, findingNames, false);
  }

  private static String behaviour(List<Target> reasons) {
    if (reasons.isEmpty()) {
      return "independence_pair";
    }
    Target target = reasons.getFirst();
    return switch (target.kind()) {
      case ENTRY -> "runs";
      case DEF_USE -> TestNames.words(target.text() + " used");
      case SWITCH_CASE -> TestNames.words(target.text());
      default -> TestNames.words(target.text() + " " + target.outcome());
    };
  }

  static String functionOf(InputVector inputs) {
    return CallSequence.unitOf(inputs.layout().function());
  }

  private static String unique(String wanted, Set<String> taken) {
    String plain = wanted.replaceAll("[^A-Za-z0-9_]", "_");
    String name = plain;
    for (int number = 2; !taken.add(name); number++) {
      name = plain + "_" + number;
    }
    return name;
  }
}
