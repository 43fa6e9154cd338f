package org.farkas.jvm.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/**
 * The literals of the default search: mostly small ones, and those near constants and compared
 * values.
 */
@NullMarked
final class Literals {
  private static final List<String> WORDS =
      List.of(
          "a",
          "b",
          "abc",
          "ABC",
          "Hello World",
          " ",
          "a b",
          "a,b",
          "a.b",
          "a/b",
          "key=value",
          "{\"key\":\"value\"}",
          "{\"a\":1}",
          "[\"a\"]",
          "\n",
          "\r\n",
          "\t",
          "\u00e9",
          "\ud83d\ude00",
          "true",
          "1",
          "0",
          "-1",
          "1.5",
          "1e3",
          "0x1F",
          "1234567890123456789012",
          "2020-02-29",
          "12:30:45",
          "2020-02-29T12:30:45Z",
          "2100-01-01T08:15:00Z",
          "PT1H30M",
          "UTF-8",
          "UTC",
          "en",
          "user@example.com",
          "http://example.com/a?b=c");

  private static final String PUNCTUATION =
      " \n\t\r.,:;-_/\\\"'()[]{}<>=+*%$#@&|?!\u0000\u00e9\u4e2d";

  private final Choices choices;
  private final RandomGenerator random;
  private final Seeds ofClass = new Seeds();
  private final Seeds observed = new Seeds();
  private final List<String> patterns = new ArrayList<>();
  private final List<Object> ofTests = new ArrayList<>();
  private Seeds ofMethod = ofClass;

  /** The literals of the test in the making, since equal values often matter. */
  private final List<Object> recent = new ArrayList<>();

  Literals(Choices choices, RandomGenerator random, List<Object> constants) {
    this.choices = choices;
    this.random = random;
    constants.forEach(ofClass::add);
    constants.stream()
        .distinct()
        .filter(each -> each instanceof String text && RegexSamples.looksLikePattern(text))
        .forEach(each -> patterns.add((String) each));
  }

  void focus(Seeds method, Sequence test) {
    ofMethod = method;
    recent.clear();
    test.steps()
        .forEach(
            step ->
                step.arguments()
                    .forEach(
                        each -> {
                          if (each instanceof Value.Literal(Object value) && value != null) {
                            recent.add(value);
                          }
                        }));
  }

  /** Adds literals of existing tests, which are also used whole, however long they are. */
  void adopt(List<Object> values) {
    ofTests.addAll(values);
    values.forEach(ofClass::add);
  }

  void observe(Object value) {
    if (value instanceof Messages.Snapshot(Messages.Snapshot.Form _, String pattern)) {
      if (!patterns.contains(pattern)) {
        patterns.add(pattern);
      }
    } else {
      observed.add(value);
    }
  }

  Object next(Class<?> type) {
    Class<?> box = JdkTypes.boxed(type);
    if (box == Boolean.class) {
      return random.nextBoolean();
    }
    List<Object> pool =
        choices.chance(0.15)
            ? recent
            : !ofTests.isEmpty() && choices.chance(0.2) ? ofTests : List.of();
    List<Object> same = pool.stream().filter(box::isInstance).toList();
    Object value =
        !same.isEmpty()
            ? choices.any(same)
            : box == String.class
                ? string()
                : box == Character.class ? (Object) character() : Numbers.as(box, number(box));
    recent.add(value);
    return value;
  }

  private Seeds seeds() {
    int roll = random.nextInt(10);
    return roll < 6 ? ofMethod : roll < 8 ? ofClass : observed;
  }

  private Number number(Class<?> box) {
    boolean floating = box == Double.class || box == Float.class;
    int roll = random.nextInt(100);
    List<Number> seeds = seeds().numbers;
    if (roll < 25 && !seeds.isEmpty()) {
      Number seed = choices.any(seeds);
      return choices.chance(0.6)
          ? seed
          : (Number) Numbers.plus(seed, random.nextBoolean() ? 1 : -1);
    }
    if (roll < 30) {
      return choices.any(
          floating
              ? List.<Number>of(
                  Double.NaN,
                  Double.POSITIVE_INFINITY,
                  Double.NEGATIVE_INFINITY,
                  -0.0,
                  Double.MAX_VALUE,
                  1e-10,
                  1e20)
              : box == Long.class
                  ? List.<Number>of(
                      Long.MAX_VALUE,
                      Long.MIN_VALUE,
                      Integer.MAX_VALUE + 1L,
                      Integer.MIN_VALUE - 1L,
                      1_600_000_000_000L,
                      4_102_444_800_000L)
                  : List.<Number>of(
                      Integer.MAX_VALUE,
                      Integer.MIN_VALUE,
                      127,
                      128,
                      255,
                      256,
                      Short.MAX_VALUE,
                      65_536,
                      2020));
    }
    long whole =
        roll < 35
            ? random.nextLong() >> random.nextInt(box == Long.class ? 0 : 32, 56)
            : roll < 42
                ? random.nextInt(-100, 1000)
                : roll < 55
                    ? random.nextInt(-5, 70)
                    : roll < 72 ? random.nextInt(1, 13) : random.nextInt(-1, 4);
    return floating && random.nextBoolean()
        ? (Number) (whole + random.nextInt(100) / 100.0)
        : (Number) whole;
  }

