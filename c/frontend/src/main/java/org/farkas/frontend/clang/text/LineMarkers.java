package org.farkas.frontend.clang.text;

import java.nio.charset.StandardCharsets;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the line markers of preprocessed text, such as {@code # 12 "pump.c"}. */
@NullMarked
public final class LineMarkers {
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2}|.)");

  private LineMarkers() {}

  /**
   * The name of a marker's file. Clang writes each byte that is not ASCII as an octal escape.
   *
   * @param quoted the text between the quotes, one byte a char
   */
  public static String fileName(String quoted) {
    String bytes =
        ESCAPE.matcher(quoted).replaceAll(each -> Matcher.quoteReplacement(unescaped(each)));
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
