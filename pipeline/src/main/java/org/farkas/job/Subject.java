package org.farkas.job;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.job.output.OutputFolder;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.report.Gaps;
import org.farkas.report.ModuleReport;
import org.farkas.report.Report;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * The code under test, opened by the front end of its language. This is all that {@link UnitFolder}
 * needs from a language. Several threads may search different units at the same time.
 */
@NullMarked
public interface Subject {
  DecisionModel model();

  /** The folder from which the model's relative paths start. */
  default Path root() {
    return Path.of("");
  }

  /** The names of the functions that a function may call, also indirectly. */
  Collection<String> callees(String function);

  /** The options of a function, which may differ from those of the job. */
  JobOptions options(String function);

  /** What the project's own tests cover. Only the other targets are then searched. */
  default Optional<ExistingCoverage> existing() {
    return Optional.empty();
  }

  /** What the user should know about a function's suite before the search starts. */
  default Optional<String> remark(String function) {
    return Optional.empty();
  }

  /**
   * Decides the targets in the unit's ledger as far as the budget allows. Only runs of the real
   * program may credit the ledger. After an interrupt it returns soon, with what it has.
   */
  UnitOutcome search(Unit unit);

  /** Condenses the report of a unit, for the requirements and the exit code of the run. */
  default ModuleReport summary(Report report) {
    return Gaps.summary(report);
  }

  /**
   * A function to search.
   *
   * @param decisions the decisions in its scope
   * @param whole the budget of the whole run; see {@link Work#budget}
   * @param mostMillis its share of a total budget
   */
  record Unit(
      String function,
      Ledger ledger,
      List<Decision> decisions,
      OutputFolder folder,
      Budget whole,
      long mostMillis) {
    /** The work that the user asks for, as far as the total budget allows. */
    public Work allowed(Work asked) {
      return asked.withBudget(Math.min(asked.budgetMillis(), mostMillis));
    }
  }
}
