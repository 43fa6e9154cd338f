package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.InputPath;
import org.farkas.testcase.ShapeOptions;

/** The options about the inputs' shapes. */
final class ShapeArguments {
  /** More elements than this are no unit test any more. */
  static final long MAX_ELEMENTS = 1_000_000;

  /** The options that speak of single inputs. */
  static final Set<Option<?>> OF_ONE_INPUT =
      Set.of(
          Options.RANGE,
          Options.LENGTH,
          Options.STRING,
          Options.BUFFER,
          Options.NOT_NULL,
          Options.ALIAS);

  private ShapeArguments() {}

  /** The options, checked. */
  static ShapeOptions parse(Settings settings) {
    Map<String, ShapeOptions.Range> parsedRanges = new HashMap<>();
    for (String text : settings.all(Options.RANGE)) {
      String[] parts = split("--range", text, "x=0..100");
      put("--range", parsedRanges, parts[0], range(text, parts[1]));
    }
    Map<String, Long> parsedLengths = new HashMap<>();
    for (String text : settings.all(Options.LENGTH)) {
      String[] parts = split("--length", text, "p=8");
      put("--length", parsedLengths, parts[0], count("--length", text, parts[1], 1));
    }
    Map<String, Long> parsedStrings = new HashMap<>();
    for (String text : settings.all(Options.STRING)) {
      String[] parts = split("--string", text, "s=16");
      put("--string", parsedStrings, parts[0], count("--string", text, parts[1], 0));
    }
    Set<String> plain = new HashSet<>(settings.all(Options.BUFFER));
    for (String name : parsedStrings.keySet()) {
      if (parsedLengths.containsKey(name)) {
        throw bad(
            "'%s' has both --length and --string".formatted(name),
            "use --length for a buffer and --string for a string");
      }
      if (plain.contains(name)) {
        throw bad("'%s' is both a --string and a --buffer".formatted(name), "");
      }
    }
    return new ShapeOptions(
            parsedRanges,
            parsedLengths,
            parsedStrings,
            plain,
            new HashSet<>(settings.all(Options.NOT_NULL)),
            inputs(settings.get(Options.GLOBALS)))
        .with(settings.all(Options.ALIAS).stream().map(ShapeArguments::alias).distinct().toList());
  }

  private static Aliases.Alias alias(String text) {
    boolean equal = text.contains("=");
    String[] sides = text.split(equal ? "=" : ",", -1);
    if (sides.length != 2 || sides[0].isBlank() || sides[1].isBlank()) {
      throw bad(
          "--alias '%s' does not name two pointers".formatted(text),
          "write p,q if they may alias, or p=q if they are equal");
    }
    return new Aliases.Alias(sides[0].strip(), sides[1].strip(), equal);
  }

  private static boolean inputs(String globals) {
    return switch (globals) {
      case "input" -> true;
      case "initial" -> false;
      default -> throw bad("--globals must be 'input' or 'initial', not '" + globals + "'", "");
    };
  }

  private static String[] split(String option, String text, String example) {
    int equals = text.indexOf('=');
    if (equals <= 0 || equals == text.length() - 1) {
      throw bad(
          "%s '%s' is not of the form NAME=VALUE".formatted(option, text), "such as " + example);
    }
    return new String[] {text.substring(0, equals).strip(), text.substring(equals + 1).strip()};
  }

  private static <T> void put(String option, Map<String, T> values, String name, T value) {
    for (String other : values.keySet()) {
      if (shortest(other).equals(shortest(name))) {
        throw bad("%s is given twice for '%s'".formatted(option, name), "");
      }
    }
    values.put(name, value);
  }

  /** Two spellings of one place are one. */
  static Object shortest(String name) {
    return InputPath.parse(name).<Object>map(InputPath::shortest).orElse(name);
  }

  private static ShapeOptions.Range range(String text, String bounds) {
    int dots = bounds.indexOf("..");
    if (dots <= 0 || dots + 2 >= bounds.length()) {
      throw bad("--range '%s' is not NAME=LOW..HIGH".formatted(text), "such as x=0..100");
    }
    BigDecimal low = number(text, bounds.substring(0, dots));
    BigDecimal high = number(text, bounds.substring(dots + 2));
    if (low.compareTo(high) > 0) {
      throw bad("--range '%s' is empty: its low end is above its high end".formatted(text), "");
    }
    return new ShapeOptions.Range(low.toPlainString(), high.toPlainString());
  }

  private static BigDecimal number(String text, String number) {
    try {
      String trimmed = number.strip();
      String digits = trimmed.replaceFirst("^[-+]", "");
      if (digits.startsWith("0x") || digits.startsWith("0X")) {
        BigInteger value = new BigInteger(digits.substring(2), 16);
        return new BigDecimal(trimmed.startsWith("-") ? value.negate() : value);
      }
      BigDecimal value = new BigDecimal(trimmed);
      if (Math.abs((long) value.scale()) > 400) {
        throw new NumberFormatException("outside the range of every C type");
      }
      return value;
    } catch (NumberFormatException e) {
      throw bad("--range '%s': '%s' is not a number".formatted(text, number), "");
    }
  }

  private static long count(String option, String text, String number, long least) {
    if (!number.matches("\\d{1,18}")
        || Long.parseLong(number) < least
        || Long.parseLong(number) > MAX_ELEMENTS) {
      throw bad(
          "%s '%s': the number must be between %d and %d"
              .formatted(option, text, least, MAX_ELEMENTS),
          "");
    }
    return Long.parseLong(number);
  }
}
