package org.farkas.library.text;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.library.api.ApiParameter;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Numbers and data as C expressions. Data has one byte in each char. */
@NullMarked
public final class ValueText {
  private ValueText() {}

  /** A number as a scenario has it: with the names of the headers where they fit. */
  public static String integer(
      long value, CType type, List<CType.EnumConstant> choices, boolean combines) {
    List<CType.EnumConstant> all = type instanceof CType.Enumeration it ? it.constants() : choices;
    boolean signed = ApiParameter.integer(type).map(CType.Int::signed).orElse(true);
    List<String> names = new ArrayList<>();
    long left = value;
    for (CType.EnumConstant each :
        all.stream().sorted(Comparator.comparingInt(it -> -Long.bitCount(it.value()))).toList()) {
      if (each.value() == value && (signed || value >= 0)) {
        return each.name();
      } else if (combines && (each.value() & ~value) == 0 && (each.value() & left) != 0) {
        names.add(each.name());
        left &= ~each.value();
      }
    }
    return left == 0 && !names.isEmpty()
        ? String.join(" | ", names)
        : signed ? Long.toString(value) : Long.toUnsignedString(value);
  }

  static String number(String text) {
    if (text.matches("\\d{19,}")) {
      long value = Long.parseUnsignedLong(text);
      return value < 0 && value > -1000 ? "(uint64_t)" + value : "0x%xu".formatted(value);
    }
    return switch (text) {
      case "-9223372036854775808" -> "INT64_MIN";
      case "NaN" -> "__builtin_nan(\"\")";
      case "Infinity", "-Infinity" -> text.replace("Infinity", "__builtin_inf()");
      default -> text;
    };
  }

  static String string(String data) {
    return String.join(
        "\n            ", CharacterText.strings(data.getBytes(StandardCharsets.ISO_8859_1)));
  }

  /** What initialises an array: a string literal if there is one, else a list. */
  static String initialiser(String data, CType element) {
    return element.sizeBytes() == 1 ? string(data) : list(data, element);
  }

  static String list(String data, CType element) {
    int width = (int) element.sizeBytes();
    List<String> numbers = new ArrayList<>();
    StringBuilder narrow = new StringBuilder();
    for (int at = 0; at + width <= data.length(); at += width) {
      long bits =
          new BigInteger(
                  new StringBuilder(data.substring(at, at + width))
                      .reverse()
                      .toString()
                      .getBytes(StandardCharsets.ISO_8859_1))
              .longValue();
      boolean signed = ApiParameter.integer(element).map(CType.Int::signed).orElse(true);
      narrow.append(bits >= 0 && bits < 256 ? Character.toString((int) bits) : "");
      numbers.add(
          number(
              element.isInteger()
                  ? integer(
                      signed ? bits : bits & (-1L >>> (Long.SIZE - Byte.SIZE * width)),
                      element,
                      List.of(),
                      false)
                  : Double.toString(
                      width == Float.BYTES
                          ? Float.intBitsToFloat((int) bits)
                          : Double.longBitsToDouble(bits))));
    }
    if (element instanceof CType.Int it
        && it.spelling().equals("wchar_t")
        && narrow.length() == numbers.size()) {
      return "L" + string(narrow.toString());
    }
    return IntStream.range(0, numbers.size())
        .mapToObj(i -> (i == 0 ? "" : i % 12 == 0 ? ",\n            " : ", ") + numbers.get(i))
        .collect(Collectors.joining("", numbers.isEmpty() ? "{0" : "{", "}"));
  }
}
