package org.farkas.app.search;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.expr.Simplifier;
import org.farkas.model.OpenReason;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.source.VolatileReads;
import org.farkas.testcase.InputVector;

/**
 * Searches a unit whose volatile objects keep what they hold until the program writes to them, then
 * the unit whose first reads of them give values of their own ({@link VolatileReads}), for what is
 * left. So only targets that memory alone does not reach have tests that need the instrumented
 * text. Each is a search over an account of its own; what it covers is credited to the unit's
 * ledger. Since memory that keeps its value is one of the things that may happen between reads,
 * only the second search shows that a target is infeasible.
 */
public final class ReadSearch implements Route {
  /** How many reads have values of their own. */
  private final int reads;

  private final UnitCode withValues;

  private ReadSearch(int reads, UnitCode withValues) {
    this.reads = reads;
    this.withValues = withValues;
  }

  static Optional<Route> open(UnitEntries unit) {
    int reads = unit.units().volatileReads(unit.function());
    return reads > 0 ? Optional.of(new ReadSearch(reads, unit.calls(1, true))) : Optional.empty();
  }

  @Override
  public StrategyResult search(UnitTask task, Next next) {
    Budget budget = task.budget();
    Gathered gathered = new Gathered(task.ledger());
    Ledger kept = task.ledger().fresh();
    StrategyResult first =
        next.search(task.with(kept, budget.slice(budget.remainingMillis() / 2), of(task, false)));
    gathered.addTests(
        first,
        kept,
        UnaryOperator.identity(),
        new OpenReason.OutOfBudget(
            "not reached with constant volatile objects; time ran out before changing"
                + " values were tried"));
    Ledger own = gathered.account();
    UnitTask changing = task.with(withValues).with(own, budget, of(task, true));
    if (own.undecided().isEmpty() && changing.seeds().isEmpty()) {
      gathered.lookForFaults(changing, next);
      return gathered.result(first.complete());
    }
    if (budget.exhausted()) {
      return gathered.result(false);
    }
    StrategyResult second = next.search(changing);
    String note = "with values for %s of volatile objects".formatted(howMany());
    gathered.addTestsAndProofs(second, own, reason -> reason.withContext(note));
    return gathered.result(second.complete());
  }

  private static List<InputVector> of(UnitTask task, boolean withValues) {
    return task.seeds().stream().filter(each -> needsValues(each) == withValues).toList();
  }

  /** Whether a test gives values to reads, so that only the instrumented text can run it. */
  public static boolean needsValues(InputVector inputs) {
    return inputs.kind().readsVolatile();
  }

  private String howMany() {
    return reads == 1 ? "the first read" : "the first %d reads".formatted(reads);
  }

  @Override
  public StrategyResult simplify(UnitTask task, StrategyResult found, Simplifier next) {
    UnitTask half = task.with(Route.share(task.budget(), 1, 2));
    StrategyResult first = next.simplify(half, found, each -> !needsValues(each));
    UnitTask rest = task.with(withValues).with(Route.share(task.budget(), 1, 1));
    return next.simplify(rest, first, ReadSearch::needsValues);
  }
}
