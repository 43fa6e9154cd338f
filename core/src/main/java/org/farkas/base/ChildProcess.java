package org.farkas.base;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Starts all child processes, and writes them to the {@link DebugLog}. */
@NullMarked
public final class ChildProcess {
  private ChildProcess() {}

  /**
   * A builder for a command without input, in its {@linkplain OwnSession own session}.
   *
   * @throws IOException if the program is missing
   */
  public static ProcessBuilder builder(List<String> command) throws IOException {
    return new ProcessBuilder(OwnSession.of(command)).redirectInput(new File("/dev/null"));
  }

  /**
   * Runs a process and waits for it. At the timeout, or if this thread is interrupted, the process
   * is killed with its descendants.
   *
   * @return the process, which has ended; empty after a timeout
   * @throws Deadline.Passed if the budget of the calling work ends first
   */
  public static Optional<Process> run(ProcessBuilder builder, long timeoutMillis)
      throws IOException, InterruptedException {
    Deadline.check();
    long millis = Math.min(timeoutMillis, Deadline.remainingMillis());
    long startNanos = System.nanoTime();
    Process process = started(builder, commandLine(builder));
    try {
      if (process.waitFor(millis, TimeUnit.MILLISECONDS)) {
        logEnd(process, startNanos);
        return Optional.of(process);
      }
    } catch (InterruptedException e) {
      kill(process, "an interrupt");
      throw e;
    }
    kill(process, millis + " ms");
    process.waitFor(); // it must not write to files that the caller uses again
    if (millis < timeoutMillis) {
      throw new Deadline.Passed();
    }
    return Optional.empty();
  }

  /** Starts a process that the caller talks to, and must end. */
  public static Process start(ProcessBuilder builder) throws IOException {
    return start(builder, commandLine(builder));
  }

  /** The same for a command that must not be logged; the log gets the description. */
  public static Process start(ProcessBuilder builder, String description) throws IOException {
    long startNanos = System.nanoTime();
    Process process = started(builder, description);
    if (DebugLog.isOn()) {
      var _ = process.onExit().thenRun(() -> logEnd(process, startNanos));
    }
    return process;
  }

  /** Kills a process that has its own session, and all that it has left running there. */
  public static void killGroup(Process process) throws IOException {
    if (process.isAlive()) {
      kill(process, "the end of its time");
    }
    List<String> command = List.of("/bin/sh", "-c", "kill -s KILL -- -" + process.pid());
    start(builder(command).redirectError(ProcessBuilder.Redirect.DISCARD)).onExit().join();
  }

  private static String commandLine(ProcessBuilder builder) {
    return String.join(" ", builder.command())
        + (builder.directory() == null ? "" : " (in " + builder.directory() + ")");
  }

  private static Process started(ProcessBuilder builder, String description) throws IOException {
    try {
      Process process = builder.start();
      DebugLog.log("process %d starts: %s", process.pid(), description);
      return process;
    } catch (IOException e) {
      DebugLog.failure("cannot start " + description, e);
      throw e;
    }
  }

  private static void logEnd(Process process, long startNanos) {
    DebugLog.log(
        "process %d exits with %d after %d ms",
        process.pid(), process.exitValue(), (System.nanoTime() - startNanos) / 1_000_000);
  }

  private static void kill(Process process, String after) {
    DebugLog.log("process %d is killed after %s", process.pid(), after);
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }
}
