package org.farkas.report.console;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.report.BoardRun;
import org.farkas.report.TestOutcome;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** What {@code farkas run} prints. */
@NullMarked
public final class RunText {
  private static final int SHOWN_DIFFERENCES = 5;
  private static final int SHOWN_TITLES = 3;

  private RunText() {}

  /** One suite, with the tests that did not pass. Those with the same cause are shown together. */
  public static String of(BoardRun.Suite suite) {
    StringBuilder text = new StringBuilder(line("", suite.file() + ": " + counts(suite.tests())));
    Map<List<Object>, List<TestOutcome>> groups = new LinkedHashMap<>();
    for (TestOutcome test : suite.tests()) {
      if (!test.passed()) {
        List<Object> key = List.of(test.status(), test.cause(), test.differences());
        groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(test);
      }
    }
    groups.values().forEach(group -> append(group, text));
    return text.toString();
  }

  private static void append(List<TestOutcome> group, StringBuilder text) {
    TestOutcome first = group.getFirst();
    group.stream()
        .limit(SHOWN_TITLES)
        .map(
            test -> "%s: test %d, %s".formatted(test.status().label(), test.number(), test.title()))
        .forEach(title -> text.append(line("  ", title)));
    if (group.size() > SHOWN_TITLES) {
      text.append("  ... and %d more with this cause\n".formatted(group.size() - SHOWN_TITLES));
    }
    first.differences().stream()
        .limit(SHOWN_DIFFERENCES)
        .map(
            each ->
                "%s: expected %s, got %s".formatted(each.what(), each.expected(), each.actual()))
        .forEach(difference -> text.append(line("      ", difference)));
    if (first.differences().size() > SHOWN_DIFFERENCES) {
      text.append(
          "      ... and %d more\n".formatted(first.differences().size() - SHOWN_DIFFERENCES));
    }
    first.cause().lines().forEach(cause -> text.append(line("      ", cause)));
  }

  /** The last lines of a run. */
  public static String summary(BoardRun run) {
    String place = run.board().equals(BoardRun.HOST) ? "this machine" : run.board();
    String version = run.compiler().version();
    return line("", "On %s: %s".formatted(place, counts(run.tests())))
        + (version.isEmpty() ? "" : line("", "Compiler: " + version));
  }

  private static String counts(List<TestOutcome> tests) {
    long passed = tests.stream().filter(TestOutcome::passed).count();
    StringBuilder text =
        new StringBuilder("%d of %s passed".formatted(passed, Phrases.count(tests.size(), "test")));
    for (TestOutcome.Status status : TestOutcome.Status.values()) {
      long count = tests.stream().filter(test -> test.status() == status).count();
      if (count > 0 && status != TestOutcome.Status.PASSED) {
        text.append(", %s: %d".formatted(status.label(), count));
      }
    }
    return text.toString();
  }

  private static String line(String indent, String text) {
    return indent + Printable.line(text) + "\n";
  }
}
