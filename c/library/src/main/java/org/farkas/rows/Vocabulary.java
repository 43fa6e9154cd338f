package org.farkas.rows;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The samples and the words of a project. Texts have one byte in each char. */
@NullMarked
public final class Vocabulary {
  /** They stand where any text will do. Their order is not the alphabet's. */
  static final List<String> PLAIN_WORDS = List.of("pear", "apple", "plum", "fig", "lime", "kiwi");

  private static final int MAX_LINE = 100;
  private static final int MAX_LINES = 3_000;
  private static final int MAX_REMEMBERED = 50_000;
  private static final int MAX_KEYWORD = 2;
  private static final int ORDINARY_DIGITS = 4;

  /** A pair of tokens is rare if less than one of so many samples has it. */
  private static final int RARE_AMONG = 20;

  /** These costs count as so many characters for a reader. */
  private static final int UNKNOWN_PAIR = 9;

  private static final int RARE_PAIR = 3;
  private static final int UNKNOWN_BINARY_PAIR = 2;
  private static final int UNKNOWN_WORD = 7;
  private static final int UNKNOWN_NUMBER = 5;
  private static final int NUMBER_OF_SOURCES = 2;
  private static final int UNPRINTABLE_IN_TEXT = 14;
  private static final int NUMBER_WITH_MANY_DIGITS = 9;

  /** Whole inputs, the shorter ones first. */
  final List<String> samples;

  /** The literals of the sources, and the tokens of the samples. */
  final List<String> words;

  /** The numbers in the sources. */
  final List<Long> numbers;

  private final Set<String> keywords = new HashSet<>();
  private final Set<String> knownTokens = new HashSet<>();

  /** For each pair of neighbouring tokens, the number of samples that have it. */
  private final Map<String, Integer> knownPairs = new HashMap<>();

  private final Set<Long> knownNumbers;
  private final boolean hasSamples;
  private final Map<String, Integer> distances = new HashMap<>();
  private final Map<String, Integer> rarities = new HashMap<>();

  public Vocabulary(
      Collection<String> inputs, Collection<String> literals, Collection<Long> numbers) {
    Stream<String> lines =
        inputs.stream()
            .flatMap(it -> Stream.of(it.split("\n", -1)))
            .filter(it -> !it.isBlank() && it.length() <= MAX_LINE)
            .distinct()
            .limit(MAX_LINES);
    this.samples =
        Stream.concat(inputs.stream(), lines)
            .filter(it -> it.length() <= Argument.MAX_BYTES)
            .distinct()
            .sorted(Comparator.comparingInt(String::length))
            .toList();
    this.hasSamples = !samples.isEmpty();
    this.numbers = List.copyOf(numbers);
    this.knownNumbers = Set.copyOf(numbers);
    literals.stream().filter(it -> !it.contains(" ")).forEach(it -> keywords.addAll(tokens(it)));
    Set<String> all = new LinkedHashSet<>(literals);
    for (String each : Stream.concat(samples.stream(), PLAIN_WORDS.stream()).toList()) {
      List<String> tokens = tokens(each);
      knownTokens.addAll(tokens);
      pairs(tokens).stream().distinct().forEach(it -> knownPairs.merge(it, 1, Integer::sum));
      tokens.stream().filter(it -> it.length() <= MAX_KEYWORD).forEach(all::add);
    }
    knownTokens.addAll(keywords);
    all.addAll(PLAIN_WORDS);
    this.words = List.copyOf(all);
  }

  public List<String> samples() {
    return samples;
  }

  /** Splits a text into words, numbers, runs of spaces and single other characters. */
  static List<String> tokens(String text) {
    List<String> tokens = new ArrayList<>();
    for (int start = 0; start < text.length(); ) {
      int kind = kindOf(text.charAt(start));
      int end = start + 1;
      while (kind != 0 && end < text.length() && kindOf(text.charAt(end)) == kind) {
        end++;
      }
      tokens.add(text.substring(start, end));
      start = end;
    }
    return tokens;
  }

  /** A character that stands for its kind of token, or 0 if it is a token by itself. */
  private static int kindOf(char each) {
    if ((each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z')) {
      return 'a';
    }
    return each >= '0' && each <= '9' ? '0' : each == ' ' ? ' ' : 0;
  }

  static boolean isNumber(String token) {
    return kindOf(token.charAt(0)) == '0';
  }

  static boolean isWord(String token) {
    return kindOf(token.charAt(0)) == 'a';
  }

  static boolean isPrintable(int each) {
    return (each >= ' ' && each <= '~') || each == '\n' || each == '\t' || each == '\r';
  }

  /** Most formats treat all numbers alike, and all words that their code does not name. */
  private String classOf(String token) {
    int kind = kindOf(token.charAt(0));
    return kind == 0 || (kind == 'a' && keywords.contains(token))
        ? token
        : Character.toString(kind);
  }

  private List<String> pairs(List<String> tokens) {
    List<String> pairs = new ArrayList<>();
    String before = "";
    for (String each : tokens) {
      String now = classOf(each);
      pairs.add(before + '|' + now);
      before = now;
    }
    pairs.add(before + '|');
    return pairs;
  }

  /** Whether the sources have a number, or one beside it. */
  boolean isNearKnown(long number) {
    return LongStream.of(-1, 0, 1).anyMatch(it -> knownNumbers.contains(number + it));
  }

  /**
   * The distance of a text from the samples. It counts the tokens, and the pairs of neighbouring
   * tokens, that no sample has. So a part of a sample is as near as a whole one.
   */
  int distance(String text) {
    if (distances.size() > MAX_REMEMBERED) {
      distances.clear();
    }
    return distances.computeIfAbsent(text, this::measure);
  }

  /** What a text costs beyond its distance, for the pairs of tokens that only few samples have. */
  int rarity(String text) {
    if (samples.size() < RARE_AMONG) {
      return 0;
    } else if (rarities.size() > MAX_REMEMBERED) {
      rarities.clear();
    }
    return rarities.computeIfAbsent(
        text,
        _ ->
            RARE_PAIR
                * (int)
                    pairs(tokens(text)).stream()
                        .distinct()
                        .filter(it -> knownPairs.getOrDefault(it, 0) * RARE_AMONG < samples.size())
                        .count());
  }

  private int measure(String text) {
    if (text.isEmpty() || keywords.contains(text)) {
      return 0;
    }
    List<String> tokens = tokens(text);
    int distance = 0;
    boolean isText =
        hasSamples && 2 * text.chars().filter(Vocabulary::isPrintable).count() >= text.length();
    for (String each : tokens) {
      if (knownTokens.contains(each)) {
        continue;
      }
      if (isNumber(each)) {
        distance +=
            each.length() > ORDINARY_DIGITS
                ? NUMBER_WITH_MANY_DIGITS
                : each.length() == 1 || isNearKnown(Long.parseLong(each))
                    ? NUMBER_OF_SOURCES
                    : UNKNOWN_NUMBER;
      } else {
        distance +=
            isWord(each)
                ? UNKNOWN_WORD + each.length() / 2
                : isText && !isPrintable(each.charAt(0)) ? UNPRINTABLE_IN_TEXT : 1;
      }
    }
    for (String each : pairs(tokens)) {
      if (!knownPairs.containsKey(each)) {
        distance +=
            hasSamples && each.chars().allMatch(Vocabulary::isPrintable)
                ? UNKNOWN_PAIR
                : UNKNOWN_BINARY_PAIR;
      }
    }
    return distance;
  }
}
