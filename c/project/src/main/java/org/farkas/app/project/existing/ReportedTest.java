package org.farkas.app.project.existing;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * A test as CTest, Meson or Automake reports it.
 *
 * @param command in the form of {@link #commandOf}; empty if it is unknown
 */
@NullMarked
record ReportedTest(String name, Result result, String command) {
  enum Result {
    PASSED,
    FAILED,
    SKIPPED,
    DISABLED
  }

  boolean passed() {
    return result == Result.PASSED;
  }

  /** A command as CTest reports it, without the backslashes that escape its program's name. */
  static String commandOf(List<String> words) {
    return words.stream()
        .skip(1)
        .map(" \"%s\""::formatted)
        .collect(Collectors.joining("", words.isEmpty() ? "" : words.getFirst(), ""))
        .replace("\\", "");
  }
}
