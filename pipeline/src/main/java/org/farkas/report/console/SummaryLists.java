package org.farkas.report.console;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Prints the lists of a project's summary. Unless it is verbose, a long one shows only its start.
 */
@NullMarked
record SummaryLists(StringBuilder out, Style style, boolean verbose) {
  /** A list of this length is always whole. */
  static final int SHORT = 5;

  private static final int START = 3;

  void line(String text) {
    out.append(text).append('\n');
  }

  void title(String text) {
    line("\n" + style.bold(text));
  }

  String item(String text) {
    return style.wrap(text, "  ", "      ");
  }

  void list(String title, List<String> lines) {
    list(title, lines, lines.size() <= SHORT ? SHORT : START, this::item);
  }

  <T> void list(String title, List<T> lines, int most, Function<T, String> item) {
    if (lines.isEmpty()) {
      return;
    }
    title(title);
    lines.stream().limit(verbose ? lines.size() : most).map(item).forEach(out::append);
    if (!verbose && lines.size() > most) {
      line("  ... and %d more in project.json".formatted(lines.size() - most));
    }
  }
}
