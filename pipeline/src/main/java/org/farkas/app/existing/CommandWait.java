package org.farkas.app.existing;

import java.io.IOException;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.farkas.base.Budget;
import org.farkas.base.ChildProcess;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** Waits for a command of the project's build, and ends what it leaves running. */
@NullMarked
public final class CommandWait {
  private static final long POLL_MILLIS = 100;

  private CommandWait() {}

  /**
   * Returns the exit code; nothing at the time limit.
   *
   * @param what names the command in a message
   * @throws DiagnosticException after an interrupt
   */
  public static OptionalInt exitCode(Process process, long timeoutMillis, Budget whole, String what)
      throws IOException {
    long startNanos = System.nanoTime();
    try {
      while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        if (whole.cancelled()) {
          throw interrupted(what);
        }
        if ((System.nanoTime() - startNanos) / 1_000_000 > timeoutMillis) {
          return OptionalInt.empty();
        }
      }
      return OptionalInt.of(process.exitValue());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw interrupted(what);
    } finally {
      ChildProcess.killGroup(process);
    }
  }

  private static DiagnosticException interrupted(String what) {
    return DiagnosticException.resources("interrupted", "interrupted while " + what + " ran", "");
  }
}
