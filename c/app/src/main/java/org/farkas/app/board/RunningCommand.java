package org.farkas.app.board;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.ChildProcess;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** A command whose lines are read as they arrive. It need not end by itself. */
@NullMarked
public final class RunningCommand implements AutoCloseable {
  private static final int MAX_LINE_BYTES = 1 << 16;
  private static final int QUEUED_LINES = 256;
  private static final long POLL_MILLIS = 50;

  /** The time that a debugger gets to release its probe. */
  private static final long GRACE_MILLIS = 2_000;

  private final Process process;
  private final Budget budget;
  private final BlockingQueue<Event> events = new ArrayBlockingQueue<>(QUEUED_LINES);
  private final List<Thread> readers;
  private int openStreams = 2;

  /** What happens next. */
  public sealed interface Event {}

  /**
   * A line of output, without its end.
   *
   * @param bytes one character for each byte
   * @param error whether it is from standard error
   */
  public record Line(String bytes, boolean error) implements Event {
    public String text() {
      return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
  }

  /** Why there is no line. */
  public enum Stop implements Event {
    ENDED,
    TIMEOUT,
    CANCELLED
  }

  /** Starts a command with additions to the environment. */
  public RunningCommand(
      List<String> command, Path folder, Map<String, String> variables, Budget budget) {
    this.budget = budget;
    try {
      ProcessBuilder builder = ChildProcess.builder(command);
      builder.directory(folder.toAbsolutePath().toFile()).environment().putAll(variables);
      this.process = ChildProcess.start(builder);
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "tool-not-started",
          "can't start %s: %s".formatted(command.getFirst(), e.getMessage()),
          "run 'farkas doctor'");
    }
    this.readers =
        List.of(
            Thread.ofPlatform().daemon().start(() -> read(process.getInputStream(), false)),
            Thread.ofPlatform().daemon().start(() -> read(process.getErrorStream(), true)));
  }

  private void read(InputStream stream, boolean error) {
    try {
      StringBuilder line = new StringBuilder();
      for (int c = nextByte(stream); c >= 0 || !line.isEmpty(); c = nextByte(stream)) {
        if (c == '\n' || c < 0) {
          events.put(new Line(line.toString(), error));
          line.setLength(0);
        } else if (c != '\r' && line.length() < MAX_LINE_BYTES) {
          line.append((char) c);
        }
      }
      events.put(Stop.ENDED);
    } catch (InterruptedException _) {
      // The command was closed.
    }
  }

  private static int nextByte(InputStream stream) {
    try {
      return stream.read();
    } catch (IOException _) {
      return -1;
    }
  }

  /** The {@link System#nanoTime} after a duration from now. */
  public static long deadline(long millis) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.min(millis, Integer.MAX_VALUE));
  }

  /** Waits for the next line until a {@link #deadline}. */
  public Event next(long deadlineNanos) {
    try {
      while (!budget.cancelled()) {
        if (System.nanoTime() - deadlineNanos > 0) {
          return Stop.TIMEOUT;
        }
        if (openStreams == 0) {
          if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            return Stop.ENDED;
          }
          continue;
        }
        Event event = events.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (event instanceof Line) {
          return event;
        }
        openStreams -= event == null ? 0 : 1;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return Stop.CANCELLED;
  }

  /** Known after {@link Stop#ENDED}. */
  public int exitCode() {
    return process.exitValue();
  }

  /** Ends the command and everything that it has started. */
  @Override
  public void close() {
    try {
      List<ProcessHandle> all =
          Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
      all.forEach(ProcessHandle::destroy);
      long deadline = deadline(GRACE_MILLIS);
      // The pipes close when the last process has ended.
      while (openStreams > 0 && System.nanoTime() - deadline < 0) {
        openStreams -= events.poll(POLL_MILLIS, TimeUnit.MILLISECONDS) == Stop.ENDED ? 1 : 0;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    try {
      ChildProcess.killGroup(process);
    } catch (IOException e) {
      DebugLog.failure("ending a command", e);
    }
    readers.forEach(Thread::interrupt);
  }
}
