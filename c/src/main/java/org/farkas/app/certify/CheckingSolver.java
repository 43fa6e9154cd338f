package org.farkas.app.certify;

import java.nio.file.Path;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.solve.TextSolver;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.farkas.solve.smt.Z3TextSolver;

/**
 * Who answers the checker's questions.
 *
 * @param name as the user is told
 * @param second has to agree with each refutation of the first
 * @param budget once it is cancelled, every answer is unknown
 * @param counts whether the first counts work instead of time
 */
record CheckingSolver(
    String name, TextSolver first, Optional<TextSolver> second, Budget budget, boolean counts)
    implements TextSolver {
  static final String DEFAULT = "z3";

  /**
   * The one that the user names, or else the default.
   *
   * @param scratch for the scripts that a program is given
   */
  static CheckingSolver of(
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
    return new CheckingSolver(named.get(), solver, Optional.empty(), budget, false);
  }

  /** One that did not find the proof: Z3, and Bitwuzla too where Z3 had a part in the search. */
  static CheckingSolver byDefault(boolean foundWithZ3, boolean counts, Budget budget) {
    return new CheckingSolver(
        foundWithZ3 ? "z3 and bitwuzla" : DEFAULT,
        new Z3TextSolver(counts),
        foundWithZ3 ? Optional.of(new BitwuzlaTextSolver()) : Optional.empty(),
        budget,
        counts);
  }

  @Override
  public Answer check(String smtLib, long timeoutMillis) {
    Answer answer = budget.cancelled() ? Answer.UNKNOWN : first.check(smtLib, timeoutMillis);
    return answer == Answer.UNSAT && second.isPresent()
        ? second.get().check(smtLib, counts ? Z3TextSolver.PATIENCE * timeoutMillis : timeoutMillis)
        : answer;
  }

  @Override
  public long nanoTime() {
    return first.nanoTime();
  }
}
