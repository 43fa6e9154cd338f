package org.farkas.strategy.compaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.farkas.base.Budget;
import org.farkas.criteria.Label;
import org.farkas.model.Assumption;
import org.farkas.model.Decision;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.DecisionSite;
import org.farkas.search.concolic.DecisionSites;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.entry.GuessGrowth;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.ShapeGuess;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;
import org.jspecify.annotations.NullMarked;

/**
 * After the search, adds tests from which a smaller suite can be chosen: the {@link MinimalRows} of
 * decisions that need more rows than that so far, and inputs that cover several targets at once.
 * They are confirmed like all other tests.
 */
@NullMarked
public final class SuiteCompaction {
  private static final int FIRST_ITERATIONS = 4;
  private static final int ROUNDS = 4;

  /** The formula has one outcome for each row, so a decision with more makes it too large. */
  private static final long MAX_ROWS = 64;

  /** The guesses that grow. Inputs that overlap would make tests harder to read. */
  private static final Set<Assumption.Kind> SIZES =
      Set.of(
          Assumption.Kind.CAPACITY, Assumption.Kind.STRING_CAPACITY, Assumption.Kind.POINTER_DEPTH);

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final Budget budget;

  private SuiteCompaction(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.budget = task.budget();
  }

  /**
   * Works within the task's budget.
   *
   * @param packs whether it also looks for inputs that cover several targets at once
   */
  public static void run(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics, boolean packs) {
    if (confirmer.candidates().size() > 1 && !task.budget().exhausted()) {
      SuiteCompaction compaction = new SuiteCompaction(task, confirmer, statistics);
      compaction.addMinimalRows();
      if (packs) {
        compaction.packGoals();
      }
    }
  }

  private SuiteGoals goals() {
    return new SuiteGoals(task.ledger(), task.ledger().tests().values());
  }

  private void addMinimalRows() {
    try (DecisionSites sites = new DecisionSites(task, statistics)) {
      goals()
          .rows(budget)
          .forEach(
              (id, rows) -> {
                Decision decision = task.source().decisions().get(id);
                if (rows.size() > decision.conditions().size() + 1 && !budget.exhausted()) {
                  addMinimalRows(decision, sites.of(decision, confirmer.candidates(), budget));
                }
              });
    }
  }

  private void addMinimalRows(Decision decision, List<DecisionSite> sites) {
    for (Label row : OpenLabels.unseenMinimalRows(task.ledger(), decision)) {
      sites.stream()
          .flatMap(site -> site.reach(row, budget).stream())
          .findFirst()
          .ifPresent(path -> confirmer.confirm(path.inputs()));
    }
  }

  private void packGoals() {
    SuiteGoals goals = goals();
    SortedMap<Integer, List<DecisionRow>> rows = goals.rows(budget);
    List<Object> all = new ArrayList<>(goals.selections());
    rows.values().forEach(all::addAll);
    boolean wide =
        rows.keySet().stream()
            .anyMatch(
                id -> EvaluationTree.of(task.source().decisions().get(id)).rowCount() > MAX_ROWS);
    if (wide || all.size() < 2) {
      return;
    }
    pack(all);
  }

  /** Packs the goals over ever larger formulas, while loops or guessed sizes are in the way. */
  private void pack(List<Object> all) {
    List<Object> goals = all;
    ShapeGuess guess = FirstGuess.of(task);
    int iterations = FIRST_ITERATIONS;
    int outcomes = 0;
    for (int round = 0; round < ROUNDS && goals.size() > 1 && !budget.exhausted(); round++) {
      InputLayout layout = task.layout(guess);
      try (UnrolledUnit unit = new UnrolledUnit(task, layout, false, iterations, statistics)) {
        if (!unit.build(budget) || unit.outcomes().size() <= outcomes) {
          return;
        }
        outcomes = unit.outcomes().size();
        goals =
            new GoalPacking(unit, confirmer, budget)
                .pack(
                    goals,
                    task.ledger().tests().values().stream().map(GoalPacking::goalsOf).toList());
        Optional<ShapeGuess> larger =
            GuessGrowth.grown(
                guess,
                layout,
                unit.blockingGuesses().stream()
                    .filter(each -> SIZES.contains(each.kind()))
                    .toList());
        if (larger.isEmpty() && !unit.cutByUnrolling()) {
          return;
        }
        guess = larger.orElse(guess);
        iterations *= unit.cutByUnrolling() ? 3 : 1;
      }
    }
  }
}