  char character() {
    int roll = random.nextInt(10);
    List<Character> seeds = seeds().characters;
    if (roll < 4 && !seeds.isEmpty()) {
      return choices.any(seeds);
    }
    return roll < 6
        ? PUNCTUATION.charAt(random.nextInt(PUNCTUATION.length()))
        : (char)
            (roll < 7 ? '0' + random.nextInt(10) : (roll < 9 ? 'a' : 'A') + random.nextInt(26));
  }

  private String string() {
    int roll = random.nextInt(100);
    if (roll < 8) {
      return "";
    }
    if (roll < 25 && !patterns.isEmpty()) {
      return RegexSamples.of(choices.any(patterns), random);
    }
    return IntStream.range(0, roll < 65 ? 1 : random.nextInt(2, 7))
        .mapToObj(_ -> token())
        .collect(Collectors.joining());
  }

  private String token() {
    int roll = random.nextInt(100);
    List<String> seeds = seeds().strings;
    if (roll < 35 && !seeds.isEmpty()) {
      return choices.any(seeds);
    }
    if (roll < 55) {
      return choices.any(WORDS);
    }
    if (roll < 70) {
      return choices.chance(0.7)
          ? number(Long.class).toString()
          : random
              .ints(random.nextInt(1, 15), 0, 10)
              .mapToObj(Integer::toString)
              .collect(Collectors.joining());
    }
    return String.valueOf(character());
  }

  /** A literal near this one, of the same type. */
  Object vary(Object value) {
    if (value instanceof Boolean flag) {
      return !flag;
    }
    if (choices.chance(0.3)) {
      return next(value.getClass());
    }
    if (value instanceof String text) {
      return varyText(text);
    }
    Number number = Numbers.of(value).orElseThrow();
    return switch (random.nextInt(8)) {
      case 0 -> Numbers.as(value.getClass(), -number.doubleValue());
      case 1 ->
          Numbers.as(value.getClass(), number.doubleValue() * (random.nextBoolean() ? 2 : 0.5));
      case 2, 3 ->
          Numbers.plus(
              value,
              random.nextGaussian()
                  * Math.pow(10, random.nextInt(Numbers.isFloating(value) ? -3 : 1, 5)));
      default ->
          Numbers.plus(value, random.nextBoolean() ? random.nextInt(1, 4) : -random.nextInt(1, 4));
    };
  }

  private String withOtherDigit(String text) {
    int[] digits =
        IntStream.range(0, text.length())
            .filter(i -> Character.digit(text.charAt(i), 16) >= 0)
            .toArray();
    if (digits.length == 0) {
      return text + random.nextInt(10);
    }
    int at = digits[random.nextInt(digits.length)];
    return text.substring(0, at) + random.nextInt(10) + text.substring(at + 1);
  }

  private String varyText(String text) {
    int at = random.nextInt(text.length() + 1);
    String head = text.substring(0, at);
    String tail = text.substring(at);
    String rest = tail.isEmpty() ? "" : tail.substring(1);
    String varied =
        switch (random.nextInt(14)) {
          case 0, 1 -> head + rest;
          // A digit for a digit keeps a text in the format that a parser has accepted.
          case 12, 13 -> withOtherDigit(text);
          case 2, 3 -> head + character() + rest;
          case 4, 5 -> head + character() + tail;
          case 6 -> head + token() + tail;
          case 7, 8 -> text + token();
          case 9 -> random.nextBoolean() ? head : tail;
          case 10 -> random.nextBoolean() ? text + tail : token() + text;
          default ->
              random.nextBoolean()
                  ? head + tail.toUpperCase(Locale.ROOT)
                  : text.toLowerCase(Locale.ROOT);
        };
    return varied.length() > 300 ? head : varied;
  }
}
