package org.farkas.app.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.app.board.TestLog;
import org.farkas.replay.trial.TapVerdict;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.jspecify.annotations.NullMarked;

/** Reads the results of a test program on this machine. */
@NullMarked
final class HostResults {
  /** TAP's plan, and the summaries of GoogleTest, cmocka, CppUTest, Check and Unity. */
  private static final Pattern TOTAL =
      Pattern.compile(
          "(?:1\\.\\.|\\[=+\\] (?:\\w+: )?|OK \\(|\\d+%: Checks: |(?=\\d+ Tests \\d+"
              + " Failures))(\\d{1,9})\\b");

  private static final Pattern START = Pattern.compile("\\[ RUN      ] (.+)");

  private final ResultSyntax syntax;
  private final List<String> names;
  private final List<TestOutcome> outcomes = new ArrayList<>();
  private final Set<String> judged = new HashSet<>();
  private TestLog log = new TestLog();
  private boolean failing;
  private boolean started;

  /** Catch2 and doctest give a verdict for the test that crashes, before the program ends. */
  private boolean lastHasCrashed;

  /** The title of the test that has started. GoogleTest does not keep the order of the names. */
  private Optional<String> running = Optional.empty();

  /**
   * How many tests the program says it has. The preprocessor may have removed some of the names.
   */
  private int announced = Integer.MAX_VALUE;

  /** Expects the tests with these names, though the program may give them other titles. */
  HostResults(ResultSyntax syntax, List<String> names) {
    this.syntax = syntax;
    this.names = names;
  }

  /** Returns whether the line ends a test. */
  boolean accept(String line) {
    Matcher total = TOTAL.matcher(line);
    if (total.lookingAt()) {
      announced = Integer.parseInt(total.group(1));
    }
    Optional<TapVerdict> tap = syntax == ResultSyntax.TAP ? TapVerdict.of(line) : Optional.empty();
    if (tap.isPresent() && !tap.get().title().isEmpty()) {
      tap.get().skipped().ifPresent(log::add);
      Status passing = tap.get().skipped().isPresent() ? Status.SKIPPED : Status.PASSED;
      add(tap.get().title(), tap.get().ok() ? passing : kindOfFailure(), "");
      return true;
    }
    Matcher start = START.matcher(line);
    if (start.matches()) {
      running = Optional.of(start.group(1));
      started = true;
    }
    failing |= syntax.failure(line);
    if (verdict(syntax.skipped, line, Status.SKIPPED)
        || verdict(syntax.failed, line, Status.DIFFERENT)
        || verdict(syntax.passed, line, failing ? Status.DIFFERENT : Status.PASSED)) {
      return true;
    }
    Matcher message = syntax.message.matcher(line);
    if (message.matches()) {
      log.add(message.group(1));
    }
    return false;
  }

  /** Whether a framework has named a test, so that the program has got past its start. */
  boolean hasStarted() {
    return started;
  }

  private boolean verdict(Pattern pattern, String line, Status status) {
    Matcher verdict = pattern.matcher(line);
    if (!verdict.matches()) {
      return false;
    }
    String title = verdict.group("title");
    // GoogleTest and cmocka repeat the failed tests in a summary.
    if (syntax == ResultSyntax.BRACKETS && (title.matches("\\d+ test.*") || !judged.add(title))) {
      return false;
    }
    if (verdict.namedGroups().containsKey("cause")) {
      log.add(verdict.group("cause"));
    }
    started = true;
    add(title, status == Status.DIFFERENT ? kindOfFailure() : status, "");
    return true;
  }

  private Status kindOfFailure() {
    if (log.mentions("timed out") || log.mentions("timeout expired")) {
      return Status.TIMEOUT;
    }
    return log.mentions("by signal") || log.mentions("Received signal") || reportsCrash()
        ? Status.FAULT
        : Status.DIFFERENT;
  }

  private boolean reportsCrash() {
    return log.mentions("due to a fatal error condition") || log.mentions("test case CRASHED");
  }

  private void add(String title, Status status, String cause) {
    lastHasCrashed = reportsCrash();
    outcomes.add(log.outcome(outcomes.size() + 1, title, status, cause));
    log = new TestLog();
    failing = false;
    running = Optional.empty();
  }

  /**
   * The outcomes of all tests after the program has ended.
   *
   * @param clean whether it exited with status 0
   * @param status is for the test that was running, if one was
   */
  List<TestOutcome> finish(boolean clean, Status status, String ending) {
    int expected = Math.min(names.size(), Math.max(1, announced));
    if (outcomes.size() < expected && !lastHasCrashed) {
      add(running.orElse(names.get(outcomes.size())), status, ending);
    } else if (!clean && outcomes.stream().allMatch(TestOutcome::passed)) {
      add(outcomes.removeLast().title(), status, ending + " after its last test");
    }
    List<String> waiting = new ArrayList<>(names);
    for (TestOutcome each : outcomes) {
      waiting.remove(Math.max(0, waiting.indexOf(each.title().replaceFirst("^\\w+\\.", ""))));
      if (waiting.isEmpty()) {
        break;
      }
    }
    while (outcomes.size() < expected) {
      add(waiting.removeFirst(), Status.NOT_RUN, ending + " before this test");
    }
    return outcomes;
  }
}
