package org.farkas.rows;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Changes whole tokens of a text. */
@NullMarked
record TextVariations(Vocabulary vocabulary, SplittableRandom random) {
  private static final List<String> LIMITS =
      List.of("0", "127", "128", "255", "256", "65536", "2147483648", "99999999999999999999");

  /** Numbers with more digits do not fit a long. */
  private static final int MAX_DIGITS = 17;

  private static final int MOST_TOKENS = 4;

  private enum Change {
    DELETE,
    DELETE_LINE,
    CUT,
    INSERT,
    REPLACE,
    NUMBER,
    REPEAT,
    SPLICE,
    JOIN,
    BYTE
  }

  <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Shorter samples are more likely. */
  String sample() {
    List<String> all = vocabulary.samples.isEmpty() ? Vocabulary.PLAIN_WORDS : vocabulary.samples;
    int first = random.nextInt(all.size());
    return all.get(Math.min(first, random.nextInt(all.size())));
  }

  /** A number of the sources or one beside it, or a neighbour of the given one. */
  long number(long now) {
    return switch (random.nextInt(vocabulary.numbers.isEmpty() ? 3 : 6)) {
      case 0 -> now + (random.nextBoolean() ? 1 : -1);
      case 1 -> random.nextBoolean() ? now * 10 : now / 2;
      case 2 -> random.nextInt(12);
      default -> any(vocabulary.numbers) + random.nextInt(-1, 2);
    };
  }

  /** Makes one change. The other text is one that the same parameter has had. */
  String of(String text, String other) {
    List<String> tokens = Vocabulary.tokens(text);
    if (tokens.isEmpty()) {
      return sample();
    }
    int at = random.nextInt(tokens.size());
    int count = Math.min(tokens.size() - at, 1 + random.nextInt(1 + random.nextInt(MOST_TOKENS)));
    String before = String.join("", tokens.subList(0, at));
    String part = String.join("", tokens.subList(at, at + count));
    String after = String.join("", tokens.subList(at + count, tokens.size()));
    String token = tokens.get(at);
    String rest = text.substring(before.length() + token.length());
    String changed =
        switch (any(List.of(Change.values()))) {
          case DELETE -> before + after;
          case DELETE_LINE -> withoutLines(text, before.length(), before + rest);
          case CUT -> random.nextBoolean() ? before : part + after;
          case INSERT -> random.nextInt(4) == 0 ? text + word() : before + word() + part + after;
          case REPLACE -> before + word() + rest;
          case NUMBER -> withNumber(tokens);
          case REPEAT -> before + part.repeat(2 + random.nextInt(1 + random.nextInt(8))) + after;
          case SPLICE -> before + piece(other) + (random.nextBoolean() ? after : part + after);
          case JOIN -> joined(text, other);
          case BYTE -> withByte(text);
        };
    return changed.length() > Argument.MAX_BYTES ? text : changed;
  }

  private String word() {
    return random.nextInt(8) == 0 ? any(Vocabulary.PLAIN_WORDS) : any(vocabulary.words);
  }

  private String piece(String text) {
    List<String> tokens = Vocabulary.tokens(text);
    int at = random.nextInt(tokens.size() + 1);
    int end = Math.min(tokens.size(), at + 1 + random.nextInt(2 * MOST_TOKENS));
    return String.join("", tokens.subList(at, end));
  }

  /** Keeps or removes the line around a position. */
  private String withoutLines(String text, int position, String forOneLine) {
    int start = text.lastIndexOf('\n', position - 1) + 1;
    int end = text.indexOf('\n', position) + 1;
    if (end == 0 && start == 0) {
      return forOneLine;
    }
    String after = end == 0 ? "" : text.substring(end);
    return switch (random.nextInt(3)) {
      case 0 -> text.substring(0, start) + after;
      case 1 -> text.substring(0, text.length() - after.length());
      default -> text.substring(start);
    };
  }

  private String joined(String text, String other) {
    String separator = any(List.of(" ", "\n", ",", ""));
    return text
        + (separator + (random.nextBoolean() ? text : other)).repeat(1 + random.nextInt(4) / 3 * 3);
  }

  private String withNumber(List<String> tokens) {
    List<Integer> places =
        IntStream.range(0, tokens.size())
            .filter(i -> Vocabulary.isNumber(tokens.get(i)))
            .boxed()
            .toList();
    int at = places.isEmpty() ? random.nextInt(tokens.size()) : any(places);
    String old = tokens.get(at);
    long now = places.isEmpty() || old.length() > MAX_DIGITS ? 0 : Long.parseLong(old);
    String number = random.nextInt(6) == 0 ? any(LIMITS) : Long.toString(number(now));
    return String.join("", Simplifications.replaced(tokens, at, number));
  }

  /** Binary formats have no tokens, so their bytes are changed as numbers. */
  private String withByte(String text) {
    int at = random.nextInt(text.length());
    boolean isBinary = !text.chars().allMatch(Vocabulary::isPrintable);
    char changed =
        (char) (isBinary ? number(text.charAt(at)) & 0xff : random.nextInt(' ', '~' + 1));
    return text.substring(0, at) + changed + text.substring(at + 1);
  }
}
