package org.farkas.source;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * An entry function that prepares the state by real calls and then calls the unit. Its name holds
 * all components, so a stored test is enough to add the same function to the program again.
 *
 * @param setup the function that is called first; empty for none
 * @param precondition the unit's; empty for none
 * @param variables file-scope variables whose handles are built
 * @param constructors the functions that may build handles
 * @param operations the functions among which each step chooses
 * @param steps how many operations are called before the unit
 * @param automatic whether the entry only builds states that a test could also assign. Its setup
 *     function is then a guess, and variables start with their initialisers.
 * @see Preparation
 */
@NullMarked
public record PreparedEntry(
    String unit,
    String setup,
    String precondition,
    List<String> variables,
    List<String> constructors,
    List<String> operations,
    int steps,
    boolean automatic)
    implements EntryKind {
  public static final int MAX_STEPS = 8;

  static final String PREFIX = "__farkas_prepared_";
  private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");

  /** What precedes a word in the name: a letter for its role, and its length. */
  private static final Pattern WORD_HEAD = Pattern.compile("([a-z])(\\d{1,4})_");

  public PreparedEntry {
    variables = List.copyOf(variables);
    constructors = List.copyOf(constructors);
    operations = List.copyOf(operations);
    if (steps < 0 || steps > MAX_STEPS) {
      throw new IllegalArgumentException("steps is " + steps);
    }
  }

  /** Whether a name can be a component. */
  public static boolean accepts(String name) {
    return IDENTIFIER.matcher(name).matches();
  }

  /** Reads what follows the prefix of its name; empty if that is damaged. */
  static Optional<PreparedEntry> parse(String text) {
    Map<String, List<String>> words = new HashMap<>();
    Matcher head = WORD_HEAD.matcher(text);
    int at = 1;
    while (at < text.length() && head.region(at, text.length()).lookingAt()) {
      at = Math.min(text.length(), head.end() + Integer.parseInt(head.group(2)));
      words
          .computeIfAbsent(head.group(1), _ -> new ArrayList<>())
          .add(text.substring(head.end(), at));
    }
    int steps = text.isEmpty() ? -1 : text.charAt(0) - '0';
    if (steps < 0 || steps > MAX_STEPS) {
      return Optional.empty();
    }
    return Optional.of(
        new PreparedEntry(
            String.join("", words.getOrDefault("u", List.of())),
            String.join("", words.getOrDefault("s", List.of())),
            String.join("", words.getOrDefault("p", List.of())),
            words.getOrDefault("v", List.of()),
            words.getOrDefault("c", List.of()),
            words.getOrDefault("o", List.of()),
            steps,
            words.containsKey("a")));
  }

  @Override
  public String name() {
    return PREFIX
        + steps
        + words('u', List.of(unit))
        + words('s', List.of(setup))
        + words('p', List.of(precondition))
        + words('v', variables)
        + words('c', constructors)
        + words('o', operations)
        + (automatic ? "a1_1" : "");
  }

  private static String words(char role, List<String> words) {
    return words.stream()
        .filter(word -> !word.isEmpty())
        .map(word -> "%c%d_%s".formatted(role, word.length(), word))
        .collect(Collectors.joining());
  }

  /** The same entry with steps that choose among these functions. */
  public PreparedEntry withSteps(int count, List<String> choices) {
    return new PreparedEntry(
        unit, setup, precondition, variables, constructors, choices, count, automatic);
  }
}
