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
 */
record CheckingSolver(String name, TextSolver solver) {
  static final String DEFAULT = "z3";

  /**
   * The one that the user names. Else one that did not find the proof: Z3, and where that had a
   * part in the search, Bitwuzla has to agree with each refutation.
   *
   * @param scratch for the scripts that a program is given
   */
  static CheckingSolver of(Optional<String> named, boolean foundWithZ3, Path scratch) {
    if (named.isEmpty() && foundWithZ3) {
      return new CheckingSolver(
          "z3 and bitwuzla", both(new Z3TextSolver(), new BitwuzlaTextSolver()));
    }
    String name = named.orElse(DEFAULT);
    return new CheckingSolver(
        name,
        switch (name) {
          case "z3" -> new Z3TextSolver();
          case "bitwuzla" -> new BitwuzlaTextSolver();
          default -> new ProgramSolver(name, scratch);
        });
  }

  private static TextSolver both(TextSolver first, TextSolver second) {
    return (text, millis) -> {
      TextSolver.Answer answer = first.check(text, millis);
      return answer == TextSolver.Answer.UNSAT ? second.check(text, millis) : answer;
    };
  }

  /** The solver, which knows nothing once a budget is cancelled. */
  TextSolver under(Budget budget) {
    return (text, millis) ->
        budget.cancelled() ? TextSolver.Answer.UNKNOWN : solver.check(text, millis);
  }
}
