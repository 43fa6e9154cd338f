package org.farkas.benchmarks.field;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A small change of C or C++ text. Mutants are found in the tokens alone, so some do not compile,
 * and some do not change behaviour.
 */
@NullMarked
public record Mutant(int start, int end, String replacement) {
  private static final Map<String, String> REPLACEMENTS =
      Map.ofEntries(
          entry("<", "<="),
          entry("<=", "<"),
          entry(">", ">="),
          entry(">=", ">"),
          entry("==", "!="),
          entry("!=", "=="),
          entry("&&", "||"),
          entry("||", "&&"),
          entry("+", "-"),
          entry("-", "+"),
          entry("*", "/"),
          entry("/", "*"),
          entry("%", "/"),
          entry("+=", "-="),
          entry("-=", "+="),
          entry("++", "--"),
          entry("--", "++"),
          entry("&", "|"),
          entry("|", "&"),
          entry("&=", "|="),
          entry("|=", "&="),
          entry("<<", ">>"),
          entry(">>", "<<"),
          entry("true", "false"),
          entry("false", "true"));

  /** These are also parts of declarations. They count only with a space on both sides or none. */
  private static final Set<String> AMBIGUOUS = Set.of("*", "&", "&&", "<", ">", ">>");

  private static final Pattern INTEGER =
      Pattern.compile("(?:0[xX](\\p{XDigit}{1,15})|([1-9]\\d{0,17}|0))([uUlL]*)");

  /** A call or an assignment that ends on its line. */
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?!(?:if|for|while|switch|return|throw)\\b)\\*?\\w++(?:(?:\\.|->|::)\\w++|\\[[^]\\n"
              + "]*+])*+ *+(?:\\(|[-+*/|&^]?=)[^;{}\"\\n"
              + "]*+(?=;)");

  /** Returns all mutants of a text, in source order. */
  static List<Mutant> all(SourceText source) {
    String text = source.text();
    List<Mutant> mutants = new ArrayList<>();
    String previous = "";
    for (MatchResult token : source.tokens()) {
      String word = token.group();
      int start = token.start();
      int end = token.end();
      Matcher statement = STATEMENT.matcher(text).region(start, text.length());
      if (Set.of(";", "{", "}").contains(previous) && statement.lookingAt()) {
        mutants.add(new Mutant(start, statement.end(), "(void)0"));
      }
      Matcher integer = INTEGER.matcher(word);
      String replacement = integer.matches() ? successor(integer) : REPLACEMENTS.get(word);
      if (replacement != null
          && (!AMBIGUOUS.contains(word) || isSpace(text, start - 1) == isSpace(text, end))) {
        mutants.add(new Mutant(start, end, " " + replacement + " "));
      }
      previous = word;
    }
    return mutants;
  }

  private static String successor(Matcher integer) {
    String hexadecimal = integer.group(1);
    return (hexadecimal == null
            ? Long.toString(Long.parseLong(integer.group(2)) + 1)
            : "0x" + Long.toHexString(Long.parseLong(hexadecimal, 16) + 1))
        + integer.group(3);
  }

  private static boolean isSpace(String text, int offset) {
    return offset < 0 || offset >= text.length() || Character.isWhitespace(text.charAt(offset));
  }
}
