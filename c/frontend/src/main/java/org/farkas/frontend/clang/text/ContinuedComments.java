package org.farkas.frontend.clang.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Finds code that a {@code //} comment swallows because the comment ends in a backslash. In
 * Shift-JIS, GBK and Big5 that byte may be the second half of a character, so nobody sees it.
 */
@NullMarked
public final class ContinuedComments {
  private ContinuedComments() {}

  /** The first swallowed line of each such comment, counted from 1. */
  public static List<Integer> swallowedLines(String text) {
    List<Integer> swallowed = new ArrayList<>();
    State state = State.CODE;
    boolean reported = false;
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      if (state != State.LINE_COMMENT) {
        reported = false;
      } else if (!reported && !line.isBlank() && !line.strip().startsWith("//")) {
        swallowed.add(number);
        reported = true;
      }
      state = after(line, state);
      if (state != State.BLOCK_COMMENT && !line.stripTrailing().endsWith("\\")) {
        state = State.CODE;
      }
    }
    return swallowed;
  }

  private enum State {
    CODE,
    STRING,
    CHARACTER,
    BLOCK_COMMENT,
    LINE_COMMENT
  }

  private static State after(String line, State start) {
    State state = start;
    int at = 0;
    while (at < line.length() && state != State.LINE_COMMENT) {
      char c = line.charAt(at);
      int length = 1;
      if (state == State.BLOCK_COMMENT) {
        if (line.startsWith("*/", at)) {
          state = State.CODE;
          length = 2;
        }
      } else if (state != State.CODE) {
        if (c == '\\') {
          length = 2;
        } else if (c == (state == State.STRING ? '"' : '\'')) {
          state = State.CODE;
        }
      } else if (line.startsWith("//", at)) {
        state = State.LINE_COMMENT;
      } else if (line.startsWith("/*", at)) {
        state = State.BLOCK_COMMENT;
        length = 2;
      } else if (c == '"' || c == '\'') {
        state = c == '"' ? State.STRING : State.CHARACTER;
      }
      at += length;
    }
    return state;
  }
}
