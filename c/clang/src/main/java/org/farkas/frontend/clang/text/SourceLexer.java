package org.farkas.frontend.clang.text;

import org.farkas.base.text.CLexer;

/** The little of C's lexical grammar that reading the user's spelling takes. */
public final class SourceLexer {
  private SourceLexer() {}

  /** Comments taken out, white space between tokens made one blank; literals stay as they are. */
  public static String onOneLine(String text) {
    StringBuilder out = new StringBuilder();
    for (int at = nextToken(text, 0), end = at; at < text.length(); at = nextToken(text, end)) {
      out.append(at > end ? " " : "");
      end = CLexer.endOfToken(text, at);
      out.append(text, at, end);
    }
    return out.toString();
  }

  /**
   * Behind the white space, comment, line splice or directive at {@code at}; {@code at} if there is
   * none.
   */
  private static int skipBlank(String text, int at) {
    return text.charAt(at) == '\n' ? skipDirective(text, at + 1) : CLexer.endOfBlank(text, at);
  }

  /** Behind a preprocessing directive on the line that begins at {@code at}, if there is one. */
  private static int skipDirective(String text, int at) {
    int first = at;
    while (first < text.length() && (text.charAt(first) == ' ' || text.charAt(first) == '\t')) {
      first++;
    }
    if (first == text.length() || text.charAt(first) != '#') {
      return at;
    }
    int end = text.indexOf('\n', first);
    return end < 0 ? text.length() : end;
  }

  /** Where the next token begins, from an offset between tokens on. */
  public static int nextToken(String text, int from) {
    int at = from;
    while (at < text.length() && skipBlank(text, at) > at) {
      at = skipBlank(text, at);
    }
    return at;
  }

  /** Behind a macro's name at {@code at}, and behind its arguments if it has any. */
  public static int endOfMacroUse(String text, int at) {
    int end = at;
    while (end < text.length() && CLexer.isInWord(text.charAt(end))) {
      end++;
    }
    int open = nextToken(text, end);
    if (open == text.length() || text.charAt(open) != '(') {
      return end;
    }
    int close = closing(text, open, text.length());
    return close < 0 ? end : close;
  }

  /** Whether a stretch is balanced and has no comma outside parentheses. */
  public static boolean oneArgument(String text, int start, int end) {
    if (start > end || end > text.length()) {
      return false;
    }
    for (int at = nextToken(text, start); at < end; at = nextToken(text, at)) {
      switch (text.charAt(at)) {
        case '(' -> {
          at = closing(text, at, end);
          if (at < 0) {
            return false;
          }
        }
        case ')', ',' -> {
          return false;
        }
        default -> at = CLexer.endOfToken(text, at);
      }
    }
    return true;
  }

  /** Behind the parenthesis that closes the one at {@code open}; -1 if none does before the end. */
  private static int closing(String text, int open, int end) {
    int depth = 0;
    for (int at = open; at < end; at = nextToken(text, at)) {
      char c = text.charAt(at);
      depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      at = CLexer.endOfToken(text, at);
      if (depth == 0) {
        return at;
      }
    }
    return -1;
  }
}
