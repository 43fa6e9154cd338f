package org.farkas.exec.observe;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The text of {@code printf} for the conversions d, i, u, o, x, X, c, s and f (C11 7.21.6.1). */
@NullMarked
public final class PrintFormat {
  private static final Pattern CONVERSION =
      Pattern.compile(
          "%(?<flags>[-+ 0]*)(?<width>\\d{0,3})(?:\\.(?<precision>\\d{0,3}))?"
              + "(?<size>hh|h|ll|l|j|z|t|)(?<kind>[diuoxXcsf%])");

  private PrintFormat() {}

  /**
   * An argument after the format.
   *
   * @param bits empty if they are not known
   * @param text the string that it points to, if that is known
   */
  public record Argument(Optional<Long> bits, int widthBits, Optional<String> text) {}

  /** The text; empty if a conversion is not supported, or its argument is not known. */
  public static Optional<String> of(String format, List<Argument> arguments) {
    StringBuilder out = new StringBuilder();
    Iterator<Argument> next = arguments.iterator();
    Matcher conversion = CONVERSION.matcher(format);
    int from = 0;
    for (int at; (at = format.indexOf('%', from)) >= 0; from = conversion.end()) {
      if (!conversion.region(at, format.length()).lookingAt()) {
        return Optional.empty();
      }
      Optional<String> text =
          conversion.group().equals("%%")
              ? Optional.of("%")
              : next.hasNext() ? converted(conversion, next.next()) : Optional.empty();
      if (text.isEmpty()) {
        return text;
      }
      out.append(format, from, at).append(text.get());
    }
    return Optional.of(out.append(format, from, format.length()).toString());
  }

  private static Optional<String> converted(Matcher conversion, Argument argument) {
    String given = conversion.group("precision");
    int precision = given == null ? -1 : Integer.parseInt("0" + given);
    boolean wide = !conversion.group("size").isEmpty();
    return switch (conversion.group("kind")) {
      case "%" -> Optional.empty();
      case "s" ->
          argument
              .text()
              .filter(_ -> !wide)
              .map(all -> precision < 0 ? all : all.substring(0, Math.min(precision, all.length())))
              .map(text -> padded(conversion, "", text, false));
      case "c" ->
          argument
              .bits()
              .filter(_ -> !wide)
              .map(bits -> padded(conversion, "", Character.toString((int) (bits & 0xff)), false));
      case "f" ->
          argument
              .bits()
              .map(Double::longBitsToDouble)
              .filter(Double::isFinite)
              .map(number -> fixed(conversion, number, precision < 0 ? 6 : precision));
      default ->
          argument.bits().map(bits -> integer(conversion, bits, argument.widthBits(), precision));
    };
  }

  private static String fixed(Matcher conversion, double number, int precision) {
    BigDecimal digits = new BigDecimal(number).abs().setScale(precision, RoundingMode.HALF_EVEN);
    String sign = sign(conversion, Double.doubleToLongBits(number) < 0);
    return padded(conversion, sign, digits.toPlainString(), true);
  }

  private static String integer(Matcher conversion, long bits, int widthBits, int precision) {
    String size = conversion.group("size");
    String kind = conversion.group("kind");
    int unused = Long.SIZE - (size.equals("hh") ? 8 : size.equals("h") ? 16 : widthBits);
    boolean signed = kind.equals("d") || kind.equals("i");
    long value = signed ? bits << unused >> unused : bits << unused >>> unused;
    int radix = kind.equals("o") ? 8 : kind.equalsIgnoreCase("x") ? 16 : 10;
    String digits =
        value == 0 && precision == 0
            ? ""
            : Long.toUnsignedString(signed && value < 0 ? -value : value, radix);
    digits = "0".repeat(Math.max(0, precision - digits.length())) + digits;
    return padded(
        conversion,
        signed ? sign(conversion, value < 0) : "",
        kind.equals("X") ? digits.toUpperCase(Locale.ROOT) : digits,
        precision < 0);
  }

  private static String sign(Matcher conversion, boolean negative) {
    String flags = conversion.group("flags");
    return negative ? "-" : flags.contains("+") ? "+" : flags.contains(" ") ? " " : "";
  }

  private static String padded(Matcher conversion, String sign, String text, boolean zeros) {
    String flags = conversion.group("flags");
    int width = Integer.parseInt("0" + conversion.group("width"));
    int missing = Math.max(0, width - sign.length() - text.length());
    if (flags.contains("-")) {
      return sign + text + " ".repeat(missing);
    }
    return zeros && flags.contains("0")
        ? sign + "0".repeat(missing) + text
        : " ".repeat(missing) + sign + text;
  }
}
