package org.farkas.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.solve.Answer;
import org.farkas.solve.TextSolver;

/**
 * Runs every query of the certificate checker to an answer. The checker has no counted work. It
 * limits its queries in real time and skips the step whose query times out, so load would decide
 * which steps a test reaches.
 */
public record CompleteSolver(TextSolver solver) implements TextSolver {
  @Override
  public Answer check(String smtLib, long timeoutMillis) {
    Answer answer = solver.check(smtLib, CountedWork.HANG_GUARD_MILLIS);
    assertThat(answer).as("the solver's answer").isNotEqualTo(Answer.UNKNOWN);
    return answer;
  }
}
