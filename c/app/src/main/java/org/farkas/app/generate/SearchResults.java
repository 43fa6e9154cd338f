package org.farkas.app.generate;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.farkas.app.search.ReadSearch;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.request.AccessHooks;
import org.farkas.exec.stubs.StubFailures;
import org.farkas.job.Work;
import org.farkas.model.Decision;
import org.farkas.model.RunEnd;
import org.farkas.report.ModuleReport;
import org.farkas.report.Report;
import org.farkas.report.SearchResult;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.Finding;
import org.farkas.search.RequiredPrecondition;
import org.farkas.search.StrategyResult;
import org.farkas.search.entry.ImpossibleValues;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.calls.Repetitions;
import org.farkas.testcase.calls.SelectedCalls;
import org.farkas.testcase.cpp.CppObstacles;
import org.jspecify.annotations.NullMarked;

/** Translates what the C strategies found into the form that planning and reports take. */
@NullMarked
public final class SearchResults {
  /** A stub does what the real function does not. */
  private static final int UNFAITHFUL_STUB = 32;

  /** For each of the first stubs or allocations that fail. */
  private static final int FAILURE = 8;

  private static final int COUNTED_FAILURES = 3;

  /** The test has a value that no caller passes. */
  private static final int IMPOSSIBLE_VALUE = 4;

  /** The test returns nothing, changes nothing and calls no stub. */
  private static final int SILENT = 2;

  /** The test calls no constructor. */
  private static final int ASSIGNED_STATE = 1;

  /** For each call on a C++ object before the unit. */
  private static final int EARLIER_CALL = 1;

  private SearchResults() {}

  /** Translates a result without stored tests or ranks. */
  public static SearchResult of(StrategyResult found) {
    return ranked(found, Set.of(), _ -> ModuleReport.Rank.FAULT);
  }

  /** Translates what the callers of a function must ensure. */
  public static Report.PreconditionEntry precondition(String function, RequiredPrecondition found) {
    return new Report.PreconditionEntry(
        function, found.subject(), found.where(), found.message(), found.kind());
  }

  /**
   * Translates a result whose findings have ranks.
   *
   * @param stored numbers of the tests that come from an earlier suite
   */
  public static SearchResult ranked(
      StrategyResult found, Set<Integer> stored, Function<Finding, ModuleReport.Rank> ranks) {

    Map<String, String> arguments = new HashMap<>();
    found.certificates().forEach(each -> arguments.put(each.id(), phrase(each.argument())));
    Effort effort = found.effort();
    return new SearchResult(
        found.candidates().stream().map(each -> test(each, stored)).toList(),
        found.findings().stream().map(each -> fault(each, ranks.apply(each))).toList(),
        found.requiredPreconditions().stream().map(each -> precondition("", each)).toList(),
        found.mismatches().stream()
            .map(each -> new Report.MismatchEntry(each.message(), InputListing.of(each.inputs())))
            .toList(),
        arguments,
        new Report.Effort(
            0,
            effort.solverQueries(),
            effort.solverMillis(),
            effort.instructions(),
            effort.states(),
            0,
            found.refinement()));
  }

  /**
   * Chooses a small suite. Drawbacks of tests do not count if the user asks for the smallest one.
   *
   * @param stored the tests that stay in it
   * @param lastResort tests that are chosen only for what no other one covers
   */
  public static SuitePlan plan(
      StrategyResult found,
      StubFailures failures,
      Set<Integer> stored,
      Set<Integer> lastResort,
      Ledger ledger,
      List<Decision> decisions,
      Work work,
      Budget whole) {
    Map<Integer, Integer> drawbacks = new HashMap<>();
    if (work.strengthen()) {
      found.candidates().forEach(test -> drawbacks.put(test.number(), drawback(test, failures)));
    }
    return ranked(found, stored, _ -> ModuleReport.Rank.FAULT)
        .plan(ledger, decisions, lastResort, drawbacks, work.coverBudget(whole));
  }

  private static int earlierCalls(InputVector inputs, SourceModel source) {
    return SelectedCalls.of(source, inputs).map(it -> it.earlierSteps().size()).orElse(0);
  }

  /** How much a reviewer would object to a test. */
  private static int drawback(Candidate test, StubFailures failures) {
    boolean built =
        test.inputs().kind().prepared().filter(each -> !each.constructors().isEmpty()).isPresent();
    return (test.faithful() ? 0 : UNFAITHFUL_STUB)
        + FAILURE
            * Math.min(COUNTED_FAILURES, failures.count(test.inputs(), test.run().stubCalls()))
        + (ImpossibleValues.areAccepted(test.inputs(), test.run(), failures.source())
            ? IMPOSSIBLE_VALUE
            : 0)
        + (isSilent(test.inputs(), test.run()) ? SILENT : 0)
        + (built ? 0 : ASSIGNED_STATE)
        + EARLIER_CALL * earlierCalls(test.inputs(), failures.source())
        + (test.inputs().stop().none() ? 0 : SILENT);
  }

  private static boolean isSilent(InputVector inputs, NativeRun run) {
    return run.end().kind() == RunEnd.Kind.RETURNED
        && run.returned().isEmpty()
        && run.stubCalls().values().stream().allMatch(calls -> calls == 0)
        && IntStream.range(0, Math.min(run.after().size(), inputs.objectCount()))
            .allMatch(id -> isSame(run.after().get(id), inputs.values().get(id)));
  }

  private static boolean isSame(ObjectValue one, ObjectValue other) {
    return Arrays.equals(one.bytes(), other.bytes()) && addresses(one).equals(addresses(other));
  }

  private static Map<Long, PointerTarget> addresses(ObjectValue value) {
    Map<Long, PointerTarget> set = new HashMap<>(value.pointers());
    set.values().removeIf(PointerTarget.Null.class::isInstance);
    return set;
  }

  private static SearchResult.Test test(Candidate test, Set<Integer> stored) {
    return new SearchResult.Test(
        test.number(),
        run(test.inputs(), test.run()),
        test.fault(),
        SuiteCost.of(test.inputs()),
        stored.contains(test.number()),
        CppObstacles.of(test.inputs(), test.run()).isPresent(),
        test.nativeOnly(),
        AccessHooks.changesReads(test.inputs()));
  }

  private static SearchResult.Fault fault(Finding finding, ModuleReport.Rank rank) {
    return new SearchResult.Fault(
        finding.kind(),
        finding.where(),
        finding.message(),
        run(finding.inputs(), finding.run()),
        rank);
  }

  private static SearchResult.Run run(InputVector inputs, NativeRun run) {
    return new SearchResult.Run(
        () -> InputListing.of(inputs),
        Repetitions.calls(inputs),
        ReadSearch.needsValues(inputs),
        run.end().kind());
  }

  private static String phrase(Certificate.Argument argument) {
    return switch (argument) {
      case Certificate.Intervals _ -> "by interval analysis";
      case Certificate.Exhaustion _ -> "by exploring every path";
      case Certificate.Unrolling unrolling ->
          unrolling.loopFacts().isEmpty()
              ? "by bounded model checking of all paths"
              : "by model checking of all paths with loop invariants";
      case Certificate.KInduction induction ->
          "by k-induction with k = %d".formatted(induction.window());
      case Certificate.Invariant invariant when invariant.facts().isEmpty() ->
          "by the conditions on the paths to it";
      case Certificate.Invariant invariant ->
          switch (invariant.method()) {
            case REFINEMENT -> "by an inductive invariant from abstraction refinement";
            case INVARIANTS -> "by loop invariants";
          };
    };
  }
}
