package org.farkas.base.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A file that a text names in an {@code #include} or a similar directive. This is the one scanner
 * for them. It ignores conditions, so it finds more than a compiler reads.
 *
 * @param name as it is written, without its delimiters
 * @param start the offset of the name
 */
@NullMarked
public record Include(Form form, String name, int start) {
  private static final Set<String> DIRECTIVES =
      Set.of("include", "include_next", "import", "embed");
  private static final Set<String> TESTS = Set.of("__has_include", "__has_include_next");

  /** How the file is named. */
  public enum Form {
    QUOTED,
    ANGLED,
    /** The name is that of a macro. */
    MACRO
  }

  /** The files that the directives of a text include. */
  public static List<Include> in(String text) {
    return scan(text, false);
  }

  /** The same, and those whose presence it tests with {@code __has_include}. */
  public static List<Include> mentionedIn(String text) {
    return scan(text, true);
  }

  /** The names of the included files, without those that a macro gives. */
  public static List<String> namesIn(String text) {
    return in(text).stream().filter(Include::isLiteral).map(Include::name).toList();
  }

  public boolean isLiteral() {
    return form != Form.MACRO;
  }

  public boolean isQuoted() {
    return form == Form.QUOTED;
  }

  /** Whether the name has only characters that any path may have. */
  public boolean isPortable() {
    return isLiteral() && name.matches("[\\w./+ -]+");
  }

  private static List<Include> scan(String text, boolean tests) {
    List<CLexer.Token> tokens = CLexer.tokens(text);
    List<Include> found = new ArrayList<>();
    for (int i = 2; i < tokens.size(); i++) {
      int hash = tokens.get(i).directive();
      boolean included = hash == i - 2 && DIRECTIVES.contains(tokens.get(i - 1).text());
      boolean tested = tests && hash >= 0 && TESTS.contains(tokens.get(i - 2).text());
      if (included || tested) {
        operand(text, tokens.get(i)).ifPresent(found::add);
      }
    }
    return found;
  }

  /** A header's name has no escapes and no comments, so it is not made of tokens. */
  private static Optional<Include> operand(String text, CLexer.Token token) {
    char first = token.text().charAt(0);
    if (first != '"' && first != '<') {
      return Optional.of(new Include(Form.MACRO, token.text(), token.start()));
    }
    int start = token.start() + 1;
    int close = text.indexOf(first == '<' ? '>' : '"', start);
    String name = text.substring(start, Math.max(start, close));
    if (name.isEmpty() || name.contains("\n") || name.contains("\0")) {
      return Optional.empty();
    }
    return Optional.of(new Include(first == '<' ? Form.ANGLED : Form.QUOTED, name, start));
  }
}
