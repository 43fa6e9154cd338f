package org.farkas.frontend.clang.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.farkas.base.text.CLexer;
import org.jspecify.annotations.NullMarked;

/**
 * Finds code that a {@code //} comment swallows because the comment ends in a backslash. In
 * Shift-JIS, GBK and Big5 that byte may be the second half of a character, so nobody sees it.
 */
@NullMarked
public final class ContinuedComments {
  /** Compilers also join lines if blanks follow the backslash, or another backslash precedes it. */
  private static final Pattern SPLICE = Pattern.compile("(?<!\\\\)\\\\++[ \\t]*+\n");

  private ContinuedComments() {}

  /** The first swallowed line of each such comment, counted from 1. */
  public static List<Integer> swallowedLines(String original) {
    String text = SPLICE.matcher(original.replaceAll("\r\n?", "\n")).replaceAll("\\\\\n");
    List<Integer> swallowed = new ArrayList<>();
    for (int at = 0, end; at < text.length(); at = end) {
      int blank = CLexer.endOfBlank(text, at);
      end = blank > at ? blank : CLexer.endOfToken(text, at);
      List<String> lines =
          text.startsWith("//", at) ? text.substring(at, end).lines().toList() : List.of();
      for (int i = 1; i < lines.size(); i++) {
        if (!lines.get(i).isBlank() && !lines.get(i).strip().startsWith("//")) {
          swallowed.add(i + (int) text.substring(0, at + 1).lines().count());
          break;
        }
      }
    }
    return swallowed;
  }
}
