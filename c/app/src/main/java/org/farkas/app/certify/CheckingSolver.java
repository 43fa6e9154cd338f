package org.farkas.app.certify;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.farkas.solve.TextSolver;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.farkas.solve.smt.Z3TextSolver;

/**
 * Who answers the checker's questions.
 *
 * @param naming gives the name that the user is told
 * @param budget once it is cancelled, every answer is unknown
 */
public record CheckingSolver(Supplier<String> naming, TextSolver solver, Budget budget)
    implements TextSolver {
  static final String DEFAULT = "z3";

  /**
   * The one that the user names, or else the default.
   *
   * @param scratch for the scripts that a program is given
   */
  public static CheckingSolver of(
      Optional<String> named, boolean foundWithZ3, Path scratch, Budget budget) {
    if (named.isEmpty()) {
      return byDefault(foundWithZ3, false, budget);
    }
    TextSolver solver =
        switch (named.get()) {
          case "z3" -> new Z3TextSolver();
          case "bitwuzla" -> new BitwuzlaTextSolver();
          default -> new ProgramSolver(named.get(), scratch);
        };
    return new CheckingSolver(named::get, solver, budget);
  }

  /** See {@link DefaultSolvers}. */
  static CheckingSolver byDefault(boolean foundWithZ3, boolean counts, Budget budget) {
    DefaultSolvers solvers = new DefaultSolvers(foundWithZ3, counts);
    return new CheckingSolver(solvers::name, solvers, budget);
  }

  public String name() {
    return naming.get();
  }

  @Override
  public Answer check(String smtLib, long timeoutMillis) {
    return budget.cancelled() ? Answer.UNKNOWN : solver.check(smtLib, timeoutMillis);
  }

  @Override
  public long nanoTime() {
    return solver.nanoTime();
  }
}
