package org.farkas.app.existing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.app.ScratchFolder;
import org.farkas.base.Budget;
import org.farkas.base.ChildProcess;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Shell;
import org.farkas.base.SourceSpan;
import org.farkas.job.UserInterface;
import org.farkas.job.project.ProjectOptions;
import org.farkas.report.console.Style;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** A copy of the project in a scratch folder, in which the user's commands run uncontained. */
@NullMarked
public final class TestWorkspace implements AutoCloseable {
  /** The output of all commands, from the output folder. */
  public static final String LOG = "existing/tests.log";

  private static final int NOT_EXECUTABLE = 126;
  private static final int NOT_FOUND = 127;

  private final ScratchFolder scratch;
  private final Path copy;
  private final Path log;
  private final long timeoutMillis;
  private final UserInterface user;
  private final Budget whole;
  private final long startNanos = System.nanoTime();

  TestWorkspace(Path root, ProjectOptions project, UserInterface user, Budget whole) {
    this.log = project.out().resolve(LOG);
    this.timeoutMillis = project.existing().orElseThrow().timeoutMillis();
    this.user = user;
    this.whole = whole;
    this.scratch = ScratchFolder.create();
    // Some builds depend on the name of their folder.
    this.copy = scratch().resolve("tree").resolve(String.valueOf(root.getFileName()));
    try {
      user.status("", "copying " + root);
      TreeCopy.copy(root, copy, Set.of(ProjectFiles.real(project.out()), scratch()));
    } catch (RuntimeException e) {
      scratch.close();
      throw e;
    }
  }

  /** The root of the copy, without links. */
  public Path copy() {
    return copy;
  }

  /** A folder for other files, outside the copy. */
  public Path scratch() {
    return ProjectFiles.real(scratch.path());
  }

  /**
   * Runs a command with the shell at the root of the copy, and returns its exit code.
   *
   * @param environment is added to the user's
   * @throws DiagnosticException at the time limit, after an interrupt, or if the disk is full
   */
  public int run(String command, Map<String, String> environment) {
    user.status("", "running " + Printable.line(command));
    log("$ " + command);
    long start = System.nanoTime();
    try {
      ProcessBuilder builder =
          ChildProcess.builder(List.of("/bin/sh", "-c", command))
              .directory(copy.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
      builder.environment().putAll(environment);
      builder.environment().put("PWD", copy.toString());
      int exitCode = await(ChildProcess.start(builder), command);
      log("[exit code %d after %d ms]".formatted(exitCode, millisSince(start)));
      if (exitCode != 0 && FullDisk.isFull(copy)) {
        throw FullDisk.failure(scratch(), FullDisk.SCRATCH_ADVICE);
      }
      return exitCode;
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "tool-not-started", "can't start /bin/sh: " + e.getMessage(), "run 'farkas doctor'");
    }
  }

  /** Runs a command that must succeed before any test can run. */
  public void build(String command, Map<String, String> environment) {
    int exitCode = run(command, environment);
    if (exitCode != 0) {
      throw failure(command, exitCode);
    }
  }

  /**
   * The error for a command that has ended without running a test.
   *
   * @param example a whole command for the project's build system
   */
  public DiagnosticException noResults(String command, int exitCode, String example) {
    return exitCode != 0
        ? failure(command, exitCode)
        : error(
            "no-existing-tests",
            "'%s' ran no tests".formatted(Printable.line(command)),
            "give a command that configures, builds and runs the tests; it starts at the root of a"
                + " copy of the project. Add what switches your tests on to: --run "
                + Shell.word(example));
  }

  private DiagnosticException failure(String command, int exitCode) {
    String shown = Printable.line(command);
    return exitCode == NOT_FOUND || exitCode == NOT_EXECUTABLE
        ? error(
            "test-command-missing",
            "'%s' needs a program that is missing or cannot be run".formatted(shown),
            "install it, or give another command with --run")
        : error(
            "test-command-failed",
            "'%s' failed with exit code %d, and no test has a result".formatted(shown, exitCode),
            "check that it works in a fresh copy of the project, or give another with --run");
  }

  /** An error whose message names the log. */
  public DiagnosticException error(String code, String message, String advice) {
    return DiagnosticException.user(code, message + "; its output is in " + log, advice);
  }

  /** Warns of a place in the copy, by its path in the project. */
  public void warn(SourceSpan where, String message) {
    user.note(
        "%s:%d: warning: %s"
            .formatted(where.file().replace(copy + "/", ""), where.line(), message));
  }

  /** Adds a line to the log. */
  public void log(String line) {
    try {
      Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      DebugLog.failure("cannot write " + log, e);
    }
  }

  private int await(Process process, String command) throws IOException {
    return CommandWait.exitCode(
            process, timeoutMillis - millisSince(startNanos), whole, "the tests")
        .orElseThrow(
            () ->
                DiagnosticException.resources(
                    "test-command-timeout",
                    "'%s' did not end within %s; its output is in %s"
                        .formatted(Printable.line(command), Style.duration(timeoutMillis), log),
                    "allow more time with --run-timeout"));
  }

  private static long millisSince(long nanos) {
    return (System.nanoTime() - nanos) / 1_000_000;
  }

  @Override
  public void close() {
    scratch.close();
  }
}
