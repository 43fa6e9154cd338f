package org.farkas.library.text;

import java.util.Map;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Numbers and texts of a scenario as C++ expressions. */
@NullMarked
final class CppLiterals {
  private static final Map<String, String> SUFFIXES =
      Map.of(
          "int", "",
          "unsigned int", "u",
          "long", "L",
          "unsigned long", "UL",
          "long long", "LL",
          "unsigned long long", "ULL");

  private CppLiterals() {}

  /**
   * A number.
   *
   * @param exact whether it must have this type, and not one that converts to it
   */
  static String number(String text, CType type, boolean exact) {
    String plain = ValueText.number(text);
    if (isParameter(text)) {
      return text; // it has this type
    }
    boolean isDigits = plain.matches("-?\\d+");
    return switch (type) {
      case CType.Enumeration it ->
          it.constants().stream().anyMatch(each -> each.name().equals(text))
              ? text
              : cast(it.spelling(), plain);
      case CType.Floating it when it.sizeBytes() == Float.BYTES ->
          plain.startsWith("_") || plain.startsWith("-_")
              ? cast("float", plain)
              : (float) Double.parseDouble(text) + "f";
      case CType.Int it when it.isBool() ->
          isDigits ? String.valueOf(!plain.equals("0")) : cast("bool", plain);
      case CType.Int it when it.isChar() && plain.matches("\\d+") && isLetter(plain) ->
          CharacterText.character(Integer.parseInt(plain));
      case CType.Int it when exact ->
          isDigits && SUFFIXES.containsKey(it.spelling()) && !plain.equals("-2147483648")
              ? plain + SUFFIXES.get(it.spelling())
              : cast(it.spelling(), plain);
      default -> plain;
    };
  }

  /** Whether the text of a number names a parameter of the body. */
  static boolean isParameter(String text) {
    return text.matches("[a-z]\\w*");
  }

  private static boolean isLetter(String code) {
    return code.length() < 4
        && Integer.parseInt(code) < 128
        && CharacterText.readable(Integer.parseInt(code));
  }

  static String cast(String type, String value) {
    return "static_cast<%s>(%s)".formatted(type, value);
  }

  /** A string or view, which may hold NUL. */
  static String string(String data, String type, boolean exact) {
    return exact || data.indexOf(0) >= 0 ? type + stringArguments(data) : ValueText.string(data);
  }

  /** The arguments of its constructor, in parentheses. */
  static String stringArguments(String data) {
    return "(" + ValueText.string(data) + (data.indexOf(0) >= 0 ? ", " + data.length() : "") + ")";
  }
}
