package org.farkas.app.search;

import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.source.EntryKind;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * One way in which tests reach a unit, such as a sequence of calls. A route divides a task into
 * smaller ones, each with its own entry function, ledger and budget. It passes them to the later
 * routes of {@link Routes#ALL}, and combines their results in a {@link Gathered}.
 *
 * <p>A route may pass on a proof only if the search that found it ranged over every input of the
 * task that the route was given. It may be given several tasks, so it keeps no state between them.
 */
@NullMarked
interface Route {
  /** Makes the route for a unit. */
  @FunctionalInterface
  interface Factory {
    /**
     * Empty if the unit does not need the route.
     *
     * @throws org.farkas.base.DiagnosticException if the user asks for a route that cannot be built
     */
    Optional<Route> open(UnitEntries unit);
  }

  /** The later routes, followed by the strategy. */
  @FunctionalInterface
  interface Next {
    StrategyResult search(UnitTask task);
  }

  /** The later routes, followed by the simplification itself. */
  @FunctionalInterface
  interface Simplifier {
    /** Simplifies some of the tests and findings within the task's budget; the others stay. */
    StrategyResult simplify(UnitTask task, StrategyResult found, Predicate<InputVector> some);
  }

  /** Whether a task is for this route. By default, those for the entry of another route are not. */
  default boolean accepts(UnitTask task) {
    return !EntryKind.of(task.function().name()).withoutReads().isAdded();
  }

  /** Searches; the task's ledger then has the verdicts. */
  StrategyResult search(UnitTask task, Next next);

  /** Simplifies the inputs of tests. A route with entries passes each test on with its entry. */
  default StrategyResult simplify(UnitTask task, StrategyResult found, Simplifier next) {
    return next.simplify(task, found, _ -> true);
  }

  /** So many parts of what is left of a budget, and at least a millisecond. */
  static Budget share(Budget budget, int parts, int whole) {
    return budget.slice(Math.max(1, budget.remainingMillis() * parts / whole));
  }
}
