package org.farkas.app.board;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.app.board.BoardDriver.TestRun;
import org.farkas.base.DebugLog;
import org.farkas.job.board.Board;
import org.farkas.replay.trial.TapVerdict;
import org.farkas.report.TestOutcome.Status;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One run of a board's run command. It ends after the last test, a fault or a hang, or when a test
 * needs a fresh start that the board does not make by itself.
 */
@NullMarked
final class Boot {
  /** The least time for loading an image, however short the limit of a test is. */
  private static final long START_MILLIS = 10_000;

  /** A board that restarts by itself does so within this time. */
  private static final long RESTART_MILLIS = 1_000;

  private static final int SHOWN_LINES = 3;
  private static final long MAX_RECORD_BYTES = 64 << 20;
  private static final Pattern PLAN = Pattern.compile("1\\.\\.\\d+");
  private static final Pattern START = Pattern.compile("# test (\\d{1,5})");
  private static final Pattern RESTART = Pattern.compile("# restart (\\d{1,5})");

  /** The records of the suite's run-time; others are from code that was added to it. */
  private static final Pattern MESSAGE = Pattern.compile("# ((?!trace\\b).*)", Pattern.DOTALL);

  private final Board board;
  private final List<String> titles;
  private final CheckedLines lines;
  private final int first;
  private final int last;
  private final List<TestRun> runs = new ArrayList<>();
  private final Deque<String> otherLines = new ArrayDeque<>();
  private TestLog log = new TestLog();
  private List<String> records = new ArrayList<>();
  private long recordBytes;
  private State state = State.LOADING;
  private long deadlineNanos;
  private boolean startedEarlier;
  private String failure = "the board asked for a restart before its first test";

  private enum State {
    LOADING,
    BETWEEN_TESTS,
    IN_TEST,
    RESTARTING,
    OVER
  }

  /** Expects the tests with the numbers from {@code first} to {@code last}. */
  Boot(Board board, List<String> titles, CheckedLines lines, int first, int last) {
    this.board = board;
    this.titles = titles;
    this.lines = lines;
    this.first = first;
    this.last = last;
  }

  /** Returns the runs of the tests from the first on, as far as this boot has come. */
  List<TestRun> read(RunningCommand command) {
    enter(State.LOADING, Math.max(START_MILLIS, board.timeoutMillis()));
    while (state != State.OVER) {
      switch (command.next(deadlineNanos)) {
        case RunningCommand.Line line ->
            lines.record(line).ifPresentOrElse(this::accept, () -> remember(line.text()));
        case RunningCommand.Stop stop -> stopped(stop, command);
      }
    }
    return runs;
  }

  /** Why there are no runs. */
  String failure() {
    return failure;
  }

  /** Whether the image began with a test before the first. */
  boolean startedEarlier() {
    return startedEarlier;
  }

  private int current() {
    return first + runs.size();
  }

  private void enter(State next, long millis) {
    state = next;
    deadlineNanos = RunningCommand.deadline(millis);
  }

  private void remember(String line) {
    DebugLog.log("%s prints: %.500s", board.name(), line);
    if (!line.isBlank() && otherLines.add(line) && otherLines.size() > SHOWN_LINES) {
      otherLines.removeFirst();
    }
  }

  private void accept(String record) {
    Matcher start = START.matcher(record);
    Matcher restart = RESTART.matcher(record);
    Optional<TapVerdict> verdict = TapVerdict.of(record);
    Matcher message = MESSAGE.matcher(record);
    if (PLAN.matcher(record).matches()) {
      booted();
    } else if (state == State.RESTARTING) {
      state = State.OVER;
    } else if (start.matches()) {
      if (reach(Integer.parseInt(start.group(1)))) {
        otherLines.clear();
        enter(State.IN_TEST, board.timeoutMillis());
      }
    } else if (verdict.isPresent()) {
      if (reach(verdict.get().number())) {
        judge(verdict.get().ok(), verdict.get().skipped().orElse(null));
      }
    } else if (restart.matches()) {
      if (reach(Integer.parseInt(restart.group(1)))) {
        enter(State.RESTARTING, RESTART_MILLIS);
      }
    } else if (record.equals("# end")) {
      reach(last + 1);
    } else if (record.startsWith("# fault: ")) {
      abandon(Status.FAULT, record.substring("# fault: ".length()));
    } else if (message.matches()) {
      log.add(message.group(1));
    } else if (recordBytes < MAX_RECORD_BYTES) {
      records.add(record);
      recordBytes += record.length();
    }
  }

  private void booted() {
    if (state == State.IN_TEST || state == State.BETWEEN_TESTS) {
      abandon(Status.FAULT, "the board was reset");
    } else {
      enter(State.BETWEEN_TESTS, board.timeoutMillis());
    }
  }

  /** Moves on to a test. Returns false if this boot is over instead. */
  private boolean reach(int number) {
    if (number < current()) {
      startedEarlier = runs.isEmpty();
      failure = "the board began with test " + number;
      state = State.OVER;
      return false;
    }
    while (current() < number && current() <= last) {
      finish(Status.NOT_RUN, "its result was lost or damaged on the way from the board");
    }
    return state != State.OVER;
  }

  private void judge(boolean ok, @Nullable String skipCause) {
    if (!ok) {
      finish(Status.DIFFERENT, "");
    } else if (skipCause != null) {
      finish(Status.SKIPPED, skipCause);
    } else {
      finish(Status.PASSED, "");
    }
  }

  private void finish(Status status, String cause) {
    int number = current();
    runs.add(new TestRun(log.outcome(number, titles.get(number - 1), status, cause), records));
    log = new TestLog();
    records = new ArrayList<>();
    recordBytes = 0;
    enter(number == last ? State.OVER : State.BETWEEN_TESTS, board.timeoutMillis());
  }

  /** Ends the boot. Only a test that is running is blamed. */
  private void abandon(Status status, String cause) {
    if (state == State.IN_TEST) {
      finish(status, cause);
    } else {
      failure = "no test started: " + cause;
    }
    state = State.OVER;
  }

  private void stopped(RunningCommand.Stop stop, RunningCommand command) {
    String output = otherLines.stream().map(line -> "\n> " + line).collect(Collectors.joining());
    if (state == State.RESTARTING) {
      state = State.OVER;
    } else if (stop == RunningCommand.Stop.CANCELLED) {
      abandon(Status.NOT_RUN, BoardDriver.INTERRUPTED);
    } else if (stop == RunningCommand.Stop.ENDED) {
      ImageBuilder.requirePrograms(board, command.exitCode(), otherLines);
      abandon(Status.FAULT, "the run command exited with status " + command.exitCode() + output);
    } else if (state == State.IN_TEST) {
      abandon(Status.TIMEOUT, "it did not end within " + seconds(board.timeoutMillis()));
    } else {
      abandon(Status.TIMEOUT, "the board printed no result in time" + output);
    }
  }

  private static String seconds(long millis) {
    return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + " s";
  }
}
