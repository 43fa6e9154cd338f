package org.farkas.report;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.RunEnd;
import org.farkas.model.RunFault;
import org.jspecify.annotations.NullMarked;

/**
 * What the search of one unit found beside the verdicts in its ledger, in any language.
 *
 * @param tests all confirmed tests; the suite is chosen from them
 * @param arguments by the name of a certificate, a phrase that says how it argues
 * @param effort what the search cost
 */
@NullMarked
public record SearchResult(
    List<Test> tests,
    List<Fault> findings,
    List<Report.PreconditionEntry> requiredPreconditions,
    List<Report.MismatchEntry> mismatches,
    Map<String, String> arguments,
    Report.Effort effort) {

  public SearchResult {
    tests = List.copyOf(tests);
    findings = List.copyOf(findings);
    requiredPreconditions = List.copyOf(requiredPreconditions);
    mismatches = List.copyOf(mismatches);
    arguments = Map.copyOf(arguments);
  }

  public SearchResult withPreconditions(List<Report.PreconditionEntry> others) {
    return new SearchResult(tests, findings, others, mismatches, arguments, effort);
  }

  /**
   * One run of the real program.
   *
   * @param inputs lists the inputs by name; called only for runs that are reported
   * @param calls how often the run calls the unit
   * @param instrumented whether only the instrumented program can repeat it
   */
  public record Run(
      Supplier<SequencedMap<String, InputValue>> inputs,
      int calls,
      boolean instrumented,
      RunEnd.Kind end) {}

  /**
   * A test that the ledger has credited.
   *
   * @param number its number in the ledger
   * @param fault what fails after the credited part of the run; empty for a clean test
   * @param cost how much a reader must take in; of equivalent tests the cheapest is chosen
   * @param stored whether it comes from an earlier suite, and so stays in the new one
   * @param abnormal whether its call does not return, or an allocation fails in it
   * @param redirected whether it needs a build with redirected accesses
   * @param nativeOnly whether sanitizers have checked its run, in place of an analysis
   */
  public record Test(
      int number,
      Run run,
      Optional<RunFault> fault,
      long cost,
      boolean stored,
      boolean abnormal,
      boolean nativeOnly,
      boolean redirected) {
    /** A test that returns. */
    public Test(int number, Run run, Optional<RunFault> fault, long cost, boolean stored) {
      this(number, run, fault, cost, stored, false, false, false);
    }
  }

  /** A fault that valid inputs reach, with the run that shows it. */
  public record Fault(
      String kind, SourceSpan where, String message, Run run, ModuleReport.Rank rank) {}

  /**
   * Chooses a small suite that covers what all tests cover, and keeps the pairs of decisions.
   *
   * @param leftOut tests that delivery left out; they are chosen only for what no other test covers
   * @param drawbacks see {@link SuitePlan.Sets}
   * @param exact the budget for a minimum cover; empty for a greedy one
   */
  public SuitePlan plan(
      Ledger ledger,
      List<Decision> decisions,
      Set<Integer> leftOut,
      Map<Integer, Integer> drawbacks,
      Optional<Budget> exact) {
    Set<Integer> lastResort = new HashSet<>(leftOut);
    lastResort.addAll(unwritable(ledger.source()));
    Map<Integer, Long> costs = tests.stream().collect(Collectors.toMap(Test::number, Test::cost));
    SuitePlan plan =
        SuitePlan.of(
            ledger,
            new SuitePlan.Sets(
                numbers(test -> test.fault().isPresent() || lastResort.contains(test.number())),
                numbers(test -> test.run().instrumented()),
                numbers(test -> test.stored() && !lastResort.contains(test.number())),
                drawbacks),
            decisions,
            number -> Objects.requireNonNull(costs.get(number)),
            findingKinds(),
            exact);
    return plan.withTests(
        plan.tests().stream()
            .map(each -> lastResort.contains(each.test()) ? leftOut(each) : each)
            .toList());
  }

  /** The clean tests of which it is known without a trial that no suite can hold them. */
  public Set<Integer> unwritable(DecisionModel model) {
    return numbers(test -> test.abnormal() && test.fault().isEmpty() && !model.testsAbnormalRuns());
  }

  private static SuitePlan.PlannedTest leftOut(SuitePlan.PlannedTest test) {
    String name = test.name().replaceFirst("^fault", "left_out");
    return new SuitePlan.PlannedTest(test.test(), name, test.reasons(), true);
  }

  private List<String> findingKinds() {
    return findings.stream().map(Fault::kind).toList();
  }

  private Set<Integer> numbers(Predicate<Test> wanted) {
    return tests.stream().filter(wanted).map(Test::number).collect(Collectors.toSet());
  }
}
