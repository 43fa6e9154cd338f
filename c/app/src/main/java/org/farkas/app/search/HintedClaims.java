package org.farkas.app.search;

import java.util.List;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.ProofHint;
import org.farkas.criteria.Target;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.model.Assumption;
import org.farkas.search.UnitTask;
import org.farkas.search.assume.VerdictAssumptions;
import org.farkas.search.spi.Search;
import org.jspecify.annotations.NullMarked;

/**
 * Claims all targets of its task with the argument of a committed proof. Like the claims of any
 * prover, they pass through the routes, and count only if the checker confirms them. The
 * assumptions come from the present source.
 */
@NullMarked
final class HintedClaims implements Search {
  private static final String ID = "committed-1";

  private final UnitTask task;
  private final ProofHint hint;
  private List<Certificate> certificates = List.of();

  HintedClaims(UnitTask task, ProofHint hint) {
    this.task = task;
    this.hint = hint;
  }

  @Override
  public boolean advance(Budget budget) {
    List<Target> claimed =
        task.ledger().undecided().stream()
            .filter(it -> ProbeCriterion.provable(task.source(), it))
            .toList();
    if (!claimed.isEmpty()) {
      List<Assumption> assumptions = VerdictAssumptions.of(task);
      certificates = List.of(task.certificate(ID, claimed, hint.argument(), assumptions));
      claimed.forEach(it -> task.ledger().markInfeasible(it, ID, assumptions));
    }
    return false;
  }

  @Override
  public List<Certificate> certificates() {
    return certificates;
  }
}
