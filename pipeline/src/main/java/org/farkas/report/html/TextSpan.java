package org.farkas.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Where the text of a target stands in its line; {@code end} is exclusive. */
@NullMarked
record TextSpan(int start, int end) {
  private static final Pattern NAME = Pattern.compile("\\w+");

  /**
   * The span of a text that starts at an index.
   *
   * @param orName whether a text that is not there comes from a macro, whose name then stands for
   *     it
   */
  static Optional<TextSpan> at(String line, int start, String text, boolean orName) {
    Match match = match(line, start, text);
    if (match.whole() || (match.end() > start && line.substring(match.end()).isBlank())) {
      return Optional.of(new TextSpan(start, match.end())).filter(each -> each.end > start);
    }
    Matcher name = NAME.matcher(line).region(start, line.length());
    return orName && name.lookingAt()
        ? Optional.of(new TextSpan(start, name.end()))
        : Optional.empty();
  }

  /**
   * The span of a condition that was rebuilt from bytecode, and so has no column. Constants and
   * operators may be spelled differently, so only the first operand must agree.
   *
   * @param classes of the line's characters; see {@link Highlighter}
   * @param from the first index at which it may start
   */
  static Optional<TextSpan> search(String line, String classes, int from, String text) {
    String operand = text.replaceFirst(" (==|!=|<=|>=|<|>) .*", "");
    List<TextSpan> exact = new ArrayList<>();
    List<TextSpan> similar = new ArrayList<>();
    for (int start = from; start < line.length(); start++) {
      if (classes.charAt(start) != Highlighter.COMMENT
          && !Character.isWhitespace(line.charAt(start))
          && startsWord(line, start)) {
        Match whole = match(line, start, text);
        Match first = match(line, start, operand);
        if (whole.whole() && startsWord(line, whole.end())) {
          exact.add(new TextSpan(start, whole.end()));
        } else if (first.whole() && line.substring(first.end()).matches("\\s*([=!]=|[<>]).*")) {
          similar.add(new TextSpan(start, endOfOperand(line, classes, first.end())));
        }
      }
    }
    return Stream.concat(exact.stream(), similar.stream())
        .filter(each -> each.end > each.start)
        .findFirst();
  }

  private static boolean startsWord(String line, int index) {
    return index == 0
        || index == line.length()
        || !Character.isJavaIdentifierPart(line.charAt(index - 1))
        || !Character.isJavaIdentifierPart(line.charAt(index));
  }

  private static int endOfOperand(String line, String classes, int from) {
    int depth = 0;
    int end = from;
    for (; end < line.length() && classes.charAt(end) != Highlighter.COMMENT; end++) {
      char next = classes.charAt(end) == Highlighter.STRING ? ' ' : line.charAt(end);
      depth += next == '(' ? 1 : next == ')' ? -1 : 0;
      if (depth < 0 || (depth == 0 && "&|?:;,".indexOf(next) >= 0)) {
        break;
      }
    }
    return line.substring(0, end).stripTrailing().length();
  }

  private record Match(int end, boolean whole) {}

  /** How far a line agrees with a text, blanks aside. */
  private static Match match(String line, int start, String text) {
    int end = start;
    for (int i = 0; i < text.length(); i++) {
      if (!Character.isWhitespace(text.charAt(i))) {
        int at = end;
        while (at < line.length() && Character.isWhitespace(line.charAt(at))) {
          at++;
        }
        if (at == line.length() || line.charAt(at) != text.charAt(i)) {
          return new Match(end, false);
        }
        end = at + 1;
      }
    }
    return new Match(end, true);
  }

  boolean overlaps(TextSpan other) {
    return start < other.end && other.start < end;
  }
}
