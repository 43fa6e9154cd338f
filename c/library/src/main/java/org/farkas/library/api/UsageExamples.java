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
  private static final int MAX_TABLES = 500;
  private static final int MAX_TABLE_TOKENS = 5_000;
  private static final int MAX_TABLE_DEPTH = 4;
  private static final int MAX_ARGUMENT_TOKENS = 200;
  private static final Pattern NUMBER =
      Pattern.compile("(0[xX]\\p{XDigit}{1,15}|0[0-7]{0,18}|[1-9]\\d{0,17})[uUlL]*");
  private static final Pattern REAL =
      Pattern.compile("-?(\\d+\\.\\d*|\\.\\d+)([eE]-?\\d{1,2})?[fF]?");
  private static final Pattern ESCAPE =
      Pattern.compile("(?s)\\\\(?:x(\\p{XDigit}{1,2})|([0-7]{1,3})|(.))");

  /**
   * Calls in the order of the text. Their arguments are the literals, by their positions from 1.
   * The assignment of a member is a step too, if the member's name is among the functions.
   */
  public final Set<List<Scenario.Operation>> orders = new LinkedHashSet<>();

  /** String literals, with one byte in each char. */
  public final Set<String> strings = new LinkedHashSet<>();

  /** The constants of a parameter, as {@code function:position}, or of a member by its name. */
  private final Map<String, Set<String>> values = new HashMap<>();

  /** The names that follow a dot or an arrow. */
  public final Set<String> members = new HashSet<>();

  /** The members that a statement assigns. */
  final Set<String> assignedMembers = new HashSet<>();

  final Set<Table> tables = new LinkedHashSet<>();

  /** By function, a word for each call. See {@link VariableArguments}. */
  private final Map<String, List<String>> argumentKinds = new HashMap<>();

  /**
   * A variable with an initialiser in braces.
   *
   * @param type the last word of its type, or of that of its elements
   * @param value its parts by their designators, or by their positions from 1
   */
  record Table(String type, boolean isArray, ScenarioValue.Members value) {}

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

  List<String> argumentKindsOf(String function) {
    return argumentKinds.getOrDefault(function, List.of());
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
        storing(words, i).ifPresent(order::add);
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
    if (isMemberAssignment(words, at)) {
      assignedMembers.add(words.get(at - 1));
    }
    if (!value.isEmpty() && value.getFirst().equals("{")) {
      table(words, at, variables);
    } else if (!value.isEmpty() && isString(value.getFirst())) {
      variables.put(
          words.get(at > 2 && words.get(at - 1).equals("]") ? at - 3 : at - 1), string(value));
    } else if (at > 1 && ".>".contains(words.get(at - 2))) {
      constant(value).ifPresent(it -> note(words.get(at - 1), it));
    }
  }

  /** The step for {@code object.member = value}, with the equals sign at an index. */
  private Optional<Scenario.Operation> storing(List<String> words, int at) {
    if (!isMemberAssignment(words, at) || !functions.contains(words.get(at - 1))) {
      return Optional.empty();
    }
    List<String> value =
        words.subList(at + 1, words.size()).stream()
            .limit(MAX_ARGUMENT_TOKENS)
            .takeWhile(it -> !it.equals(";"))
            .toList();
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    arguments.put("1", initialiser(value, 0));
    return Optional.of(
        new Scenario.Operation(
            Scenario.Form.ASSIGN, words.get(at - 1), arguments, Optional.empty(), 1));
  }

  /** It is no comparison, and no designator in braces. */
  private static boolean isMemberAssignment(List<String> words, int at) {
    return at > 2
        && at + 1 < words.size()
        && ".>".contains(words.get(at - 2))
        && !",{".contains(words.get(at - 3))
        && !words.get(at + 1).equals("=");
  }

  private static Optional<String> real(List<String> words) {
    return Optional.of(String.join("", words))
        .filter(REAL.asMatchPredicate())
        .map(it -> Double.toString(Double.parseDouble(it)));
  }

  /** Reads the declaration around the equals sign at an index. An array of bytes is a sample. */
  private void table(List<String> words, int at, Map<String, String> variables) {
    int name = at - 1;
    boolean isArray = words.get(name).equals("]");
    if (isArray) {
      name = words.subList(0, at).lastIndexOf("[") - 1;
    }
    int type = name - 1;
    while (type > 0 && words.get(type).matches("\\*|const")) {
      type--;
    }
    List<String> rest = words.subList(at + 1, Math.min(words.size(), at + MAX_TABLE_TOKENS));
    if (type < 0
        || !words.get(type).matches("\\w+")
        || !(initialiser(rest, 0) instanceof ScenarioValue.Members value)) {
      return;
    }
    String bytes =
        value.members().values().stream()
            .map(
                it ->
                    it instanceof ScenarioValue.Scalar(String text) && text.matches("-?\\d{1,3}")
                        ? Character.toString(Integer.parseInt(text) & 0xff)
                        : "")
            .collect(Collectors.joining());
    if (isArray && bytes.length() > 1 && words.get(type).matches("(?i).*(char|8|8_t|byte)")) {
      strings.add(bytes);
      variables.put(words.get(name), bytes);
    } else if (tables.size() < MAX_TABLES) {
      tables.add(new Table(words.get(type), isArray, value));
    }
  }

  /** An expression that is no literal stands for a value that the search chooses. */
  private ScenarioValue initialiser(List<String> words, int depth) {
    if (words.isEmpty() || words.getFirst().equals("NULL") || depth > MAX_TABLE_DEPTH) {
      return new ScenarioValue.Null();
    } else if (isString(words.getFirst())) {
      return new ScenarioValue.Text(string(words), 0);
    } else if (!words.getFirst().equals("{")) {
      return constant(words)
          .or(() -> real(words))
          .<ScenarioValue>map(ScenarioValue.Scalar::new)
          .orElse(new ScenarioValue.Callback(words.getLast()));
    }
    SequencedMap<String, ScenarioValue> parts = new LinkedHashMap<>();
    for (List<String> part : HeaderCode.parts(words.subList(1, HeaderCode.closing(words, 0)))) {
      boolean isNamed = part.size() > 3 && part.get(0).equals(".") && part.get(2).equals("=");
      parts.put(
          isNamed ? part.get(1) : String.valueOf(parts.size() + 1),
          initialiser(isNamed ? part.subList(3, part.size()) : part, depth + 1));
    }
    return new ScenarioValue.Members(parts);
  }

  private char kindOf(List<String> argument) {
    String first = argument.isEmpty() ? "" : argument.getFirst();
    if (isString(first)) {
      return VariableArguments.TEXT;
    } else if (constant(argument).isPresent()) {
      return VariableArguments.INTEGER;
    } else if (String.join("", argument).matches("-?\\d+\\.\\d*")) {
      return VariableArguments.REAL;
    }
    return switch (first) {
      case "NULL" -> VariableArguments.NULL;
      case "&" -> VariableArguments.ADDRESS;
      default -> VariableArguments.UNKNOWN;
    };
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
    StringBuilder kinds = new StringBuilder();
    for (int k = 1; k < marks.size(); k++) {
      String position = String.valueOf(k);
      List<String> argument = words.subList(marks.get(k - 1) + 1, marks.get(k));
      kinds.append(kindOf(argument));
      String text =
          argument.size() == 1 && variables.containsKey(argument.getFirst())
              ? variables.get(argument.getFirst())
              : string(argument.stream().dropWhile(it -> !isString(it)).toList());
      if (!text.isEmpty()) {
        arguments.put(position, new ScenarioValue.Text(text, 0));
      } else if (argument.equals(List.of("NULL"))) {
        arguments.put(position, new ScenarioValue.Null());
      }
      real(argument).ifPresent(it -> arguments.put(position, new ScenarioValue.Scalar(it)));
      constant(argument)
          .ifPresent(
              it -> {
                arguments.put(position, new ScenarioValue.Scalar(it));
                note(function + ":" + position, it);
              });
    }
    argumentKinds.computeIfAbsent(function, _ -> new ArrayList<>()).add(kinds.toString());
    return Optional.of(
        new Scenario.Operation(Scenario.Form.CALL, function, arguments, Optional.empty(), 1));
  }

  private Optional<String> constant(List<String> words) {
    if (words.isEmpty()) {
      return Optional.empty();
    }
    if (words.size() == 1 && words.getFirst().matches("'[^\\\\]'")) {
      return Optional.of(String.valueOf((int) words.getFirst().charAt(1)));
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
