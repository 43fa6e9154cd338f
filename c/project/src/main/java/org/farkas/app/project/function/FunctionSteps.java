package org.farkas.app.project.function;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.farkas.app.UnitEngine;
import org.farkas.app.certify.ProofAdmission;
import org.farkas.app.search.PlayedSearch;
import org.farkas.base.Budget;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.job.Work;
import org.farkas.job.queue.ProjectQueue;
import org.farkas.search.StrategyResult;
import org.farkas.strategy.strengthen.StrengtheningTime;
import org.farkas.strategy.strengthen.SuiteStrengthener;
import org.jspecify.annotations.NullMarked;

/** Searches and strengthens one function, by the same rules in every kind of run. */
@NullMarked
public final class FunctionSteps {
  /** How long tests may be simplified after the budget of their search has ended. */
  public static final long SIMPLIFICATION_MILLIS = 1_500;

  private final UnitEngine engine;
  private final Work work;
  private final Budget whole;
  private final ProofAdmission admission;
  private long searchedMillis;
  private long strengthenedMillis;

  /** Prepares the steps for the program and the options of an admission. */
  public FunctionSteps(UnitEngine engine, ProofAdmission admission) {
    this.engine = engine;
    this.work = admission.options().work();
    this.whole = admission.whole();
    this.admission = admission;
  }

  public ProofAdmission admission() {
    return admission;
  }

  /** Runs one pass, and keeps the proofs that the checker confirms. */
  public UnitEngine.Outcome search(UnitEngine.Task task) {
    return search(task, () -> Long.MAX_VALUE);
  }

  /** The same in a run with a deadline, which tells how long a check may take. */
  public UnitEngine.Outcome search(UnitEngine.Task task, LongSupplier mostCheckMillis) {
    long millis = task.budget().remainingMillis();
    long start = task.budget().nowMillis();
    UnitEngine.Outcome found = engine.search(task);
    StrategyResult admitted =
        PlayedSearch.run(
            engine,
            task,
            admission.admitted(
                found.result(), task.ledger(), Math.min(millis, mostCheckMillis.getAsLong())),
            Math.clamp(mostCheckMillis.getAsLong(), 0, Math.max(0, millis)),
            whole);
    searchedMillis += task.budget().nowMillis() - start;
    return new UnitEngine.Outcome(admitted, found.paths());
  }

  /**
   * The time for strengthening after the passes so far.
   *
   * @param fixedBudget whether the function has a budget of its own, which it may hardly overrun
   */
  public StrengtheningTime strengtheningTime(Criterion criterion, boolean fixedBudget) {
    long budgetMillis = fixedBudget ? work.budgetMillis() : ProjectQueue.MILLIS_PER_FUNCTION;
    StrengtheningTime wanted = StrengtheningTime.after(searchedMillis, budgetMillis, criterion);
    if (!fixedBudget || criterion.parts().contains(new MutationCriterion())) {
      return wanted;
    }
    long left = Math.max(0, budgetMillis - searchedMillis) + work.strengtheningOverrunMillis();
    return new StrengtheningTime(Math.min(wanted.millis(), left), wanted.triesPerMutant());
  }

  /**
   * Returns the result with stronger tests. New ones come last.
   *
   * @param task its ledger has credited the tests
   * @param budgets starts a budget of so many milliseconds, once the mutants are built
   */
  public StrategyResult strengthen(
      UnitEngine.Task task,
      StrategyResult found,
      SuiteStrengthener.Request request,
      long millis,
      LongFunction<Budget> budgets) {
    List<Budget> started = new ArrayList<>();
    StrategyResult stronger =
        engine.strengthen(
            task,
            found,
            request,
            () -> {
              started.add(budgets.apply(millis));
              return started.getLast();
            });
    strengthenedMillis += started.stream().mapToLong(it -> millis - it.remainingMillis()).sum();
    return stronger;
  }

  /** The time that the searches have taken so far. */
  public long searchedMillis() {
    return searchedMillis;
  }

  /** The time that strengthening has taken so far. */
  public long strengthenedMillis() {
    return strengthenedMillis;
  }
}
