package org.farkas.app.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.UnitEngine;
import org.farkas.app.UnitSearcher;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.cover.Minimisation;
import org.farkas.job.Work;
import org.farkas.schedule.Progress;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.search.shrink.UnusedInputs;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Searches again for the targets whose only tests had to be left out of the suite. */
@NullMarked
public final class ReplacementSearch {
  private ReplacementSearch() {}

  /**
   * Returns the earlier result with the new tests appended, and credits them to the task's ledger.
   *
   * @param first the task of the earlier search; what is left of its budget is used
   * @param leftOut numbers of the tests that were left out
   */
  public static StrategyResult run(
      UnitSearcher engine, UnitEngine.Task first, StrategyResult earlier, Set<Integer> leftOut) {
    Ledger ledger = first.ledger();
    Set<Integer> usable =
        earlier.candidates().stream()
            .filter(each -> each.clean() && !leftOut.contains(each.number()))
            .map(Candidate::number)
            .collect(Collectors.toSet());
    List<Target> wanted =
        ledger.targets().stream()
            .filter(
                target ->
                    ledger.verdict(target) instanceof Verdict.Covered covered
                        && !Collections.disjoint(covered.tests(), leftOut)
                        && Collections.disjoint(covered.tests(), usable))
            .toList();
    if (wanted.isEmpty() || first.budget().exhausted()) {
      return earlier;
    }
    Set<InputVector> refused =
        earlier.candidates().stream()
            .filter(each -> leftOut.contains(each.number()))
            .map(Candidate::inputs)
            .collect(Collectors.toSet());
    Work work = first.options().work();
    Work reseeded =
        new Work(
            work.budgetMillis(),
            work.deterministic(),
            work.seed() + leftOut.size(),
            work.jobs(),
            work.workers(),
            Minimisation.GREEDY,
            false);
    // Only bulky tests are simplified: others could turn into the refused ones.
    Budget budget = first.budget().slice(first.budget().remainingMillis() / 2);
    UnitEngine.Task task =
        new UnitEngine.Task(
                first.function(),
                new Ledger(ledger.source(), wanted),
                first.options().withWork(reseeded),
                budget,
                Progress.NONE.withFailuresTo(first.progress()::failed))
            .then(new UnitEngine.Simplification(ReplacementSearch::bulky, budget));
    return appended(earlier, engine.search(task.refusing(refused)).result(), ledger);
  }

  private static Set<Integer> bulky(StrategyResult found) {
    return found.candidates().stream()
        .filter(test -> UnusedInputs.isBulky(test.inputs()))
        .map(Candidate::number)
        .collect(Collectors.toSet());
  }

  static StrategyResult appended(StrategyResult earlier, StrategyResult more, Ledger ledger) {
    List<Candidate> all = new ArrayList<>(earlier.candidates());
    more.candidates().stream()
        .filter(Candidate::clean)
        .forEach(each -> Gathered.append(each, all, ledger));
    return earlier.with(
        all,
        earlier.findings(),
        Stream.concat(earlier.mismatches().stream(), more.mismatches().stream()).toList());
  }
}
