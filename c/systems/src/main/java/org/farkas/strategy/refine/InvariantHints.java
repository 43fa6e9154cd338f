package org.farkas.strategy.refine;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Target;
import org.farkas.exec.library.Surroundings;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.search.SolverFactory;
import org.farkas.search.UnitCode;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Questions;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.strategy.refine.invariants.InvariantProver;

/** Invariants for claims whose own argument the checker cannot follow. It believes none of them. */
public final class InvariantHints {
  private InvariantHints() {}

  /** One that excludes as many of the targets as the budget allows; empty if it has no facts. */
  public static Optional<Certificate.Invariant> of(
      UnitCode code,
      Surroundings surroundings,
      List<Target> targets,
      SolverFactory solvers,
      Budget budget) {
    TermContext terms = Simplifications.newContext();
    try (Solver solver = solvers.open(terms, new SolverStatistics())) {
      return FlatUnit.of(code, surroundings, targets, terms, budget)
          .map(
              unit -> {
                Set<Place> goals =
                    new LinkedHashSet<>(targets.stream().map(Place.Label::new).toList());
                InvariantProver prover =
                    new InvariantProver(unit, new Questions(unit, solver, budget), () -> goals);
                while (!goals.isEmpty() && !budget.exhausted() && prover.step()) {
                  goals.removeIf(prover::excludes);
                }
                return new InvariantText(unit.words())
                    .of(Certificate.Method.INVARIANTS, prover.invariant());
              })
          .filter(invariant -> !invariant.facts().isEmpty());
    }
  }
}
