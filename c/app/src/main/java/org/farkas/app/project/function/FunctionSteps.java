package org.farkas.app.project.function;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.certify.ProofAdmission;
import org.farkas.base.Budget;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.MutationCriterion;
import org.farkas.job.Work;
import org.farkas.job.project.SearchTime;
import org.farkas.model.Mutant;
import org.farkas.search.StrategyResult;
import org.farkas.strategy.strengthen.StrengtheningTime;
import org.farkas.strategy.strengthen.SuiteStrengthener;
import org.jspecify.annotations.NullMarked;

/** Searches and strengthens one function, by the same rules in every kind of run. */
@NullMarked
public final class FunctionSteps {
  private final UnitEngine engine;
  private final Work work;
  private final ProofAdmission admission;
  private long searchedMillis;
  private long strengthenedMillis;

  /**
   * The tests of a result, by their numbers.
   *
   * @param chosen those of the suite; the others are only starting points
   * @param fixed those whose inputs must stay, because the user has them already
   * @param killed the mutants that the tests of other functions kill
   */
  public record Tests(Set<Integer> chosen, Set<Integer> fixed, Set<Mutant> killed) {}

  /**
   * Prepares the steps.
   *
   * @param ownCallsOnly see {@link ProofAdmission}
   */
  public FunctionSteps(
      UnitEngine engine, GenerateOptions options, boolean ownCallsOnly, Budget whole) {
    this.engine = engine;
    this.work = options.work();
    this.admission = new ProofAdmission(engine, options, ownCallsOnly, whole);
  }

  public ProofAdmission admission() {
    return admission;
  }

  /** Runs one pass, and keeps the proofs that the checker confirms. */
  public UnitEngine.Outcome search(UnitEngine.Task task) {
    long millis = task.budget().remainingMillis();
    long start = task.budget().nowMillis();
    UnitEngine.Outcome found = engine.search(task);
    StrategyResult admitted = admission.admitted(found.result(), task.ledger(), millis);
    searchedMillis += task.budget().nowMillis() - start;
    return new UnitEngine.Outcome(admitted, found.paths());
  }

  /**
   * The time for strengthening after the passes so far.
   *
   * @param fixedBudget whether the function has a budget of its own, which it may hardly overrun
   */
  public StrengtheningTime strengtheningTime(Criterion criterion, boolean fixedBudget) {
    long budgetMillis = fixedBudget ? work.budgetMillis() : SearchTime.MILLIS_PER_FUNCTION;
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
      Tests tests,
      StrengtheningTime time,
      LongFunction<Budget> budgets) {
    List<Budget> started = new ArrayList<>();
    StrategyResult stronger =
        engine.strengthen(
            task,
            found,
            new SuiteStrengthener.Request(
                tests.chosen(), tests.fixed(), tests.killed(), time.triesPerMutant()),
            () -> {
              started.add(budgets.apply(time.millis()));
              return started.getLast();
            });
    strengthenedMillis =
        started.stream().mapToLong(it -> time.millis() - it.remainingMillis()).sum();
    return stronger;
  }

  /** The time that the last strengthening took. */
  public long strengthenedMillis() {
    return strengthenedMillis;
  }
}
