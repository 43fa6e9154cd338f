package org.farkas.app.committed.text;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.ContentHash;
import org.jspecify.annotations.NullMarked;

/** A declaration, directive or row of a test file with its comments, or a comment by itself. */
@NullMarked
public final class Piece {
  private static final int STAMP_DIGITS = 6;

  /** The key of the comment that says how to build a suite. */
  static final String HEADER = "header";

  static final String TABLE = "CASE_OF_";

  private final String text;
  private final Tokens tokens;

  Piece(String text) {
    this.text = text;
    this.tokens = new Tokens(text);
  }

  static String join(List<Piece> pieces) {
    StringBuilder all = new StringBuilder();
    pieces.forEach(each -> all.append(each.text));
    return all.toString();
  }

  public String text() {
    return text;
  }

  public Tokens tokens() {
    return tokens;
  }

  boolean isComment() {
    return tokens.size() == 0;
  }

  boolean isDirective() {
    return tokens.is(0, "#");
  }

  /** Whether it is a table of tests, or the function that runs them. */
  boolean listsTests() {
    return !isDirective()
        && tokens.next(0, "{") < tokens.size()
        && name().matches("main|farkas_main|farkas_tests(_\\w*)?");
  }

  /** The macro with the statements of the tests that are the rows of one table. */
  boolean isTable() {
    return tokens.is(1, "define") && name().startsWith(TABLE);
  }

  /** Whether it is a view, a fixture or a body. The common helpers have attributes too. */
  public boolean isSharedByRows() {
    return name().matches("WITH_\\w+")
        || (name().matches("(call|show)_\\w+") && tokens.is(1, "void"));
  }

  /** Whether it has a statement for each stub of a C suite. */
  boolean resetsState() {
    return name().equals("farkas_reset") && mentions("{");
  }

  boolean mentions(String word) {
    return text.contains(word) && tokens.texts().anyMatch(word::equals);
  }

  /** What it declares, or the macro that it starts with; empty if there is none. */
  public String name() {
    if (isDirective()) {
      return tokens.is(1, "define") ? tokens.text(2) : "";
    }
    boolean inAnnotation = false;
    for (int i = 0; i < tokens.size(); i = tokens.closing(i) + 1) {
      inAnnotation =
          tokens.is(i - 1, "@") || (inAnnotation && (tokens.is(i, ".") || tokens.is(i - 1, ".")));
      if (tokens.isWord(i)
          && tokens.is(i + 1, "(", "[", "=", ";", ",", "{")
          && !inAnnotation
          && !(tokens.is(i + 1, "[") && tokens.is(i + 2, "]") && tokens.isWord(i + 3))
          && !tokens.is(i, "struct", "union", "enum", "__typeof__", "__attribute__")) {
        return tokens.text(i);
      }
    }
    return "";
  }

  /** Equal for two versions of one declaration: its tokens outside bodies and initialisers. */
  String key() {
    if (isComment()) {
      return text.contains("by Farkas") ? HEADER : commentWords();
    } else if (isDirective()) {
      return tokens.is(1, "define")
          ? "#define " + name()
          : IntStream.range(0, tokens.size())
              .takeWhile(i -> tokens.directive(i) == 0)
              .mapToObj(tokens::text)
              .collect(Collectors.joining(" "));
    } else if (opensClass()) {
      return "class";
    }
    StringBuilder key = new StringBuilder();
    int assignment = tokens.next(0, "=", "operator", "template");
    int end = tokens.is(assignment, "=") ? assignment : tokens.size();
    for (int i = 0; i < end; i = (tokens.is(i, "{") ? tokens.closing(i) : i) + 1) {
      key.append(tokens.text(i)).append(' ');
    }
    return key.toString();
  }

  boolean opensClass() {
    return tokens.is(tokens.size() - 1, "{") && mentions("class");
  }

  /** A short hash of its code, or of the words of a comment by itself. */
  public String stamp() {
    return hash(isComment() ? commentWords() : tokens.code());
  }

  static String hash(String text) {
    return new ContentHash().add(text).toString().substring(0, STAMP_DIGITS);
  }

  String commentWords() {
    return tokens.comments().replaceAll("[\\s*/\\\\]", "");
  }

  /** Its leading comments, followed by the code of another piece. */
  Piece withCodeOf(Piece other) {
    return new Piece(tokens.before(0) + other.text.substring(other.tokens.start(0)));
  }

  /** Puts the comments above it that it has lost from inside its earlier version. */
  Piece withCommentsIn(Piece earlier) {
    String lost =
        IntStream.rangeClosed(1, earlier.tokens.size())
            .mapToObj(i -> earlier.tokens.before(i).strip())
            .filter(it -> !text.contains(it))
            .map(it -> it + "\n")
            .collect(Collectors.joining());
    return lost.isEmpty() || !mentions("{")
        ? this
        : new Piece(tokens.before(0) + lost + text.substring(tokens.start(0)));
  }

  public Piece renamed(Map<String, String> names) {
    return new Piece(tokens.replaced(i -> names.getOrDefault(tokens.text(i), tokens.text(i))));
  }
}
