package org.farkas.criteria.names;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Puts values into words, and words into identifiers. */
@NullMarked
public final class Wording {
  /** Of a pointer that points to an object. */
  public static final String VALID = "valid";

  private static final int MAX_TEXT_LENGTH = 24;
  private static final int MAX_PARTS = 64;
  private static final int MAX_PLACES = 256;

  /** In a longer text, only the letters and digits make the name. */
  private static final int MAX_SPELLED_SIGNS = 3;

  private static final String SIGNS = " \t\n\r,.:;-+*/\\\"'()[]{}<>=%$#@&|?!_\0~^`";
  private static final List<String> SIGN_NAMES =
      List.of(
          ("space,tab,newline,return,comma,dot,colon,semicolon,minus,plus,star,slash,backslash,"
                  + "quote,apostrophe,open paren,close paren,open bracket,close bracket,open brace,"
                  + "close brace,less than,greater than,equals,percent,dollar,hash,at,ampersand,"
                  + "bar,question mark,exclamation mark,underscore,NUL,tilde,caret,backtick")
              .split(",", -1));

  private static final Set<String> QUALITIES =
      Set.of(
          Circumstance.NULL,
          Circumstance.EMPTY,
          VALID,
          "null",
          "large",
          "negative",
          "blank",
          "present");

  private static final Pattern PIECE = Pattern.compile("(?s)[A-Za-z0-9]+(?:[ _][A-Za-z0-9]+)*|.");
  private static final Pattern PART = Pattern.compile("(?s)[A-Za-z0-9]+|.");
  private static final Pattern SHORT_NUMBER = Pattern.compile("-?\\d{1,7}(\\.\\d{1,3})?");
  private static final Pattern CONSTANT = Pattern.compile("-?[A-Z][A-Z\\d]*_[A-Z\\d_]+");
  private static final Pattern FIRST_WORD =
      Pattern.compile("^\\W*[A-Za-z\\d][a-z\\d]*(_+|\\W+|(?=[A-Z][a-z]))(?=[A-Za-z]{3})");

  /** Scopes, and the minus before an error code. */
  private static final Pattern NOISE = Pattern.compile("\\w+::|-(?=E[A-Z\\d]+\\b|\\w*ERR)");

  private Wording() {}

  /** A number as it is written if that is short; else its size or its sign. */
  public static String number(String literal) {
    return shortNumber(literal)
        .orElseGet(
            () ->
                literal.matches("(?i).*(nan|inf).*")
                    ? literal.matches("(?i).*nan.*") ? "NaN" : "infinite"
                    : literal.startsWith("-")
                        ? "negative"
                        : literal.matches("(?i)\\d{1,4}\\.\\d+f?|.*e-\\d+f?")
                            ? "fraction"
                            : "large");
  }

  /** A number without its suffix, unless it is too long for a name. */
  public static Optional<String> shortNumber(String literal) {
    String plain = literal.replaceFirst("(?<=^-?[\\d.]{1,20}?)(\\.0*)?[uUlLfF]*$", "");
    return SHORT_NUMBER.matcher(plain).matches()
        ? Optional.of(plain)
        : Optional.of(literal.replaceFirst("[uUlL]+$", ""))
            .filter(it -> it.matches("0x\\p{XDigit}{1,8}"));
  }

  /** The start of a text, with names for its signs if there are few. */
  public static String text(String text) {
    List<String> pieces =
        PIECE
            .matcher(text.substring(0, Math.min(text.length(), 4 * MAX_TEXT_LENGTH)))
            .results()
            .map(MatchResult::group)
            .toList();
    long signs = pieces.stream().filter(it -> !isWord(it)).count();
    boolean spelled = signs == pieces.size() || (signs <= MAX_SPELLED_SIGNS && text.length() <= 8);
    String words =
        pieces.stream()
            .filter(it -> spelled || isWord(it))
            .map(it -> isWord(it) ? it : sign(it.charAt(0)))
            .collect(Collectors.joining(" "));
    return text.isEmpty() ? Circumstance.EMPTY : cut(words, MAX_TEXT_LENGTH);
  }

  /** The short words and the signs of a text, and then the pairs of them. */
  static Stream<String> parts(String text) {
    List<String> single =
        PART.matcher(text)
            .results()
            .limit(MAX_PARTS)
            .map(MatchResult::group)
            .map(it -> isWord(it) ? it : sign(it.charAt(0)))
            .toList();
    return Stream.concat(
            single.stream(),
            IntStream.range(1, single.size())
                .mapToObj(i -> single.get(i - 1) + " " + single.get(i)))
        .filter(it -> it.length() <= MAX_TEXT_LENGTH)
        .distinct();
  }

  /** The characters of a text with their positions. */
  static Stream<String> places(String text) {
    return IntStream.range(0, Math.min(text.length(), MAX_PLACES))
        .mapToObj(i -> text(text.substring(i, i + 1)) + " at " + i);
  }

  private static boolean isWord(String piece) {
    return piece.charAt(0) < 128 && Character.isLetterOrDigit(piece.charAt(0));
  }

  private static String sign(char sign) {
    int index = SIGNS.indexOf(sign);
    return index >= 0 ? SIGN_NAMES.get(index) : "0x%02x".formatted((int) sign);
  }

  /** The first words of a phrase that fit a length. */
  public static String cut(String words, int maxLength) {
    return words.length() <= maxLength
        ? words
        : words.substring(0, maxLength + 1).replaceFirst("[ _][^ _]*$|.$", "");
  }

  /** A phrase in ASCII letters, digits and underscores. */
  public static String identifier(String phrase) {
    return NOISE
        .matcher(phrase)
        .replaceAll("")
        .replaceAll("(?<!\\w)-(?=\\w)", " minus ")
        .replaceAll("(?<=\\d)\\.(?=\\d)", " point ")
        .replaceAll("[\\W_]+", "_")
        .replaceAll("^_|_$", "");
  }

  /** The same in camel case, with a capital first. */
  public static String capitalised(String phrase) {
    return Stream.of(identifier(phrase).split("_", -1))
        .filter(it -> !it.isEmpty())
        .map(it -> it.matches("[A-Z\\d]+") ? it.toLowerCase(Locale.ROOT) : it)
        .map(it -> Character.toUpperCase(it.charAt(0)) + it.substring(1))
        .collect(Collectors.joining());
  }

  /** Whether a value stands before its subject, as in "empty name". */
  static boolean isQuality(String value) {
    return QUALITIES.contains(value);
  }

  /** Whether a value has a name that needs no subject. */
  static boolean isConstant(String value) {
    return CONSTANT.matcher(value).matches();
  }

  static String withoutFirstWord(String subject) {
    return FIRST_WORD.matcher(subject).replaceFirst("");
  }
}
