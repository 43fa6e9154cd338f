package org.farkas.app.delivery;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.request.EmittedFile;
import org.farkas.replay.trial.TrialFailure;
import org.jspecify.annotations.NullMarked;

/** The result of writing and trying a suite. */
@NullMarked
public sealed interface Attempt {
  /** These files can be delivered; there are none if the suite has lost all its tests. */
  record Passed(List<EmittedFile> files) implements Attempt {}

  /**
   * The suite cannot be written, or it does not build or pass.
   *
   * @param culprits the {@link org.farkas.emit.request.SuiteParts parts} that are known to be at
   *     fault, each with its reason
   * @param problem what the user is told if no test can be saved
   */
  record Failed(String reason, Map<String, String> culprits, DiagnosticException problem)
      implements Attempt {}

  /** A compiler accepts the source, but not the file that Farkas wrote for it. */
  static Failed refused(EmittedFile file, TrialFailure failure) {
    String note = " (a fault of Farkas, not of the source)";
    return failed(
        file,
        failure,
        note,
        DiagnosticException.internal(
            "emitted-file-refused",
            "the generated file %s was not written: %s%s"
                .formatted(file.name(), failure.reason(), note)));
  }

  /**
   * A failure with the parts that the compiler's messages lie in.
   *
   * @param note follows each reason
   */
  static Failed failed(
      EmittedFile file, TrialFailure failure, String note, DiagnosticException problem) {
    Map<String, String> culprits = new HashMap<>();
    file.partsAt(failure.lines()).forEach((part, reason) -> culprits.put(part, reason + note));
    return new Failed(failure.reason() + note, culprits, problem);
  }

  /** Why a test is left out if writing it ends in an exception. */
  static String unwritable(RuntimeException failure) {
    DebugLog.failure("a test cannot be written", failure);
    return failure instanceof DiagnosticException known
        ? known.diagnostic().message()
        : "Farkas failed to write it (a fault of Farkas, not of the source): " + failure;
  }
}
