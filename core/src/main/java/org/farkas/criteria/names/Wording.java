package org.farkas.criteria.names;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Negates conditions of C and C++, and turns them into parts of identifiers. */
@NullMarked
final class Wording {
  private static final int MAX_OPERAND_LENGTH = 28;
  private static final int MAX_BEHAVIOUR_LENGTH = 60;
  private static final int MAX_REMEMBERED = 10_000;

  private static final Pattern TOKEN =
      Pattern.compile(
          "\\w+_cast<[^()]*>|\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'|\\d[\\w.]*+|\\w++"
              + "|->|::|<<|>>|\\+\\+|--|&&|\\|\\||[<>=!]=|\\.\\.\\.|\\S");

  private static final Pattern CAST =
      Pattern.compile(
          "(?<!\\w)\\((?:(?:const|unsigned|signed|char|short|int|long|\\w+_t|void) ?\\**)++\\)");

  /** What precedes a member: {@code s->pump.level} is known as {@code level}. */
  private static final Pattern OWNER =
      Pattern.compile(
          "\\b[A-Za-z_]\\w*+(?:\\[\\w+]|\\(\\))?(?:::|(?:->|\\.)(?=[A-Za-z_]\\w*+(?!\\()))");

  /** The dot before a member that says little without the member that holds it. */
  private static final Pattern VAGUE =
      Pattern.compile(
          "(?<=[>.]\\w{1,30})\\.(?=(first|second|last|value|val|type|len|size|data|mask|bits|\\w)\\b(?!\\())");

  /** Three or more arguments, none of which is a literal text. */
  private static final Pattern ARGUMENTS =
      Pattern.compile("(?<=\\w)\\([^()\"',]*(,[^()\"',]*){2,}\\)");

  /** Scopes, and the minus before an error code. */
  private static final Pattern NOISE = Pattern.compile("\\w+::|-(?=E[A-Z\\d]+\\b|\\w*ERR)");

  private static final Map<String, String> OPPOSITES =
      Map.of("==", "!=", "!=", "==", "<", ">=", ">=", "<", ">", "<=", "<=", ">");

  private static final Map<String, String> OPERATORS =
      Map.ofEntries(
          entry("==", "is"),
          entry("!=", "is_not"),
          entry("<", "lt"),
          entry("<=", "le"),
          entry(">", "gt"),
          entry(">=", "ge"),
          entry("!", "not"),
          entry("&&", "and"),
          entry("||", "or"),
          entry("&", "has"),
          entry("|", "or"),
          entry("^", "xor"),
          entry("+", "plus"),
          entry("-", "minus"),
          entry("*", "times"),
          entry("/", "div"),
          entry("%", "mod"),
          entry("<<", "shl"),
          entry(">>", "shr"),
          entry("...", "to"));

  private static final Map<String, String> ESCAPES =
      Map.of("\\n", "newline", "\\t", "tab", "\\r", "CR", "\\0", "NUL", ".", "dot", "/", "slash");

  /** Operators that bind no more strongly than a comparison. */
  private static final Set<String> WEAK =
      Set.of("<=", ">=", "==", "!=", "<", ">", "=", "?", "&", "|", "^", ",", "&&", "||");

  private static final Pattern PART_OF_OPERAND = Pattern.compile("\\w.*|->|::|\\.");
  private static final Pattern NUMBER = Pattern.compile("[\\d.]+[uUlLfF]*");
  private static final Pattern NUMBER_SUFFIX = Pattern.compile("(\\.0*)?[uUlLfF]*$");
  private static final Pattern SEPARATORS = Pattern.compile("[\\W_]+");
  private static final Pattern OUTER_SEPARATOR = Pattern.compile("^_|_$");
  private static final Pattern AROUND_FIRST_WORD = Pattern.compile("(?s)^\\W*|\\W.*");

  // All tests of a function pass the same few conditions.
  private static final UnaryOperator<String> NEGATIONS = remembering(Wording::negated);
  private static final UnaryOperator<String> CONDITIONS = remembering(Wording::condition);

  private Wording() {}

  private static UnaryOperator<String> remembering(UnaryOperator<String> function) {
    Map<String, String> known = new ConcurrentHashMap<>();
    return text -> {
      if (known.size() > MAX_REMEMBERED) {
        known.clear();
      }
      return known.computeIfAbsent(text, function);
    };
  }

  /** The condition that holds where this one does not. */
  static String negation(String condition) {
    return NEGATIONS.apply(condition);
  }

  private static String negated(String condition) {
    if (condition.endsWith(TestedCall.FAILS)) {
      return condition.replace(TestedCall.FAILS, TestedCall.SUCCEEDS);
    }
    if (condition.endsWith(TestedCall.SUCCEEDS)) {
      return condition.replace(TestedCall.SUCCEEDS, TestedCall.FAILS);
    }
    return comparison(condition)
        .map(
            operator ->
                condition.substring(0, operator.start())
                    + OPPOSITES.get(operator.group())
                    + condition.substring(operator.end()))
        .orElse(isOperand(condition) ? "!" + condition : "!(" + condition + ")");
  }

  /**
   * Two lists of conditions as one. Of two opposites, which held at different times, the later
   * stays.
   */
  static List<String> joined(List<String> earlier, List<String> later) {
    return Stream.concat(
            earlier.stream()
                .filter(one -> later.stream().noneMatch(other -> areOpposite(one, other))),
            later.stream())
        .distinct()
        .toList();
  }

