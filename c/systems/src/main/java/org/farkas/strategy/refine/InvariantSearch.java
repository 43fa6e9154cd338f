package org.farkas.strategy.refine;

import java.util.List;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.exec.library.Surroundings;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.model.OpenReason;
import org.farkas.search.Blocker;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Questions;
import org.farkas.search.spi.Search;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.strategy.refine.invariants.InvariantProver;

/** Proves targets infeasible by inductive invariants of loops. Finds no tests. */
public final class InvariantSearch implements Search {
  private final UnitTask task;
  private final Solver solver;

  /** Empty if the unit has no graph. */
  private final Optional<Work> work;

  private record Work(Goals goals, InvariantProver prover) {}

  public InvariantSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    TermContext terms = Simplifications.newContext();
    this.task = task;
    this.solver = task.solvers().open(terms, statistics);
    this.work =
        FlatUnit.of(
                task.code(), Surroundings.OF_TESTS, task.ledger().undecided(), terms, task.budget())
            .map(
                unit -> {
                  Goals goals = new Goals(task, confirmer, unit, Certificate.Method.INVARIANTS);
                  return new Work(
                      goals,
                      new InvariantProver(
                          unit, new Questions(unit, solver, task.budget()), goals::wanted));
                });
  }

  @Override
  public boolean advance(Budget budget) {
    return work.map(each -> advance(each, budget)).orElseGet(task.budget()::over);
  }

  private boolean advance(Work at, Budget budget) {
    boolean left = true;
    while (left && !budget.exhausted() && !task.ledger().undecided().isEmpty()) {
      int before = at.prover().provedFacts();
      left = at.prover().step();
      if (at.prover().provedFacts() > before) {
        at.goals().conclude(at.prover()::excludes);
      }
    }
    return left;
  }

  /** See {@link InvariantProver#finishedFirstPass}. */
  public boolean finishedFirstPass() {
    return work.filter(each -> each.prover().finishedFirstPass()).isPresent();
  }

  @Override
  public void explainOpenTargets() {
    Goals.explain(
        task,
        target ->
            work.flatMap(
                    at ->
                        at.goals()
                            .leftBefore(target)
                            .filter(left -> !at.prover().excludes(left))
                            .findFirst())
                .map(Place.Left::blocker)
                .orElse(
                    Blocker.everywhere(
                        new OpenReason.NotTried(
                            "no invariant was found that excludes it, and this strategy does not"
                                + " search for tests"))));
  }

  @Override
  public List<Certificate> certificates() {
    return work.map(at -> at.goals().certificates(at.prover().invariant())).orElse(List.of());
  }

  @Override
  public void close() {
    solver.close();
  }
}
