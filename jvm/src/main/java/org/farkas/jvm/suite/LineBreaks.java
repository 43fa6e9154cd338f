package org.farkas.jvm.suite;

import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Breaks long lines of Java source between arguments. */
@NullMarked
final class LineBreaks {
  private static final int WIDTH = 100;
  private static final String INDENT = "    ";

  private LineBreaks() {}

  static String wrapped(String text) {
    return text.lines()
        .map(
            line ->
                wrapped(line, " ".repeat(line.length() - line.stripLeading().length()) + INDENT))
        .collect(Collectors.joining("\n"));
  }

  /** Breaks at the least nested place, and there as late as possible. */
  private static String wrapped(String line, String indent) {
    if (line.length() <= WIDTH || line.stripLeading().startsWith("//")) {
      return line;
    }
    int best = -1;
    int bestDepth = Integer.MAX_VALUE;
    int depth = 0;
    char quote = 0;
    for (int i = 0; i < line.length() - 1 && (i < WIDTH || best < 0); i++) {
      char letter = line.charAt(i);
      if (quote != 0) {
        i += letter == '\\' ? 1 : 0;
        quote = letter == quote ? 0 : quote;
      } else if (letter == '"' || letter == '\'') {
        quote = letter;
      } else if ("({<".indexOf(letter) >= 0) {
        depth++;
      } else if (")}".indexOf(letter) >= 0 || (letter == '>' && line.charAt(i - 1) != '-')) {
        depth--;
      } else if ((letter == ',' || letter == '=')
          && line.charAt(i + 1) == ' '
          && depth <= bestDepth) {
        best = i + 1;
        bestDepth = depth;
      }
    }
    return best < 0
        ? line
        : line.substring(0, best) + "\n" + wrapped(indent + line.substring(best + 1), indent);
  }
}
