package org.farkas.jvm.source;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Breaks long lines of Java source after an assignment, between chained calls, or between
 * arguments.
 */
@NullMarked
public final class LineBreaks {
  private static final int WIDTH = 100;
  private static final String INDENT = "    ";

  /** Arguments up to this length share lines. */
  private static final int SHORT = 24;

  private LineBreaks() {}

  public static String wrapped(String text) {
    return text.lines()
        .map(
            line ->
                wrapped(
                    line.substring(0, line.length() - line.stripLeading().length()),
                    line.stripLeading()))
        .collect(Collectors.joining("\n"));
  }

  private static String wrapped(String indent, String code) {
    if (indent.length() + code.length() <= WIDTH || code.startsWith("//")) {
      return indent + code;
    }
    String inner = indent + INDENT;
    String outline = outline(code);
    int assignment = outline.indexOf(" = ");
    if (assignment >= 0 && !code.endsWith("{")) {
      return indent
          + code.substring(0, assignment + 2)
          + "\n"
          + wrapped(inner, code.substring(assignment + 3));
    }
    int[] calls =
        Pattern.compile("\\)\\.")
            .matcher(outline)
            .results()
            .mapToInt(each -> each.start() + 1)
            .toArray();
    if (calls.length > 1
        || (calls.length == 1 && code.matches("(when|verify|assertThat|do[A-Z]\\w+)\\(.*"))) {
      StringBuilder chain = new StringBuilder(wrapped(indent, code.substring(0, calls[0])));
      for (int i = 0; i < calls.length; i++) {
        String call = code.substring(calls[i], i + 1 < calls.length ? calls[i + 1] : code.length());
        chain.append('\n').append(wrapped(inner, call));
      }
      return chain.toString();
    }
    Matcher longest = Pattern.compile("[({](_+)[)}]").matcher(outline);
    Optional<MatchResult> list =
        longest.results().max(Comparator.comparingInt(each -> each.group().length()));
    if (list.isEmpty()) {
      return indent + code;
    }
    int start = list.get().start(1);
    int end = list.get().end(1);
    List<String> arguments = arguments(code.substring(start, end));
    arguments.add(arguments.removeLast() + code.substring(end));
    boolean fill =
        inner.length() + code.length() - start <= WIDTH
            || arguments.stream().allMatch(each -> each.length() <= SHORT);
    List<String> lines = new ArrayList<>();
    for (String each : arguments) {
      boolean joins =
          fill
              && !lines.isEmpty()
              && inner.length() + lines.getLast().length() + each.length() < WIDTH;
      lines.add(joins ? lines.removeLast() + " " + each : each);
    }
    return lines.stream()
        .map(each -> wrapped(inner, each))
        .collect(Collectors.joining("\n", indent + code.substring(0, start) + "\n", ""));
  }

  /** Each argument with its comma. */
  private static List<String> arguments(String list) {
    String outline = outline(list);
    List<String> arguments = new ArrayList<>();
    int start = 0;
    for (int comma = outline.indexOf(", "); comma >= 0; comma = outline.indexOf(", ", start)) {
      arguments.add(list.substring(start, comma + 1));
      start = comma + 2;
    }
    arguments.add(list.substring(start));
    return arguments;
  }

  /** The code with underscores for all that stands in brackets or quotes. */
  private static String outline(String code) {
    StringBuilder outline = new StringBuilder();
    int depth = 0;
    char quote = 0;
    boolean escaped = false;
    for (int i = 0; i < code.length(); i++) {
      char letter = code.charAt(i);
      boolean quoted = quote != 0;
      if (quoted) {
        quote = letter == quote && !escaped ? 0 : quote;
        escaped = letter == '\\' && !escaped;
      } else if (letter == '"' || letter == '\'') {
        quote = letter;
      } else if (letter == ')'
          || letter == '}'
          || (letter == '>' && !code.startsWith("->", i - 1))) {
        depth--;
      }
      outline.append(quoted || depth > 0 ? '_' : letter);
      depth += !quoted && "({<".indexOf(letter) >= 0 ? 1 : 0;
    }
    return outline.toString();
  }
}
