package org.farkas.app.delivery;

import java.util.Optional;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.replay.trial.TrialSource;

/** Writes suites whose tests pass as plain programs in another form. */
public sealed interface SuiteOutput permits FrameworkSuite, TestCompSuite {
  /** What is to be known before a run. */
  Optional<String> remark();

  /**
   * The files of the tests, tried as far as that is possible here. The program that shows findings
   * is not among them.
   *
   * @throws org.farkas.base.DiagnosticException if the form can hold none of the tests
   */
  Attempt of(EmissionRequest request, TrialSource source);
}
