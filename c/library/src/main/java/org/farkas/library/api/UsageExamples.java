package org.farkas.library.api;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.text.CLexer;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/**
 * The calls and literals in the text of a project's tests, examples and manuals. Nothing is run.
 */
@NullMarked
public final class UsageExamples {
  private static final int MAX_CALLS_IN_ORDER = 14;
  private static final int MAX_ORDERS = 3_000;
  private static final int MAX_ARGUMENT_TOKENS = 200;
  private static final Pattern NUMBER =
      Pattern.compile("(0[xX]\\p{XDigit}{1,15}|0[0-7]{0,18}|[1-9]\\d{0,17})[uUlL]*");
  private static final Pattern ESCAPE =
      Pattern.compile("(?s)\\\\(?:x(\\p{XDigit}{1,2})|([0-7]{1,3})|(.))");

  /**
   * Calls in the order of the text. Their arguments are the literals, by their positions from 1.
   */
  public final Set<List<Scenario.Operation>> orders = new LinkedHashSet<>();

  /** String literals, with one byte in each char. */
  public final Set<String> strings = new LinkedHashSet<>();

  /** The constants of a parameter, as {@code function:position}, or of a member by its name. */
  private final Map<String, Set<String>> values = new HashMap<>();

  /** The names that follow a dot or an arrow. */
  final Set<String> members = new HashSet<>();

  private final Set<String> functions;
  private final Set<String> constants;

  public UsageExamples(Set<String> functions, Set<String> constants) {
    this.functions = functions;
    this.constants = constants;
  }

  /** Each is a number, or names that {@code " | "} joins. */
  Set<String> valuesOf(String place) {
    return values.getOrDefault(place, Set.of());
  }

  /** Takes a text with one byte in each char. */
  public void read(String text) {
    List<CLexer.Token> tokens = CLexer.tokens(text);
    List<String> words = tokens.stream().map(CLexer.Token::text).toList();
    Map<String, String> variables = new HashMap<>();
    List<Scenario.Operation> order = new ArrayList<>();
    // For each open bracket, its index and those of its commas.
    Deque<List<Integer>> open = new ArrayDeque<>();
    for (int i = 1; i < words.size(); i++) {
      String word = words.get(i);
      if (word.equals("(")) {
        open.push(new ArrayList<>(List.of(i)));
      } else if (word.equals(",") && !open.isEmpty()) {
        open.element().add(i);
      } else if (word.equals(")") && !open.isEmpty()) {
        open.element().add(i);
        call(words, open.pop(), variables).ifPresent(order::add);
      } else if (word.equals("=")) {
        assignment(words, i, variables);
      } else if (isString(word)
          && !isString(words.get(i - 1))
          && !words.get(i - 1).equals("include")) {
        strings.add(string(words.subList(i, words.size())));
      }
      if (".>".contains(words.get(i - 1))) {
        members.add(word);
      }
      boolean endsBlock = "}[".contains(word) && text.charAt(tokens.get(i).start() - 1) == '\n';
      if (!order.isEmpty()
          && (endsBlock || order.size() == MAX_CALLS_IN_ORDER || i == words.size() - 1)) {
        if (orders.size() < MAX_ORDERS) {
          orders.add(List.copyOf(order));
        }
        order.clear();
      }
    }
  }

  private void assignment(List<String> words, int at, Map<String, String> variables) {
    List<String> value =
        words.subList(at + 1, words.size()).stream()
            .limit(MAX_ARGUMENT_TOKENS)
            .takeWhile(it -> !",;}".contains(it))
            .toList();
    if (!value.isEmpty() && isString(value.getFirst())) {
      variables.put(
          words.get(at > 2 && words.get(at - 1).equals("]") ? at - 3 : at - 1), string(value));
    } else if (at > 1 && ".>".contains(words.get(at - 2))) {
      constant(value).ifPresent(it -> note(words.get(at - 1), it));
    }
  }

  private void note(String place, String value) {
    values.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(value);
  }

  private Optional<Scenario.Operation> call(
      List<String> words, List<Integer> marks, Map<String, String> variables) {
    String function = words.get(marks.getFirst() - 1);
    if (!functions.contains(function)) {
      return Optional.empty();
    }
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    for (int k = 1; k < marks.size(); k++) {
      String position = String.valueOf(k);
      List<String> argument = words.subList(marks.get(k - 1) + 1, marks.get(k));
      String text =
          argument.size() == 1 && variables.containsKey(argument.getFirst())
              ? variables.get(argument.getFirst())
              : string(argument.stream().dropWhile(it -> !isString(it)).toList());
      if (!text.isEmpty()) {
        arguments.put(position, new ScenarioValue.Text(text, 0));
      } else if (argument.equals(List.of("NULL"))) {
        arguments.put(position, new ScenarioValue.Null());
      }
      constant(argument)
          .ifPresent(
              it -> {
                arguments.put(position, new ScenarioValue.Scalar(it));
                note(function + ":" + position, it);
              });
    }
    return Optional.of(
        new Scenario.Operation(Scenario.Form.CALL, function, arguments, Optional.empty(), 1));
  }

  private Optional<String> constant(List<String> words) {
    if (words.isEmpty()) {
      return Optional.empty();
    }
    Matcher number = NUMBER.matcher(words.getLast());
    if (number.matches()
        && (words.size() == 1 || (words.size() == 2 && words.getFirst().equals("-")))) {
      return Optional.of(
          String.valueOf((words.size() == 1 ? 1 : -1) * Long.decode(number.group(1))));
    }
    List<String> names = words.stream().filter(it -> !it.equals("|")).toList();
    return Optional.of(String.join(" | ", names))
        .filter(it -> !it.isEmpty() && constants.containsAll(names));
  }

  private static boolean isString(String word) {
    return word.length() > 1 && word.startsWith("\"") && word.endsWith("\"");
  }

  /** The contents of the literals at the start. */
  private static String string(List<String> words) {
    return words.stream()
        .takeWhile(UsageExamples::isString)
        .map(
            it ->
                ESCAPE
                    .matcher(it.substring(1, it.length() - 1))
                    .replaceAll(each -> Matcher.quoteReplacement(unescaped(each))))
        .collect(Collectors.joining());
  }

  private static String unescaped(MatchResult escape) {
    if (escape.group(3) == null) {
      return Character.toString(
          0xff
              & (escape.group(1) == null
                  ? Integer.parseInt(escape.group(2), 8)
                  : Integer.parseInt(escape.group(1), 16)));
    }
    int control = "abtnvfr".indexOf(escape.group(3));
    return control < 0 ? escape.group(3) : Character.toString(7 + control);
  }
}
