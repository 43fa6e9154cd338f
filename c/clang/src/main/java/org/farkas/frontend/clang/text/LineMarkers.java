package org.farkas.frontend.clang.text;

import java.nio.charset.StandardCharsets;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the line markers of preprocessed text, such as {@code # 12 "pump.c"}. The text has one byte
 * a char.
 */
@NullMarked
public final class LineMarkers {
  /** A whole line; its groups are the line number, the text between the quotes, and the flags. */
  public static final Pattern PATTERN =
      Pattern.compile("(?md)^# (\\d{1,10}) \"((?:[^\"\\\\\\n]|\\\\.)*+)\"((?: \\d)*)\\r?$");

  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2}|.)");

  private LineMarkers() {}

  /** The number of the line that follows a marker. */
  public static int line(MatchResult marker) {
    return (int) Math.min(Long.parseLong(marker.group(1)), Integer.MAX_VALUE);
  }

  /** Whether the text after a marker comes from a system header. */
  public static boolean isSystem(MatchResult marker) {
    return marker.group(3).contains("3");
  }

  /** The name of a marker's file. Clang writes each byte that is not ASCII as an octal escape. */
  public static String fileName(MatchResult marker) {
    String bytes =
        ESCAPE
            .matcher(marker.group(2))
            .replaceAll(each -> Matcher.quoteReplacement(unescaped(each)));
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  private static String unescaped(MatchResult escape) {
    String text = escape.group(1);
    return switch (text) {
      case "t" -> "\t";
      case "n" -> "\n";
      default -> text.length() == 1 ? text : Character.toString(Integer.parseInt(text, 8));
    };
  }
}