  /** Whether some conditions contain the variable with which a fact about an input begins. */
  static Predicate<String> mentionedBy(List<String> conditions) {
    Set<String> tokens = new HashSet<>();
    conditions.forEach(each -> TOKEN.matcher(each).results().forEach(it -> tokens.add(it.group())));
    return input -> tokens.contains(AROUND_FIRST_WORD.matcher(plain(input)).replaceAll(""));
  }

  private static boolean areOpposite(String one, String other) {
    return negation(one).equals(other) || negation(other).equals(one);
  }

  /** What a test does and when, as the end of an identifier. */
  static String identifier(String behaviour, List<String> cause) {
    String does = words(NOISE.matcher(behaviour).replaceAll(""), MAX_BEHAVIOUR_LENGTH);
    String when = cause.isEmpty() ? "" : "when_" + words(cause);
    return does.isEmpty() || when.isEmpty() ? does + when : does + "_" + when;
  }

  /** How many characters conditions add to an identifier. */
  static int length(List<String> conditions) {
    return words(conditions).length();
  }

  private static String words(List<String> conditions) {
    return conditions.stream().map(CONDITIONS).distinct().collect(Collectors.joining("_and_"));
  }

  /** Each operand is shortened by itself, so that the operator stays. */
  private static String condition(String text) {
    Optional<MatchResult> operator = comparison(text);
    if (operator.isEmpty()) {
      return words(plain(text), 2 * MAX_OPERAND_LENGTH);
    }
    String left = text.substring(0, operator.get().start()).strip();
    String right = text.substring(operator.get().end()).strip();
    boolean alike = plain(left).equals(plain(right));
    return Stream.of(
            alike ? left : plain(left), operator.get().group(), alike ? right : plain(right))
        .map(part -> words(part, MAX_OPERAND_LENGTH))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("_"));
  }

  private static String plain(String text) {
    return OWNER
        .matcher(
            VAGUE
                .matcher(ARGUMENTS.matcher(CAST.matcher(text).replaceAll("")).replaceAll("()"))
                .replaceAll("_"))
        .replaceAll("");
  }

  /** The comparison that is the outermost operator of a text. */
  private static Optional<MatchResult> comparison(String text) {
    List<MatchResult> weak =
        outermost(text).stream()
            .filter(token -> WEAK.contains(token.group()))
            .filter(token -> !token.group().equals("&") || isBinary(text, token))
            .toList();
    return Optional.of(weak)
        .filter(all -> all.size() == 1 && OPPOSITES.containsKey(all.getFirst().group()))
        .map(List::getFirst);
  }

  private static boolean isOperand(String text) {
    return outermost(text).stream()
        .allMatch(token -> PART_OF_OPERAND.matcher(token.group()).matches() || token.start() == 0);
  }

  private static List<MatchResult> outermost(String text) {
    List<MatchResult> tokens = new ArrayList<>();
    int depth = 0;
    for (MatchResult token : TOKEN.matcher(text).results().toList()) {
      switch (token.group()) {
        case "(", "[" -> depth++;
        case ")", "]" -> depth--;
        default -> {
          if (depth == 0) {
            tokens.add(token);
          }
        }
      }
    }
    return tokens;
  }

  private static boolean isBinary(String text, MatchResult operator) {
    String before = text.substring(0, operator.start()).stripTrailing();
    return !before.isEmpty()
        && (Character.isJavaIdentifierPart(before.charAt(before.length() - 1))
            || ")]'".indexOf(before.charAt(before.length() - 1)) >= 0);
  }

  /**
   * The tokens as ASCII words. A long text loses the arguments of its calls, then its end. A single
   * name may be twice as long, since its end often matters.
   */
  private static String words(String text, int maxLength) {
    List<String> words = new ArrayList<>();
    for (MatchResult token : TOKEN.matcher(text).results().toList()) {
      boolean address =
          (token.group().equals("*") || token.group().equals("&")) && !isBinary(text, token);
      words.add(address ? "" : word(token.group()));
    }
    String joined = SEPARATORS.matcher(String.join("_", words)).replaceAll("_");
    String all = OUTER_SEPARATOR.matcher(joined).replaceAll("");
    if (all.length() <= maxLength) {
      return all;
    }
    String withoutArguments = text.replaceAll("(?<=\\w) ?\\([^()]*\\)", "");
    if (!withoutArguments.equals(text)) {
      return words(withoutArguments, maxLength);
    }
    int limit = text.strip().matches("[\\w:]+") ? 2 * maxLength : maxLength;
    return all.length() <= limit ? all : all.substring(0, limit + 1).replaceFirst("_[^_]*$|.$", "");
  }

  private static String word(String token) {
    if (token.length() > 2 && token.startsWith("'")) {
      return character(token.substring(1, token.length() - 1));
    }
    if (NUMBER.matcher(token).matches()) {
      return NUMBER_SUFFIX.matcher(token).replaceAll("");
    }
    return token.contains("_cast<") ? "" : OPERATORS.getOrDefault(token, token);
  }

  private static String character(String literal) {
    String plain = literal.matches("\\\\\\W") ? literal.substring(1) : literal;
    if (ESCAPES.containsKey(plain) || !plain.matches("[\\p{Punct} ]")) {
      return ESCAPES.getOrDefault(plain, plain);
    }
    return Character.getName(plain.charAt(0))
        .toLowerCase(Locale.ROOT)
        .replace("reverse solidus", "backslash")
        .replace("low line", "underscore")
        .replaceAll(" sign| mark|hyphen-|commercial |square ", "");
  }
}
