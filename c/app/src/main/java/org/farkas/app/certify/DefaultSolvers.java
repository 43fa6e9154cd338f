package org.farkas.app.certify;

import org.farkas.solve.TextSolver;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.farkas.solve.smt.Z3TextSolver;
import org.jspecify.annotations.NullMarked;

/**
 * Answers the queries of one certificate. Z3 comes first, because the searches mainly use other
 * solvers. Bitwuzla decides what Z3 cannot, above all floating point and division.
 */
@NullMarked
final class DefaultSolvers implements TextSolver {
  private final TextSolver z3;
  private final TextSolver bitwuzla;
  private final boolean foundWithZ3;
  private final boolean counts;

  /** Whether Bitwuzla has refuted a query that Z3 has not. From then on it is asked first. */
  private boolean fellBack;

  /**
   * Takes the real solvers.
   *
   * @param foundWithZ3 whether Z3 had a part in the search; then Bitwuzla must agree with it
   * @param counts whether limits and clock count work instead of time
   */
  DefaultSolvers(boolean foundWithZ3, boolean counts) {
    this(new Z3TextSolver(counts), new BitwuzlaTextSolver(counts), foundWithZ3, counts);
  }

  DefaultSolvers(TextSolver z3, TextSolver bitwuzla, boolean foundWithZ3, boolean counts) {
    this.z3 = z3;
    this.bitwuzla = bitwuzla;
    this.foundWithZ3 = foundWithZ3;
    this.counts = counts;
  }

  /** Says who has refuted each query so far. */
  String name() {
    if (foundWithZ3) {
      return fellBack ? "bitwuzla" : "z3 and bitwuzla";
    }
    return fellBack ? "z3 or bitwuzla" : CheckingSolver.DEFAULT;
  }

  @Override
  public Answer check(String smtLib, long timeoutMillis) {
    if (fellBack) {
      Answer answer = bitwuzla.check(smtLib, timeoutMillis);
      return answer != Answer.UNKNOWN || foundWithZ3 ? answer : z3.check(smtLib, timeoutMillis / 2);
    }
    Answer answer = z3.check(smtLib, timeoutMillis / 2);
    if (answer == Answer.UNKNOWN) {
      answer = bitwuzla.check(smtLib, timeoutMillis / 2);
      fellBack = answer == Answer.UNSAT;
    } else if (answer == Answer.UNSAT && foundWithZ3) {
      answer = bitwuzla.check(smtLib, timeoutMillis);
    }
    return answer;
  }

  @Override
  public long nanoTime() {
    return counts ? z3.nanoTime() + bitwuzla.nanoTime() : System.nanoTime();
  }
}
