package org.farkas.job;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.VerdictExplanation;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.model.OpenReason;
import org.farkas.model.RunEnd;
import org.farkas.report.MutationReport;
import org.farkas.report.Remark;
import org.farkas.report.Report;
import org.farkas.report.ReportBuilder;
import org.jspecify.annotations.NullMarked;

/**
 * Turns the outcome of a search into a suite: plans it, tries it, replaces the tests that were left
 * out, and reports. Every suite passes here, be it for a function, a class or a file.
 */
@NullMarked
public final class UnitJob {
  private static final int REPLACEMENT_ROUNDS = 3;

  /** A suite that was planned and tried. */
  public record Suite(UnitOutcome outcome, SuitePlan plan, Delivered delivered, Report report) {
    /**
     * The tests that were left out, except those that never end or that no suite can hold: the
     * search has looked for better ones already.
     */
    private Set<Integer> replaceable() {
      Set<Integer> unwritable = outcome.found().unwritable(outcome.unit().ledger().source());
      Set<String> names =
          report.tests().stream()
              .filter(test -> test.clean() && test.outcome() != RunEnd.Kind.TIMEOUT)
              .filter(test -> test.remark().filter(Remark.LeftOut.class::isInstance).isPresent())
              .map(Report.TestEntry::id)
              .collect(Collectors.toSet());
      return plan.tests().stream()
          .filter(test -> names.contains(test.name()) && !unwritable.contains(test.test()))
          .map(SuitePlan.PlannedTest::test)
          .collect(Collectors.toSet());
    }

    private Optional<UnitOutcome> replaced() {
      boolean worthTrying =
          delivered.problem().isEmpty()
              && report.totals().notInSuite() > 0
              && !outcome.unit().whole().cancelled();
      return worthTrying ? outcome.replacing(replaceable(), report) : Optional.empty();
    }

    /** A new mismatch withdraws proofs, which the earlier report still holds. */
    private boolean supersedes(Suite earlier) {
      return report.totals().inSuite() > earlier.report.totals().inSuite()
          || report.replayMismatches().size() > earlier.report.replayMismatches().size();
    }

    /** Tells the user why no test program was written, if that is so. */
    public ExitStatus tellProblem(UserInterface user) {
      SuiteUnit unit = outcome.unit();
      return delivered
          .problem()
          .filter(e -> !Interruption.explains(e, unit.whole()))
          .map(e -> user.failed(unit.function(), e))
          .orElse(ExitStatus.DECIDED);
    }
  }

  private UnitJob() {}

  /**
   * Returns the suite that covers the most.
   *
   * @param measured adds the time and memory used so far, if the report is to show them
   */
  public static Suite run(UnitOutcome searched, UnaryOperator<Report.Effort> measured) {
    BiFunction<UnitOutcome, SuitePlan, Suite> tried =
        (outcome, plan) -> reported(outcome, plan, deliver(outcome, plan), measured);
    SuitePlan first = searched.plan();
    Optional<Delivered> draft = searched.draft(first);
    Suite best;
    if (draft.isEmpty()) {
      best = improved(tried.apply(searched, first), tried);
    } else {
      Suite chosen =
          improved(
              reported(searched, first, draft.get(), measured),
              (outcome, plan) ->
                  reported(
                      outcome,
                      plan,
                      outcome.draft(plan).orElseGet(() -> deliver(outcome, plan)),
                      measured));
      best = tried.apply(chosen.outcome, chosen.plan);
      best = chosen.supersedes(best) ? improved(best, tried) : best;
    }
    return best.report.criteria().contains(MutationCriterion.NAME)
        ? withMutants(best, measured)
        : best;
  }

  private static Suite improved(Suite first, BiFunction<UnitOutcome, SuitePlan, Suite> attempt) {
    Suite best = first;
    Suite last = first;
    for (int round = 0; round < REPLACEMENT_ROUNDS; round++) {
      Optional<UnitOutcome> next = last.replaced();
      if (next.isEmpty()) {
        break;
      }
      last = attempt.apply(next.get(), next.get().plan());
      best = last.supersedes(best) ? last : best;
    }
    return best;
  }

  private static Suite withMutants(Suite suite, UnaryOperator<Report.Effort> measured) {
    Ledger ledger = suite.outcome.unit().ledger();
    Map<Integer, MutantRun> runs = new HashMap<>();
    try {
      if (!ledger.mutants().isEmpty() && suite.report.testsInSuite() > 0) {
        runs.putAll(suite.outcome.runMutants(suite.plan, suite.delivered));
      } else {
        ledger.mutants().forEach(each -> runs.put(each.id(), new MutantRun.NotReached()));
      }
    } catch (DiagnosticException e) {
      if (e.diagnostic().code().equals(FullDisk.CODE)) {
        throw e;
      }
      OpenReason reason =
          new OpenReason.Unsupported(
              "the suite could not be run on mutants: " + e.diagnostic().message());
      ledger.mutants().forEach(each -> runs.put(each.id(), new MutantRun.NotRun(reason)));
    }
    Report report =
        MutationReport.of(
            suite.report,
            ledger.withExistingTests(),
            suite.plan,
            runs,
            measured.apply(suite.outcome.found().effort()));
    return new Suite(suite.outcome, suite.plan, suite.delivered, report);
  }

  private static Suite reported(
      UnitOutcome outcome,
      SuitePlan plan,
      Delivered delivered,
      UnaryOperator<Report.Effort> measured) {
    SuiteUnit unit = outcome.unit();
    Ledger ledger = unit.ledger().withExistingTests();
    Report report =
        ReportBuilder.build(
            outcome.header(),
            unit.whole().cancelled(),
            ledger,
            outcome.found(),
            plan,
            delivered.remarks(),
            unit.decisions(),
            new VerdictExplanation(ledger),
            measured.apply(outcome.found().effort()));
    DebugLog.log("%s: tried a suite of %d tests", unit.function(), plan.tests().size());
    return new Suite(outcome, plan, delivered, outcome.complete(report, plan));
  }

  /** A suite that cannot be written as a program still gets its report. */
  private static Delivered deliver(UnitOutcome outcome, SuitePlan plan) {
    try {
      return outcome.deliver(plan);
    } catch (DiagnosticException e) {
      if (e.diagnostic().code().equals(FullDisk.CODE)) {
        throw e;
      }
      return Delivered.withoutPrograms(plan, e);
    }
  }
}
