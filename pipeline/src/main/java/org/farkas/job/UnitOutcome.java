package org.farkas.job;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.job.output.OutputFile;
import org.farkas.report.Report;
import org.farkas.report.SearchResult;
import org.jspecify.annotations.NullMarked;

/** A unit after its search. It keeps the tests in the form of their language until delivery. */
@NullMarked
public interface UnitOutcome {
  /** The unit, whose ledger holds the verdicts. */
  SuiteUnit unit();

  /** What was run, and on what. */
  Report.Header header();

  SearchResult found();

  /** Chooses and names the tests of the suite. */
  SuitePlan plan();

  /** Messages about the search that stop nothing. */
  default List<String> notes() {
    return List.of();
  }

  /**
   * Turns the planned tests into files, and tries them.
   *
   * @throws org.farkas.base.DiagnosticException if no test program can be written
   */
  Delivered deliver(SuitePlan plan);

  /**
   * Says which tests delivery will leave out, as far as that is known without building the suite.
   * Empty if that would save no time.
   */
  default Optional<Delivered> draft(SuitePlan plan) {
    return Optional.empty();
  }

  /**
   * Searches for tests to replace those that delivery left out, while the budget lasts.
   *
   * @param leftOut their numbers in this outcome's ledger
   * @param report of the suite without them
   * @return an outcome whose plan avoids them and all earlier ones; empty if nothing would change
   */
  default Optional<UnitOutcome> replacing(Set<Integer> leftOut, Report report) {
    return Optional.empty();
  }

  /**
   * Runs the delivered suite on the mutants of the unit's ledger, also on those that are proved
   * equivalent. Called once, for the final suite, and only if there are mutants.
   *
   * @return by the number of a mutant; one that is missing was not run
   * @throws org.farkas.base.DiagnosticException if the suite cannot be run on any mutant
   */
  default Map<Integer, MutantRun> runMutants(SuitePlan plan, Delivered delivered) {
    return delivered.mutants().apply(unit());
  }

  /** The certificates of the infeasible targets. */
  default List<OutputFile> certificates() {
    return List.of();
  }

  /** Adds items that are no targets of the ledger, such as paths. */
  default Report complete(Report report, SuitePlan plan) {
    return report;
  }
}
