package org.farkas.frontend.clang.text;

import java.util.ArrayDeque;
import java.util.Deque;
import org.farkas.base.text.CLexer;
import org.jspecify.annotations.NullMarked;

/** Estimates from above how deep the syntax tree of a preprocessed text is, by counting tokens. */
@NullMarked
public final class NestingDepth {
  /** The text within one pair of brackets. */
  private static final class Level {
    /** The tokens of the current statement or list, and those since its last comma. */
    int tokens;

    int sinceComma;
    int inner;
    int deepest;
    int longestItem;

    void endStatement() {
      deepest = Math.max(deepest, tokens + inner);
      tokens = 0;
      sinceComma = 0;
      inner = 0;
    }

    /** What is left before a closing brace is a list, whose items are not nested. */
    int depth(boolean braces) {
      return Math.max(deepest, (braces ? longestItem : tokens) + inner);
    }
  }

  private NestingDepth() {}

  public static int of(String text) {
    Deque<Level> outer = new ArrayDeque<>();
    Level level = new Level();
    for (int at = SourceLexer.nextToken(text, 0); at < text.length(); ) {
      char first = text.charAt(at);
      at = SourceLexer.nextToken(text, CLexer.endOfToken(text, at));
      level.tokens++;
      level.sinceComma = first == ',' ? 0 : level.sinceComma + 1;
      level.longestItem = Math.max(level.longestItem, level.sinceComma);
      if ("([{".indexOf(first) >= 0) {
        outer.push(level);
        level = new Level();
      } else if (")]}".indexOf(first) >= 0 && !outer.isEmpty()) {
        int depth = level.depth(first == '}');
        level = outer.pop();
        level.inner = Math.max(level.inner, depth);
      }
      boolean beforeWord = at < text.length() && CLexer.isInWord(text.charAt(at));
      if ((first == ';' || (first == '}' && beforeWord)) && !text.startsWith("else", at)) {
        level.endStatement();
      }
    }
    return outer.isEmpty() ? level.depth(false) : Integer.MAX_VALUE;
  }
}
