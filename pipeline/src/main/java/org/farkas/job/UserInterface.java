package org.farkas.job;

import java.nio.file.Path;
import java.util.List;
import org.farkas.base.Budget;
import org.farkas.base.Diagnostic;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;

/** What jobs tell the user. Safe for several threads. */
public interface UserInterface {
  /** What a unit's search reports to. */
  Progress progress(String unit, Budget budget);

  /** Something that takes a moment, such as {@code reading pump.c}. */
  void status(String unit, String text);

  /** Takes the status of a unit or module off the display. */
  default void finished(String unit) {}

  /**
   * A unit is done.
   *
   * @param written the files that matter to the user
   */
  void unitDone(Report report, List<Path> written);

  /**
   * A unit failed.
   *
   * @return what that means for the command
   */
  ExitStatus failed(String unit, Throwable failure);

  /** An optional step of a unit has failed because of a bug; the unit goes on without it. */
  default void stepFailed(String unit, String step, Throwable failure) {
    Diagnostic warning = CrashReport.ofStep(step, failure, List.of());
    note("%s: %s [%s]; %s".formatted(unit, warning.message(), warning.code(), warning.advice()));
  }

  /** The progress of a unit, with its failed steps reported here. */
  default Progress warningOfFailures(String unit, Progress progress) {
    return progress.withFailuresTo((step, failure) -> stepFailed(unit, step, failure));
  }

  /** Something to know that stops nothing. */
  void note(String text);

  /** Says why a run is {@link ExitStatus#OPEN}. It is shown if the command ends that way. */
  default void exitCause(String text) {}

  /** The command has written everything, including its reports. */
  default void ended(ExitStatus status) {}
}
