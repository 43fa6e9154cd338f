package org.farkas.job;

import java.util.List;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.job.output.OutputFolder;
import org.farkas.model.Decision;
import org.jspecify.annotations.NullMarked;

/**
 * A source file or class that gets one suite.
 *
 * @param decisions the decisions in its scope
 * @param whole the budget of the whole run; see {@link Work#budget}
 * @param mostMillis its share of a total budget
 */
@NullMarked
public record SuiteUnit(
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
