package org.farkas.search.scanned;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** A format of {@code scanf} (C11 7.21.6.2), as far as its conversions can be plain inputs. */
@NullMarked
record ScanFormat(List<Item> items) {
  /** What {@code getchar} reads. */
  static final ScanFormat CHARACTER =
      new ScanFormat(List.of(new Conversion(Kind.CHARACTER, Byte.SIZE, 10, 1, true)));

  private static final int WORD_LENGTH = 8;
  private static final Pattern ITEM =
      Pattern.compile(
          "(?<space>\\s+)|(?<literal>%%|[^%])|%(?<skip>\\*)?(?<width>[1-9]\\d{0,5})?"
              + "(?<size>hh?|ll?|[jzt])?(?<kind>[diuoxXefgEFGcs])");

  sealed interface Item {}

  /** White space, which matches any amount of it. */
  record Space() implements Item {}

  record Literal(char character) implements Item {}

  enum Kind {
    SIGNED,
    UNSIGNED,
    REAL,
    CHARACTER,
    /** A character after white space was skipped. */
    VISIBLE,
    WORD
  }

  /**
   * @param bits of the object that is assigned, or of each character
   * @param width the most characters that it reads
   * @param assigns false for {@code %*d}
   */
  record Conversion(Kind kind, int bits, int radix, int width, boolean assigns) implements Item {
    /** How many scalars it assigns, without the end of a word. */
    int cells() {
      return !assigns ? 0 : kind == Kind.WORD ? Math.min(width, WORD_LENGTH) : 1;
    }

    CType type() {
      int bytes = bits / Byte.SIZE;
      return switch (kind) {
        case SIGNED, UNSIGNED ->
            new CType.Int("int", bits, kind == Kind.SIGNED, CType.IntKind.OTHER, bytes);
        case REAL ->
            new CType.Floating(bits == Float.SIZE ? "float" : "double", bits, bytes, bytes);
        case CHARACTER, VISIBLE, WORD -> new CType.Int("char", bits, true, CType.IntKind.CHAR, 1);
      };
    }

    /** The text from which it assigns these bits. */
    String text(long[] cells) {
      long value = cells.length == 0 ? 0 : cells[0];
      int unused = Long.SIZE - bits;
      return switch (kind) {
        case SIGNED -> Long.toString(value << unused >> unused);
        case UNSIGNED -> Long.toUnsignedString(value, radix);
        case REAL ->
            (bits == Float.SIZE
                    ? Float.toString(Float.intBitsToFloat((int) value))
                    : Double.toString(Double.longBitsToDouble(value)))
                .replaceFirst("\\.0\\b", "");
        case CHARACTER -> assigns ? Character.toString((int) value) : "\n";
        case VISIBLE, WORD ->
            assigns
                ? Arrays.stream(cells)
                    .takeWhile(each -> each != 0)
                    .mapToObj(each -> Character.toString((int) each))
                    .collect(Collectors.joining())
                : "a";
      };
    }
  }

  /** Empty if the format has other conversions, such as {@code %[a-z]} or {@code %n}. */
  static Optional<ScanFormat> parse(String format, int longBits) {
    List<Item> items = new ArrayList<>();
    Matcher matcher = ITEM.matcher(format);
    for (int at = 0; at < format.length(); at = matcher.end()) {
      if (!matcher.region(at, format.length()).lookingAt()) {
        return Optional.empty();
      }
      if (matcher.group("space") != null) {
        items.add(new Space());
      } else if (matcher.group("literal") != null) {
        items.add(new Literal(matcher.group("literal").charAt(0)));
      } else {
        boolean spaced = !items.isEmpty() && items.getLast() instanceof Space;
        Optional<Conversion> conversion = conversion(matcher, spaced, longBits);
        if (conversion.isEmpty()) {
          return Optional.empty();
        }
        items.add(conversion.get());
      }
    }
    return Optional.of(new ScanFormat(List.copyOf(items)));
  }

  private static Optional<Conversion> conversion(Matcher found, boolean spaced, int longBits) {
    String size = Objects.requireNonNullElse(found.group("size"), "");
    int width = Optional.ofNullable(found.group("width")).map(Integer::valueOf).orElse(0);
    char letter = Character.toLowerCase(found.group("kind").charAt(0));
    Kind kind =
        switch (letter) {
          case 'd', 'i' -> Kind.SIGNED;
          case 'u', 'o', 'x' -> Kind.UNSIGNED;
          case 'c' -> spaced ? Kind.VISIBLE : Kind.CHARACTER;
          case 's' -> Kind.WORD;
          default -> Kind.REAL;
        };
    boolean text = letter == 'c' || letter == 's';
    if ((text && !size.isEmpty())
        || (letter == 'c' && width > 1)
        || (kind == Kind.REAL && !size.matches("l?"))) {
      return Optional.empty();
    }
    int bits =
        switch (size) {
          case "" -> text ? Byte.SIZE : Integer.SIZE;
          case "hh" -> Byte.SIZE;
          case "h" -> Short.SIZE;
          case "ll", "j" -> Long.SIZE;
          default -> kind == Kind.REAL ? Double.SIZE : longBits;
        };
    int radix = letter == 'x' ? 16 : letter == 'o' ? 8 : 10;
    boolean assigns = found.group("skip") == null;
    return Optional.of(
        new Conversion(kind, bits, radix, width == 0 ? Integer.MAX_VALUE : width, assigns));
  }

  /** The conversions that assign, in the order of their arguments. */
  List<Conversion> assigning() {
    return items.stream()
        .flatMap(
            each -> each instanceof Conversion it && it.assigns() ? Stream.of(it) : Stream.empty())
        .toList();
  }

  /** Appends what one call reads; each call starts a line, if it skips white space. */
  void print(PrimitiveIterator.OfLong values, StringBuilder text) {
    char separator = '\n';
    boolean delimited = false;
    for (Item item : items) {
      boolean blank =
          item instanceof Space
              || (!delimited && item instanceof Conversion it && it.kind() != Kind.CHARACTER);
      delimited = item instanceof Literal;
      if (blank && !text.isEmpty() && !Character.isWhitespace(text.charAt(text.length() - 1))) {
        text.append(separator);
      }
      separator = ' ';
      switch (item) {
        case Space _ -> {}
        case Literal(char character) -> text.append(character);
        case Conversion it -> {
          long[] cells = new long[it.cells()];
          Arrays.setAll(cells, _ -> values.hasNext() ? values.nextLong() : 0);
          text.append(it.text(cells));
        }
      }
    }
  }
}
