package org.farkas.app.certify;

import java.util.List;
import java.util.Optional;
import org.farkas.app.CheckedProgram;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Target;
import org.farkas.exec.library.MathRanges;
import org.farkas.exec.library.Surroundings;
import org.farkas.model.NamedAssumption;
import org.farkas.proof.ProofCheck;
import org.farkas.proof.SurroundingsCheck;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.RememberedAnswers;
import org.farkas.proof.query.Unit;
import org.farkas.solve.TextSolver;
import org.farkas.testcase.ShapeOptions;

/**
 * Has one certificate's claims checked: by its own argument for a short time; then by an invariant
 * that is searched for now, which is often far easier to check than an unrolling; then by its own
 * argument with all the time.
 */
final class ClaimsCheck {
  /** By what the time is divided for each of the first tries. */
  private static final int SHORT = 6;

  private final CheckedProgram engine;
  private final Certificate certificate;
  private final ShapeOptions shapes;
  private final Optional<String> precondition;
  private final TextSolver solver;
  private final Budget budget;
  private final Unit unit;

  /**
   * @param budget tells whether the user has interrupted
   */
  ClaimsCheck(
      CheckedProgram engine,
      Certificate certificate,
      ShapeOptions shapes,
      Optional<String> precondition,
      TextSolver solver,
      Budget budget) {
    this.engine = engine;
    this.certificate = certificate;
    this.shapes = shapes;
    this.precondition = precondition;
    this.solver = new RememberedAnswers(solver);
    this.budget = budget;
    this.unit = engine.checkable(certificate.function(), shapes, precondition);
  }

  Unit unit() {
    return unit;
  }

  /** Checks with all tries. */
  Outcome of(List<Target> claimed, Surroundings surroundings, long millis) {
    Tries tries = new Tries(unit.in(surroundings), claimed);
    boolean again = true;
    if (!(certificate.argument() instanceof Certificate.Intervals
        || certificate.argument() instanceof Certificate.Invariant)) {
      long start = solver.nanoTime();
      tries.by(certificate.argument(), millis / SHORT);
      // Its attempts have parts of that time; if all took less than any had, more is no help.
      again = (solver.nanoTime() - start) / 1_000_000 >= millis / SHORT / 16;
      tries.byNewInvariant(millis / SHORT);
    }
    if (again && !tries.open().isEmpty()) {
      tries.by(certificate.argument(), millis);
    }
    if (certificate.argument() instanceof Certificate.Invariant
        && surroundings.general().isEmpty()
        && !new SurroundingsCheck(unit).candidates().isEmpty()) {
      tries.byNewInvariant(millis / SHORT); // some of its facts may not hold in these surroundings
    }
    return tries.outcome;
  }

  /** Checks by the certificate's own argument alone. */
  Outcome quickly(List<Target> claimed, Surroundings surroundings, long millis) {
    Tries tries = new Tries(unit.in(surroundings), claimed);
    tries.by(certificate.argument(), millis);
    return tries.outcome;
  }

  private final class Tries {
    private final Unit checked;
    private final List<Target> claimed;
    private Outcome outcome;
    private int count;

    Tries(Unit checked, List<Target> claimed) {
      this.checked = checked;
      this.claimed = claimed;
      this.outcome = Outcome.untried(claimed);
    }

    List<Target> open() {
      return outcome.open(claimed);
    }

    void byNewInvariant(long millis) {
      if (!open().isEmpty()) {
        engine
            .invariant(checked, shapes, precondition, open(), budget.ofWork(millis))
            .ifPresent(invariant -> by(invariant, millis));
      }
    }

    void by(Certificate.Argument argument, long millis) {
      boolean own = argument == certificate.argument();
      boolean ranges =
          certificate.assumptions().stream()
              .anyMatch(each -> each.subject().equals(MathRanges.SUBJECT));
      Unit code = own && ranges ? checked.with(MathRanges.applied(checked.module())) : checked;
      long start = solver.nanoTime();
      int asked = open().size();
      outcome =
          outcome.then(
              new ProofCheck(code, solver, millis)
                  .check(open(), argument, certificate.assumptions()),
              ++count == 1 ? "" : "try-%d-".formatted(count),
              own);
      DebugLog.log(
          "check of %s, assuming %s: %d of %d claims left after %d of %d ms %s",
          certificate.id(),
          checked.surroundings().accepted().stream().map(NamedAssumption::key).sorted().toList(),
          open().size(),
          asked,
          (solver.nanoTime() - start) / 1_000_000,
          millis,
          outcome.whyNot().values().stream().distinct().limit(2).toList());
    }
  }
}
