package org.farkas.jvm.names;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.criteria.names.Wording;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns names and values into parts of an identifier. */
@NullMarked
public final class Words {
  private Words() {}

  /** The words of a name in camel case or with underscores, in lower case. */
  public static List<String> split(String name) {
    return Stream.of(
            name.split("(?<=[a-z\\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[^a-zA-Z\\d]+", -1))
        .filter(each -> !each.isEmpty())
        .map(each -> each.toLowerCase(Locale.ROOT))
        .toList();
  }

  /** {@code MAX_SIZE} and {@code maxSize} both give {@code MaxSize}. */
  public static String capital(String name) {
    return split(name).stream()
        .map(each -> Character.toUpperCase(each.charAt(0)) + each.substring(1))
        .collect(Collectors.joining());
  }

  /** The word for a variable; the usual abbreviations are spelt out. */
  public static String variable(String name) {
    return switch (name) {
      case "o", "obj", "that" -> "Other";
      case "s", "str" -> "Text";
      case "ch" -> "Char";
      default -> property(name);
    };
  }

  /** What a getter gets: {@code getName} gives {@code Name}. */
  public static String property(String getter) {
    return capital(getter.replaceFirst("^(get|is)(?=[A-Z])", ""));
  }

  /** Whether an {@code int} variable of this name usually holds a character. */
  public static boolean isCharacter(String variable) {
    return variable.matches("ch|chr|cp|character|code[pP]oint|.*(Char|Character|CodePoint)");
  }

  public static String type(Class<?> type) {
    return capital(type.getSimpleName().replace("[]", "Array"));
  }

  /** The word for null, a boolean, an empty string, zero, a negative number or NaN. */
  public static Optional<String> special(@Nullable Object literal) {
    return Optional.ofNullable(
        switch (literal) {
          case null -> "Null";
          case Boolean flag -> flag ? "True" : "False";
          case String text -> text.isEmpty() ? "Empty" : text.isBlank() ? "Blank" : null;
          case Number number when Double.isNaN(number.doubleValue()) -> "NaN";
          case Number number ->
              number.doubleValue() == 0 ? "Zero" : number.doubleValue() < 0 ? "Negative" : null;
          default -> null;
        });
  }

  /** A literal in words. */
  public static String value(@Nullable Object literal) {
    return switch (literal) {
      case null -> "null";
      case String text when !text.isEmpty() && text.isBlank() -> "blank";
      case Number number -> Wording.number(number.toString());
      default -> Wording.text(literal.toString());
    };
  }

  /** The value itself, if it is a short word, a character or a short number. */
  public static Optional<String> exact(@Nullable Object literal) {
    String text = String.valueOf(literal);
    return literal instanceof Number
        ? Wording.shortNumber(text)
        : Optional.of(value(literal)).filter(_ -> text.matches("(?s).|[a-zA-Z\\d][\\w-]{0,15}"));
  }
}
