package org.farkas.app.certify;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.solve.TextSolver.Answer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultSolversTest {
  @ParameterizedTest
  @CsvSource({
    "false, UNSAT, UNKNOWN, UNSAT, z3",
    "false, SAT, UNSAT, SAT, z3",
    "false, UNKNOWN, UNSAT, UNSAT, z3 or bitwuzla",
    "false, UNKNOWN, SAT, SAT, z3",
    "false, UNKNOWN, UNKNOWN, UNKNOWN, z3",
    "true, UNSAT, UNSAT, UNSAT, z3 and bitwuzla",
    "true, UNSAT, UNKNOWN, UNKNOWN, z3 and bitwuzla",
    "true, UNSAT, SAT, SAT, z3 and bitwuzla",
    "true, UNKNOWN, UNSAT, UNSAT, bitwuzla"
  })
  void theNameSaysWhoRefutedTheQueries(
      boolean foundWithZ3, Answer z3, Answer bitwuzla, Answer expected, String name) {
    DefaultSolvers solvers =
        new DefaultSolvers((_, _) -> z3, (_, _) -> bitwuzla, foundWithZ3, false);

    assertThat(solvers.check("(check-sat)", 1_000)).isEqualTo(expected);
    assertThat(solvers.name()).isEqualTo(name);
  }
}
