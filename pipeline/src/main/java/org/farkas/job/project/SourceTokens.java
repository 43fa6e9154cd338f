package org.farkas.job.project;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The tokens and comments of a C, C++ or Java file, without a compiler. Each punctuation character
 * is a token.
 */
@NullMarked
record SourceTokens(boolean java, List<Token> tokens, List<Comment> comments) {
  private static final String COMMON =
      "|\"(?:[^\"\\\\\\n"
          + "]++|\\\\.)*+\"|'(?:[^'\\\\\\n"
          + "]++|\\\\.)++'|\\d(?:'?[\\w.])*+|[\\w$]++|\\n"
          + "|\\S";
  private static final Pattern C =
      Pattern.compile(
          "(?s)(?<comment>/\\*.*?(?:\\*/|\\z)|//(?:[^\\n\\\\]++|\\\\.)*+)|\\\\\\n"
              + "|(?:u8|[uUL])?R\"(?<delimiter>[^\\s()\\\\\"]{0,16})\\(.*?\\)\\k<delimiter>\""
              + COMMON);
  private static final Pattern JAVA =
      Pattern.compile(
          "(?s)(?<comment>/\\*.*?(?:\\*/|\\z)|//[^\\n"
              + "]*+)|\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\""
              + COMMON);

  /**
   * A token.
   *
   * @param directive the name of the preprocessor directive that it is part of; empty outside
   */
  record Token(String text, int line, String directive) {}

  /**
   * A comment with its delimiters.
   *
   * @param next the index of the token after it
   */
  record Comment(String text, int line, int lastLine, int next) {}

  static SourceTokens of(String text, boolean java) {
    List<Token> tokens = new ArrayList<>();
    List<Comment> comments = new ArrayList<>();
    String code = text.replace("\uFEFF", "").replaceAll("\r\n?", "\n");
    Matcher next = (java ? JAVA : C).matcher(code);
    Matcher name = Pattern.compile("#[ \\t]*+(\\w*)").matcher(code);
    String directive = "";
    int line = 1;
    while (next.find()) {
      String token = next.group();
      int lastLine = line + (int) token.chars().filter(each -> each == '\n').count();
      if (next.group("comment") != null) {
        comments.add(new Comment(token, line, lastLine, tokens.size()));
      } else if (token.equals("\n")) {
        directive = "";
      } else if (!token.equals("\\\n")) {
        if (token.equals("#") && directive.isEmpty() && name.find(next.start())) {
          directive = "#" + name.group(1);
        }
        // The indentation of a text block is layout.
        tokens.add(
            new Token(
                java && lastLine > line ? token.replaceAll("\n\\s+", "\n") : token,
                line,
                directive));
      }
      line = lastLine;
    }
    return new SourceTokens(java, tokens, comments);
  }

  /** The text of a token; empty before the first and after the last. */
  String text(int index) {
    return index < 0 || index >= tokens.size() ? "" : tokens.get(index).text();
  }

  int line(int index) {
    return tokens.get(index).line();
  }

  /** The texts of the tokens on some lines. */
  List<String> on(Justification.Lines lines) {
    return tokens.stream().filter(each -> lines.contains(each.line())).map(Token::text).toList();
  }
}
