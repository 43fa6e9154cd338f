package org.farkas.app.search;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.farkas.base.Budget;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.source.RepeatedCalls;
import org.farkas.strategy.repeat.RepeatSearch;
import org.farkas.strategy.simplify.SuiteSimplifier;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/** Adds tests that repeat calls to what other searches of a unit find. It proves nothing. */
@NullMarked
final class RepeatingSearches implements ReadSearch.Searches {
  private static final long MOST_POOL_MILLIS = 1_000;

  private final ReadSearch.Searches others;
  private final UnitTask repeated;
  private final Criterion criterion;
  private final int most;
  private final Function<UnitTask, StrategyResult> strategy;

  /**
   * @param repeated the task of the unit's {@link RepeatedCalls} entry
   * @param most calls of a test
   */
  RepeatingSearches(
      ReadSearch.Searches others,
      UnitTask repeated,
      Criterion criterion,
      int most,
      Function<UnitTask, StrategyResult> strategy) {
    this.others = others;
    this.repeated = repeated;
    this.criterion = criterion;
    this.most = most;
    this.strategy = strategy;
  }

  @Override
  public StrategyResult run(
      boolean withValues, Ledger ledger, Budget budget, List<InputVector> seeds) {
    if (withValues) {
      return others.run(true, ledger, budget, seeds);
    }
    StrategyResult found =
        others.run(
            false,
            ledger,
            budget.slice(budget.remainingMillis() / 2),
            seeds.stream().filter(each -> !repeats(each)).toList());
    Gathered all = new Gathered(ledger);
    all.start(found);
    Ledger own = ledger.fresh();
    all.creditTo(own);
    for (Target target : ledger.targets()) {
      if (ledger.verdict(target) instanceof Verdict.Infeasible proof) {
        own.markInfeasible(target, proof.certificate(), proof.assumptions());
      }
    }
    UnitTask task = repeated.with(own, budget, repeated.options());
    Confirmer confirmer = Confirmer.of(task);
    seeds.stream().filter(RepeatingSearches::repeats).forEach(confirmer::keep);
    if (!own.undecided().isEmpty() && !budget.exhausted()) {
      RepeatSearch.run(task, confirmer, pool(budget), most);
    }
    all.add(confirmer);
    return all.result(found.complete());
  }

  /** Tests that make each call once, and take every branch that three calls can take. */
  private List<Candidate> pool(Budget budget) {
    ShapeOptions once =
        repeated.options().withRange(RepeatedCalls.NAME, new ShapeOptions.Range("1", "1"));
    Budget part = budget.slice(Math.min(MOST_POOL_MILLIS, budget.remainingMillis() / 2));
    return strategy
        .apply(
            repeated.with(
                Ledger.of(repeated.source(), criterion, repeated.functions()), part, once))
        .candidates()
        .stream()
        .filter(Candidate::clean)
        .toList();
  }

  @Override
  public StrategyResult simplified(
      boolean withValues, StrategyResult found, Set<Integer> kept, Budget time) {
    return Gathered.replaced(
        Gathered.replaced(
            found, each -> !repeats(each), some -> others.simplified(withValues, some, kept, time)),
        RepeatingSearches::repeats,
        some -> SuiteSimplifier.simplified(repeated, some, kept, time));
  }

  private static boolean repeats(InputVector inputs) {
    return RepeatedCalls.isEntry(inputs.layout().function());
  }
}
