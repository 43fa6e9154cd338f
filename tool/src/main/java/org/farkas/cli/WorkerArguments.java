package org.farkas.cli;

import java.util.Optional;
import org.farkas.base.DiagnosticException;
import picocli.CommandLine.Option;

/** How much is done at the same time. */
final class WorkerArguments {
  private static final int MOST = 256;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "The number of functions or classes to process in parallel (default: 1; all processors in"
              + " project runs).")
  int jobs = 1;

  @Option(
      names = "--workers",
      paramLabel = "N",
      description =
          "The number of parallel searches per function (default: 2 if each job has two processors,"
              + " otherwise 1).")
  Optional<Integer> given = Optional.empty();

  /** How many searches of a function work at the same time. */
  int workers(boolean deterministic) {
    return given.orElse(
        !deterministic && Runtime.getRuntime().availableProcessors() >= 2 * jobs ? 2 : 1);
  }

  /** Says so if they can't be followed. */
  void check(boolean deterministic) {
    if (jobs < 1 || jobs > MOST) {
      throw DiagnosticException.user("bad-option", "--jobs must be between 1 and " + MOST, "");
    }
    int workers = workers(deterministic);
    if (workers < 1 || workers > MOST) {
      throw DiagnosticException.user("bad-option", "--workers must be between 1 and " + MOST, "");
    }
    if (workers > 1 && deterministic) {
      throw DiagnosticException.user(
          "bad-option",
          "--deterministic needs a single worker",
          "remove --workers or --deterministic");
    }
  }
}
