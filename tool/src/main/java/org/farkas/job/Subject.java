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
import org.jspecify.annotations.NullMarked;

/**
 * The code under test, opened by the front end of its language. This is all that {@link
 * GenerateJob} needs from a language. Several threads may search different units at the same time.
 */
@NullMarked
public interface Subject extends AutoCloseable {
  DecisionModel model();

  /** The folder from which the model's relative paths start. */
  default Path root() {
    return Path.of("");
  }

  /** The names of the functions that a function may call, also indirectly. */
  Collection<String> callees(String function);

  /** The options of a function, which may differ from those of the job. */
  JobOptions options(String function);

  /**
   * Checks the options against the chosen functions, before any of them is searched.
   *
   * @throws org.farkas.base.DiagnosticException if they do not fit
   */
  default void check(List<String> functions) {}

  /** What the user should know about a function's suite before the search starts. */
  default Optional<String> remark(String function) {
    return Optional.empty();
  }

  /**
   * Decides the targets in the unit's ledger as far as the budget allows. Only runs of the real
   * program may credit the ledger. After an interrupt it returns soon, with what it has.
   */
  UnitOutcome search(Unit unit);

  @Override
  void close();

  /**
   * A function to search.
   *
   * @param decisions the decisions in its scope
   * @param whole the budget of the whole run; see {@link Work#budget}
   */
  record Unit(
      String function,
      Ledger ledger,
      List<Decision> decisions,
      OutputFolder folder,
      Budget whole) {}
}
