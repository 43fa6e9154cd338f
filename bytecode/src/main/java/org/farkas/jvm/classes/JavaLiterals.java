package org.farkas.jvm.classes;

import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes boxed primitives and strings as Java source. */
@NullMarked
public final class JavaLiterals {
  private static final Map<Object, String> NAMED =
      Map.ofEntries(
          Map.entry(Integer.MAX_VALUE, "Integer.MAX_VALUE"),
              Map.entry(Integer.MIN_VALUE, "Integer.MIN_VALUE"),
          Map.entry(Long.MAX_VALUE, "Long.MAX_VALUE"), Map.entry(Long.MIN_VALUE, "Long.MIN_VALUE"),
          Map.entry(Double.NaN, "Double.NaN"), Map.entry(Double.MAX_VALUE, "Double.MAX_VALUE"),
          Map.entry(Double.POSITIVE_INFINITY, "Double.POSITIVE_INFINITY"),
              Map.entry(Double.NEGATIVE_INFINITY, "Double.NEGATIVE_INFINITY"),
          Map.entry(Float.NaN, "Float.NaN"), Map.entry(Float.MAX_VALUE, "Float.MAX_VALUE"),
          Map.entry(Float.POSITIVE_INFINITY, "Float.POSITIVE_INFINITY"),
              Map.entry(Float.NEGATIVE_INFINITY, "Float.NEGATIVE_INFINITY"));

  private JavaLiterals() {}

  public static String of(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case Number number when NAMED.containsKey(number) -> NAMED.getOrDefault(number, "");
      case String text -> quoted(text, '"');
      case Character letter -> quoted(letter.toString(), '\'');
      case Long number -> number + "L";
      case Float number -> number + "f";
      case Short number -> "(short) " + number;
      case Byte number -> "(byte) " + number;
      default -> value.toString();
    };
  }

  /** Source text that every encoding can hold. */
  public static String inAscii(String source) {
    return source
        .chars()
        .mapToObj(it -> it > '~' ? "\\u%04x".formatted(it) : Character.toString(it))
        .collect(Collectors.joining());
  }

  /** Invisible and combining characters stay escaped. */
  private static boolean isReadable(char letter) {
    return String.valueOf(letter).matches("[\\p{L}\\p{N}\\p{P}\\p{S}&&[^\\x{fffd}]]");
  }

  private static String quoted(String text, char quote) {
    StringBuilder out = new StringBuilder().append(quote);
    for (int i = 0; i < text.length(); i++) {
      char letter = text.charAt(i);
      int escape = "\b\t\n\f\r\\".indexOf(letter);
      if (escape >= 0 || letter == quote) {
        out.append('\\').append(escape >= 0 ? "btnfr\\".charAt(escape) : quote);
      } else if (letter < ' ' || (letter > '~' && !isReadable(letter))) {
        out.append("\\u%04x".formatted((int) letter));
      } else {
        out.append(letter);
      }
    }
    return out.append(quote).toString();
  }
}
