package org.farkas.app.campaign;

import java.util.List;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * What a task's child process answers.
 *
 * @param result as JSON; empty if the module failed, and then the last problem says why
 * @param millis the time that the task took
 */
@NullMarked
record TaskOutcome(List<String> notes, List<Problem> problems, String result, long millis) {
  /**
   * An error on the executor.
   *
   * @param stack for the report of a bug
   */
  record Problem(String unit, Diagnostic diagnostic, String stack) {
    DiagnosticException asException() {
      return new DiagnosticException(
          diagnostic, new IllegalStateException("on the executor: " + stack));
    }
  }
}
