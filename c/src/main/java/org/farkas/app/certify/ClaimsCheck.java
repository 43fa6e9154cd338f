package org.farkas.app.certify;

import java.util.List;
import org.farkas.app.UnitEngine;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.CertificateBasis;
import org.farkas.criteria.Target;
import org.farkas.exec.library.MathRanges;
import org.farkas.proof.ProofCheck;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Unit;
import org.farkas.solve.TextSolver;

/**
 * Has one certificate's claims checked: by its own argument for a short time; then by an invariant
 * that is searched for now, which is often far easier to check than an unrolling; then by its own
 * argument with all the time.
 */
final class ClaimsCheck {
  /** By what the time is divided for each of the first tries. */
  private static final int SHORT = 6;

  private final Unit unit;
  private final Certificate certificate;
  private final TextSolver solver;
  private final List<Target> claimed;
  private Outcome outcome;
  private int tries;

  private ClaimsCheck(Unit unit, Certificate certificate, TextSolver solver, List<Target> claimed) {
    this.unit = unit;
    this.certificate = certificate;
    this.solver = solver;
    this.claimed = claimed;
    this.outcome = Outcome.untried(claimed);
  }

  /**
   * @param budget tells whether the user has interrupted
   */
  static Outcome of(
      UnitEngine engine,
      Certificate certificate,
      CertificateBasis basis,
      List<Target> claimed,
      TextSolver solver,
      long millis,
      Budget budget) {
    ClaimsCheck check =
        new ClaimsCheck(
            engine.checkable(certificate.function(), basis.shapes(), basis.precondition()),
            certificate,
            solver,
            claimed);
    boolean again = true;
    if (!(certificate.argument() instanceof Certificate.Intervals
        || certificate.argument() instanceof Certificate.Invariant)) {
      // Its attempts have parts of that time; if all took less than any had, more is no help.
      Budget leastShare = budget.slice(millis / SHORT / 16);
      check.by(certificate.argument(), millis / SHORT);
      again = leastShare.exhausted();
      if (!check.open().isEmpty()) {
        engine
            .invariant(certificate.function(), basis, check.open(), budget.slice(millis / SHORT))
            .ifPresent(invariant -> check.by(invariant, millis / SHORT));
      }
    }
    if (again && !check.open().isEmpty()) {
      check.by(certificate.argument(), millis);
    }
    return check.outcome;
  }

  private Unit withNamedRanges() {
    boolean named =
        certificate.assumptions().stream()
            .anyMatch(each -> each.subject().equals(MathRanges.SUBJECT));
    return named
        ? new Unit(
            MathRanges.applied(unit.module()),
            unit.source(),
            unit.function(),
            unit.variables(),
            unit.shapes(),
            unit.precondition())
        : unit;
  }

  private List<Target> open() {
    return outcome.open(claimed);
  }

  private void by(Certificate.Argument argument, long millis) {
    outcome =
        outcome.then(
            new ProofCheck(
                    argument == certificate.argument() ? withNamedRanges() : unit, solver, millis)
                .check(open(), argument, certificate.assumptions()),
            ++tries == 1 ? "" : "try-%d-".formatted(tries),
            argument == certificate.argument());
  }
}
