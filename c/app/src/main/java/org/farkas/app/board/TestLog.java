package org.farkas.app.board;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/** What a suite says about one test before its verdict. */
@NullMarked
public final class TestLog {
  /** The cause of a failed test that has said nothing. */
  public static final String NO_CAUSE = "it failed";

  private static final int KEPT_MESSAGES = 100;
  private static final Pattern DIFFERENCE = Pattern.compile("(.*?): expected (.*), got (.*)");

  private final List<TestOutcome.Difference> differences = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();

  public void add(String message) {
    if (message.isBlank() || differences.size() + messages.size() >= KEPT_MESSAGES) {
      return;
    }
    Matcher values = DIFFERENCE.matcher(message.strip());
    if (values.matches()) {
      // A suite prints the expected expression and then its value, also if that is the same text.
      String expected = values.group(2).replaceFirst("^(\\S+) \\(\\1\\)$", "$1");
      differences.add(new TestOutcome.Difference(values.group(1), expected, values.group(3)));
    } else {
      messages.add(message.strip());
    }
  }

  /** Whether a message contains this text. */
  public boolean mentions(String text) {
    return messages.stream().anyMatch(message -> message.contains(text));
  }

  /** The outcome of the test; {@code cause} is added to the messages unless it is empty. */
  public TestOutcome outcome(int number, String title, TestOutcome.Status status, String cause) {
    if (status == TestOutcome.Status.PASSED) {
      return TestOutcome.of(number, title, status, "");
    }
    String all = (String.join("\n", messages) + "\n" + cause).strip();
    boolean explained = !all.isEmpty() || !differences.isEmpty();
    return new TestOutcome(number, title, status, explained ? all : NO_CAUSE, differences);
  }
}
