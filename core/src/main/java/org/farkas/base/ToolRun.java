package org.farkas.base;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * A finished {@link ChildProcess}, such as a compiler, whose failures to run are diagnostics.
 *
 * @param exitCode 128 + n if signal n killed it
 * @param output standard output and error together, or standard output alone
 */
@NullMarked
public record ToolRun(int exitCode, String output) {
  private static final int SIGNAL_BASE = 128;

  /** SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE and SIGSEGV: a program causes these itself. */
  private static final Set<Integer> CRASHES = Set.of(4, 5, 6, 7, 8, 11);

  public boolean succeeded() {
    return exitCode == 0;
  }

  /**
   * Runs a command in the current folder and waits for it.
   *
   * @param log a file for its output
   * @throws DiagnosticException category RESOURCES if it cannot be started, is killed, takes too
   *     long or finds no room on the disk
   */
  public static ToolRun run(List<String> command, Path log, long timeoutMillis) {
    return run(command, Path.of(""), Path.of("/dev/null"), log, timeoutMillis);
  }

  /** The same in another folder, with a file as the standard input. */
  public static ToolRun run(
      List<String> command, Path folder, Path input, Path log, long timeoutMillis) {
    UnaryOperator<ProcessBuilder> streams =
        builder -> builder.redirectErrorStream(true).redirectInput(input.toFile());
    return run(command, folder, streams, log, timeoutMillis, Set.of());
  }

  /** Runs a program and discards its standard error. A crash is a result, not an exception. */
  public static ToolRun runQuietly(Path program, Path folder, Path log, long timeoutMillis) {
    UnaryOperator<ProcessBuilder> streams = builder -> builder.redirectError(Redirect.DISCARD);
    return run(List.of(program.toString()), folder, streams, log, timeoutMillis, CRASHES);
  }

  /** The same with its standard error in its output. */
  public static ToolRun runToEnd(Path program, Path folder, Path log, long timeoutMillis) {
    UnaryOperator<ProcessBuilder> streams =
        builder -> builder.redirectErrorStream(true).redirectInput(Path.of("/dev/null").toFile());
    return run(List.of(program.toString()), folder, streams, log, timeoutMillis, CRASHES);
  }

  private static ToolRun run(
      List<String> command,
      Path folder,
      UnaryOperator<ProcessBuilder> streams,
      Path log,
      long timeoutMillis,
      Set<Integer> ownSignals) {
    int exitCode;
    try {
      ProcessBuilder builder = streams.apply(ChildProcess.builder(command));
      builder.directory(folder.toAbsolutePath().toFile()).redirectOutput(log.toFile());
      builder.environment().put("LC_ALL", "C"); // Farkas reads the messages
      exitCode =
          ChildProcess.run(builder, timeoutMillis)
              .orElseThrow(() -> gone(command, "took more than " + timeoutMillis / 1000 + " s"))
              .exitValue();
    } catch (IOException e) {
      throw notStarted(command, log, e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw gone(command, "was interrupted");
    }
    if (exitCode > SIGNAL_BASE && !ownSignals.contains(exitCode - SIGNAL_BASE)) {
      throw gone(command, "was killed by signal " + (exitCode - SIGNAL_BASE));
    }
    String output = read(command, log);
    if (exitCode != 0) {
      DebugLog.log("its output: %.2000s", output);
      // Its message about a full disk may not have found room either.
      if (FullDisk.isNamedIn(output) || FullDisk.isFull(log)) {
        throw FullDisk.failure(log.toAbsolutePath().resolveSibling(""), FullDisk.SCRATCH_ADVICE);
      }
    }
    return new ToolRun(exitCode, output);
  }

  private static String read(List<String> command, Path log) {
    try {
      return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw gone(command, "left an output that can't be read: " + e.getMessage());
    }
  }

  private static DiagnosticException notStarted(List<String> command, Path log, IOException cause) {
    if (FullDisk.isFull(log)) {
      return FullDisk.failure(log, FullDisk.SCRATCH_ADVICE, cause);
    }
    String message = "can't start " + command.getFirst() + ": " + cause.getMessage();
    return new DiagnosticException(
        Diagnostic.of(Category.RESOURCES, "tool-not-started", message, "run 'farkas doctor'"),
        cause);
  }

  private static DiagnosticException gone(List<String> command, String what) {
    return DiagnosticException.resources(
        "tool-killed",
        Path.of(command.getFirst()).getFileName() + " " + what,
        "free some memory or disk space and run again");
  }
}
