package org.farkas.frontend.clang.dialect;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.text.CLexer;
import org.farkas.base.text.CLexer.Token;
import org.jspecify.annotations.NullMarked;

/** The tokens of a C text, directives included, with replacements that move no line. */
@NullMarked
final class TokenEdits {
  private final String text;
  private final List<Token> tokens;
  private final TreeMap<Integer, Edit> edits = new TreeMap<>();

  private record Edit(int last, String text) {}

  TokenEdits(String text) {
    this.text = text;
    this.tokens = CLexer.tokens(text);
  }

  int size() {
    return tokens.size();
  }

  /** A token's text; empty beyond either end. */
  String at(int index) {
    return index < 0 || index >= size() ? "" : tokens.get(index).text();
  }

  boolean isIdentifier(int index) {
    return !at(index).isEmpty()
        && at(index).chars().allMatch(c -> CLexer.isInWord((char) c))
        && !isNumber(index);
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
