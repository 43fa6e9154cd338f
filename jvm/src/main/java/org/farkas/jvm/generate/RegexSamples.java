package org.farkas.jvm.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes strings that probably match a regular expression. It ignores what it does not know. */
@NullMarked
final class RegexSamples {
  private static final Pattern QUANTIFIER =
      Pattern.compile("(?:([*+?])|\\{(\\d{1,2})(,\\d*)?})[?+]?");
  private static final Pattern GROUP_PREFIX = Pattern.compile("\\?(?:<\\w+>|<?[=!]|[a-zA-Z-]*:?)");
  private static final Pattern SINGLE =
      Pattern.compile(
          "\\[\\^?]?(?:\\\\.|\\[[^]]*]|[^]])*]|\\\\[pP]\\{[^}]*}|\\\\u\\w{4}|\\\\.|.",
          Pattern.DOTALL);
  private static final int MAX_LENGTH = 200;

  private static final Map<String, String> MEMBERS = new ConcurrentHashMap<>();

  private final String regex;
  private final RandomGenerator random;
  private int at;

  private RegexSamples(String regex, RandomGenerator random) {
    this.regex = regex;
    this.random = random;
  }

  /** Whether a constant is likely to be a pattern. */
  static boolean looksLikePattern(String text) {
    if (text.length() > MAX_LENGTH
        || !text.matches("(?s).*(\\\\[dws.]|\\[.*-.*]|[.)\\]][*+?]|\\(.*\\|.*\\)).*")) {
      return false;
    }
    try {
      Pattern.compile(text);
      return true;
    } catch (PatternSyntaxException _) {
      return false;
    }
  }

  static String of(String regex, RandomGenerator random) {
    return new RegexSamples(regex, random).alternatives();
  }

  private String alternatives() {
    List<StringBuilder> all = new ArrayList<>(List.of(new StringBuilder()));
    while (at < regex.length() && regex.charAt(at) != ')') {
      if (regex.charAt(at) == '|') {
        at++;
        all.add(new StringBuilder());
      } else {
        repeated(all.getLast());
      }
    }
    return all.get(random.nextInt(all.size())).toString();
  }

  private void repeated(StringBuilder out) {
    int start = at;
    atom();
    MatchResult quantifier = next(QUANTIFIER);
    int end = at;
    int count = 1;
    if (quantifier != null && quantifier.group(1) != null) {
      count =
          quantifier.group(1).equals("?")
              ? random.nextInt(2)
              : random.nextInt(quantifier.group(1).equals("+") ? 1 : 0, 4);
    } else if (quantifier != null) {
      count =
          Integer.parseInt(quantifier.group(2))
              + (quantifier.group(3) == null ? 0 : random.nextInt(2));
    }
    for (int i = 0; i < count && out.length() < MAX_LENGTH; i++) {
      at = start;
      out.append(atom());
    }
    at = end;
  }

  private String atom() {
    if (regex.charAt(at) == '(') {
      at++;
      MatchResult prefix = next(GROUP_PREFIX);
      String inner = alternatives();
      at++;
      return prefix != null && prefix.group().matches(".*[=!]") ? "" : inner;
    }
    String members =
        MEMBERS.computeIfAbsent(
            Objects.requireNonNull(next(SINGLE)).group(), RegexSamples::members);
    return members.isEmpty()
        ? ""
        : String.valueOf(members.charAt(random.nextInt(members.length())));
  }

  /** The ASCII characters that a character class matches. */
  private static String members(String single) {
    try {
      Predicate<String> matches = Pattern.compile(single).asMatchPredicate();
      return IntStream.concat(IntStream.of('\n', '\t'), IntStream.rangeClosed(' ', '~'))
          .mapToObj(Character::toString)
          .filter(matches)
          .collect(Collectors.joining());
    } catch (PatternSyntaxException _) {
      return "";
    }
  }

  private @Nullable MatchResult next(Pattern pattern) {
    Matcher matcher = pattern.matcher(regex).region(Math.min(at, regex.length()), regex.length());
    if (!matcher.lookingAt()) {
      return null;
    }
    at = matcher.end();
    return matcher.toMatchResult();
  }
}
