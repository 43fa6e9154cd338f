package org.farkas.app.search;

import java.util.List;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.expr.Simplifier;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.source.RepeatedCalls;
import org.farkas.strategy.repeat.RepeatSearch;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * Adds tests that repeat calls to what the later routes find. It proves nothing.
 *
 * @param repeated the unit's {@link RepeatedCalls} entry
 * @param most calls of a test
 */
@NullMarked
record RepeatingSearch(UnitCode repeated, Criterion criterion, int most) implements Route {
  private static final long MOST_POOL_MILLIS = 1_000;

  static Optional<Route> open(UnitEntries unit) {
    int most = unit.counts().repeated(unit.function());
    return most == 0 || unit.needsSetup()
        ? Optional.empty()
        : unit.repeated().map(code -> new RepeatingSearch(code, unit.options().criterion(), most));
  }

  @Override
  public boolean accepts(UnitTask task) {
    return Route.super.accepts(task) && !UnitEntries.withValues(task);
  }

  @Override
  public StrategyResult search(UnitTask task, Next next) {
    Budget budget = task.budget();
    StrategyResult found =
        next.search(
            task.with(
                task.ledger(),
                budget.slice(budget.remainingMillis() / 2),
                task.seeds().stream().filter(each -> !repeats(each)).toList()));
    Gathered all = new Gathered(task.ledger());
    all.start(found);
    UnitTask own = task.with(repeated).with(all.account(), budget, List.of()).withoutProgress();
    Confirmer confirmer = Confirmer.of(own);
    task.seeds().stream().filter(RepeatingSearch::repeats).forEach(confirmer::keep);
    if (!own.ledger().undecided().isEmpty() && !budget.exhausted()) {
      RepeatSearch.run(own, confirmer, pool(own, next), most);
    }
    all.add(confirmer);
    return all.result(found.complete());
  }

  /** Tests that make each call once, and take every branch that three calls can take. */
  private List<Candidate> pool(UnitTask task, Next next) {
    ShapeOptions once =
        repeated.options().withRange(RepeatedCalls.NAME, new ShapeOptions.Range("1", "1"));
    Budget budget = task.budget();
    Budget part = budget.slice(Math.min(MOST_POOL_MILLIS, budget.remainingMillis() / 2));
    Ledger own = Ledger.of(repeated.source(), criterion, repeated.functions());
    StrategyResult found = next.search(task.with(repeated.with(once)).with(own, part, List.of()));
    return found.candidates().stream().filter(Candidate::clean).toList();
  }

  @Override
  public StrategyResult simplify(UnitTask task, StrategyResult found, Simplifier next) {
    StrategyResult others = next.simplify(task, found, each -> !repeats(each));
    return next.simplify(task.with(repeated), others, RepeatingSearch::repeats);
  }

  private static boolean repeats(InputVector inputs) {
    return inputs.kind().repeats();
  }
}
