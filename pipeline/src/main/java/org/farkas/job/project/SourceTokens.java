package org.farkas.job.project;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.text.CLexer;
import org.jspecify.annotations.NullMarked;

/**
 * The tokens and comments of a C, C++ or Java file, without a compiler. Each punctuation character
 * is a token.
 */
@NullMarked
record SourceTokens(boolean java, List<Token> tokens, List<Comment> comments) {
  private static final Pattern JAVA =
      Pattern.compile(
          "(?s)/\\*.*?(?:\\*/|\\z)|//[^\\n"
              + "]*+|\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\"|\"(?:[^\"\\\\\\n"
              + "]++|\\\\.)*+\"|'(?:[^'\\\\\\n"
              + "]++|\\\\.)++'|\\d(?:'?[\\w.])*+|[\\w$]++|.");

  /** In the stored hashes of justifications, each letter beyond ASCII is a token. */
  private static final Pattern WORD_PART = Pattern.compile("(?s)[\\w$]++|.");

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
    Matcher inJava = JAVA.matcher(code);
    Matcher part = WORD_PART.matcher(code);
    Matcher name = Pattern.compile("#[ \\t]*+(\\w*)").matcher(code);
    String directive = "";
    int line = 1;
    for (int at = 0, end; at < code.length(); at = end) {
      end = java && inJava.find(at) ? inJava.end() : endInC(code, at, part);
      String token = code.substring(at, end);
      int lastLine = line + (int) token.chars().filter(each -> each == '\n').count();
      if (token.startsWith("/*") || token.startsWith("//")) {
        comments.add(new Comment(token, line, lastLine, tokens.size()));
      } else if (token.equals("\n")) {
        directive = "";
      } else if (!token.equals("\\\n") && !isSpace(token)) {
        if (token.equals("#") && directive.isEmpty() && name.find(at)) {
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

  private static int endInC(String code, int at, Matcher part) {
    int blank = CLexer.endOfBlank(code, at);
    if (blank > at) {
      return blank;
    }
    int end = CLexer.endOfToken(code, at);
    boolean word = CLexer.isInWord(code.charAt(at)) && code.charAt(end - 1) != '"';
    return word && !Character.isDigit(code.charAt(at)) && part.find(at) ? part.end() : end;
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

  private static boolean isSpace(String token) {
    return token.length() == 1 && " \t\u000B\f".contains(token);
  }
}
