package org.farkas.app.generate;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.UnitEngine;
import org.farkas.criteria.SuitePlan;
import org.farkas.job.Subject;
import org.farkas.job.Work;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.strategy.strengthen.StrengtheningTime;
import org.farkas.strategy.strengthen.SuiteStrengthener;
import org.jspecify.annotations.NullMarked;

/** The outcome of a function's search and its suite, after strengthening. */
@NullMarked
record StrongerSuite(UnitEngine.Outcome outcome, Optional<SuitePlan> plan) {
  /**
   * Strengthens this suite, unless the options forbid it.
   *
   * @param task of the search, whose budget tells how long it took
   * @param stored numbers of the tests that the user has already
   */
  StrongerSuite strengthened(
      UnitEngine engine, UnitEngine.Task task, Subject.Unit unit, Set<Integer> stored) {
    Work work = task.options().work();
    if (!work.strengthen() || plan.isEmpty()) {
      return this;
    }
    Set<Integer> suite =
        plan.get().tests().stream().map(SuitePlan.PlannedTest::test).collect(Collectors.toSet());
    StrengtheningTime time =
        StrengtheningTime.after(
            work.budgetMillis() - task.budget().remainingMillis(),
            work.budgetMillis(),
            task.options().criterion());
    StrategyResult result =
        engine.strengthen(
            task,
            outcome.result(),
            new SuiteStrengthener.Request(suite, stored, Set.of(), time.triesPerMutant()),
            () -> work.withBudget(time.millis()).budget(unit.whole()));
    // The tests that were not chosen have kept their raw values.
    Set<Integer> raw =
        outcome.result().candidates().stream()
            .map(Candidate::number)
            .filter(test -> !suite.contains(test))
            .collect(Collectors.toSet());
    result.candidates().forEach(it -> unit.ledger().expectedKills().add(it.number(), it.kills()));
    SuitePlan stronger =
        SearchResults.of(result, stored, Optional.empty())
            .plan(
                unit.ledger(),
                unit.decisions(),
                raw,
                SearchResults.drawbacks(result, work),
                work.coverBudget(unit.whole()));
    // A suite with tests for mutants is not the smallest one for its targets.
    boolean minimal = plan.get().minimal() && stronger.tests().size() <= suite.size();
    return new StrongerSuite(
        new UnitEngine.Outcome(result, outcome.paths()),
        Optional.of(new SuitePlan(stronger.tests(), stronger.findings(), minimal)));
  }
}
