package org.farkas.frontend.clang.dialect;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The tokens of a C text, directives included, with replacements that move no line. */
@NullMarked
final class TokenEdits {
  private final String text;
  private final List<Token> tokens = new ArrayList<>();
  private final TreeMap<Integer, Edit> edits = new TreeMap<>();

  /**
   * An identifier, a number, a literal or one other character.
   *
   * @param directive the index of the {@code #} that starts its directive; -1 outside directives
   */
  private record Token(String text, int start, int directive) {}

  private record Edit(int last, String text) {}

  TokenEdits(String text) {
    this.text = text;
    int directive = -1;
    boolean lineStart = true;
    for (int at = 0; at < text.length(); ) {
      int end = endOfBlank(at);
      if (text.charAt(at) == '\n') {
        directive = -1;
        lineStart = true;
      } else if (end == at) {
        end = endOfToken(at);
        directive = lineStart && text.charAt(at) == '#' ? tokens.size() : directive;
        tokens.add(new Token(text.substring(at, end), at, directive));
        lineStart = false;
      }
      at = end;
    }
  }

  private int endOfBlank(int at) {
    if (text.startsWith("/*", at)) {
      int end = text.indexOf("*/", at + 2);
      return end < 0 ? text.length() : end + 2;
    }
    if (text.startsWith("//", at)) {
      int end = text.indexOf('\n', at);
      return end < 0 ? text.length() : end;
    }
    if (text.startsWith("\\\n", at) || text.startsWith("\\\r\n", at)) {
      return text.indexOf('\n', at) + 1;
    }
    return Character.isWhitespace(text.charAt(at)) ? at + 1 : at;
  }

  private int endOfToken(int at) {
    char first = text.charAt(at);
    int end = at + 1;
    if (first == '"' || first == '\'') {
      while (end < text.length() && text.charAt(end) != first && text.charAt(end) != '\n') {
        end += text.charAt(end) == '\\' ? 2 : 1;
      }
      return Math.min(text.startsWith("\n", end) ? end : end + 1, text.length());
    }
    while (isWordPart(first) && end < text.length() && isWordPart(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isWordPart(char c) {
    return Character.isLetterOrDigit(c) || c == '_' || c == '$';
  }

  int size() {
    return tokens.size();
  }

  /** A token's text; empty beyond either end. */
  String at(int index) {
    return index < 0 || index >= size() ? "" : tokens.get(index).text();
  }

  boolean isIdentifier(int index) {
    return !at(index).isEmpty() && isWordPart(at(index).charAt(0)) && !isNumber(index);
  }

  boolean isNumber(int index) {
    return !at(index).isEmpty() && Character.isDigit(at(index).charAt(0));
  }

  /** The name of the directive that holds a token, such as {@code define}; else empty. */
  String directive(int index) {
    int hash = tokens.get(index).directive();
    return hash < 0 ? "" : at(hash + 1);
  }

  /** Whether a token is C code, in a macro's body or outside directives. */
  boolean isCode(int index) {
    int hash = tokens.get(index).directive();
    return hash < 0 || (at(hash + 1).equals("define") && index > hash + 2);
  }

  /** Whether two tokens are in one directive, or both in none. */
  boolean together(int one, int other) {
    return other >= 0
        && other < size()
        && tokens.get(one).directive() == tokens.get(other).directive();
  }

  /** The parenthesis that closes the one at an index; -1 if there is none. */
  int closing(int open) {
    return closing(open, "(", ")");
  }

  /** The same for any pair of brackets. */
  int closing(int open, String opener, String closer) {
    int depth = 0;
    for (int i = open; at(open).equals(opener) && i < size(); i++) {
      depth += at(i).equals(opener) ? 1 : at(i).equals(closer) ? -1 : 0;
      if (depth == 0) {
        return together(open, i) ? i : -1;
      }
    }
    return -1;
  }

  /** Tokens on one line, both ends included. */
  String spelling(int first, int last) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(i -> (i > first && tokens.get(i).start() > end(i - 1) ? " " : "") + at(i))
        .collect(Collectors.joining());
  }

  /** Replaces tokens, both ends included. Of overlapping replacements the leftmost counts. */
  void replace(int first, int last, String replacement) {
    edits.putIfAbsent(first, new Edit(last, replacement));
  }

  /** How many characters some tokens take, both ends included. */
  int width(int first, int last) {
    return end(last) - tokens.get(first).start();
  }

  /** The text with the replacements. Columns stay, unless a replacement needs more room. */
  String edited() {
    StringBuilder out = new StringBuilder();
    int copied = 0;
    for (var each : edits.entrySet()) {
      Token first = tokens.get(each.getKey());
      if (first.start() >= copied) {
        String replacement = each.getValue().text();
        out.append(text, copied, first.start()).append(replacement);
        copied = end(each.getValue().last());
        String old = text.substring(first.start(), copied);
        int breaks = (int) old.chars().filter(c -> c == '\n').count();
        int width = old.length() - (breaks > 0 ? old.lastIndexOf('\n') + 1 : replacement.length());
        out.repeat(first.directive() < 0 ? "\n" : " \\\n", breaks).repeat(' ', Math.max(0, width));
      }
    }
    return out.append(text, copied, text.length()).toString();
  }

  private int end(int index) {
    return tokens.get(index).start() + at(index).length();
  }
}
