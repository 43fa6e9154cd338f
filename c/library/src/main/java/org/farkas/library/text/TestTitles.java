package org.farkas.library.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.library.text.LibraryTest.Expectation;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Names a library test by its function, its effect and its cause, with words from its body. */
@NullMarked
public final class TestTitles {
  private static final int MAX_PHRASE = 28;

  private static final Map<String, String> OPERATORS =
      Map.ofEntries(
          Map.entry("==", "equals"),
          Map.entry("!=", "differs"),
          Map.entry("<", "less"),
          Map.entry("<=", "at_most"),
          Map.entry(">", "greater"),
          Map.entry(">=", "at_least"),
          Map.entry("=", "assign"),
          Map.entry("+", "plus"),
          Map.entry("-", "minus"),
          Map.entry("*", "star"),
          Map.entry("/", "divide"),
          Map.entry("+=", "add"),
          Map.entry("-=", "subtract"),
          Map.entry("++", "increment"),
          Map.entry("--", "decrement"),
          Map.entry("<<", "insert"),
          Map.entry(">>", "extract"),
          Map.entry("!", "not"),
          Map.entry("[]", "index"),
          Map.entry("()", "call"));

  private TestTitles() {}

  /** The shortest name that is not taken, without {@code test_}. */
  public static String of(LibraryTest test, Predicate<String> isTaken) {
    String name = identifier(test.function()) + effect(test);
    for (String cause : causes(test)) {
      name += cause;
      if (!isTaken.test(name)) {
        return name;
      }
    }
    return isTaken.test(name) ? name + "_" + test.scenario().id().substring(0, 6) : name;
  }

  /** Of a C++ function, its class or namespace, and its name. */
  public static String identifier(String function) {
    List<String> scopes = List.of(function.replaceFirst("(operator\\W).*::", "$1").split("::", -1));
    String name = scopes.getLast();
    String owner = scopes.size() == 1 ? "" : scopes.get(scopes.size() - 2).replaceFirst("<.*", "");
    if (name.replaceFirst("<.*", "").equals(owner)) {
      name = "constructor";
    } else if (name.matches("operator\\W+")) {
      name = OPERATORS.getOrDefault(name.substring("operator".length()), "operator");
    }
    return (owner.isEmpty() ? name : owner + "_" + name).replaceAll("\\W+", "_");
  }

  private static String phrase(String text) {
    String words =
        text.replaceFirst("^-(?=\\d)", "minus ")
            .replaceAll("[^A-Za-z0-9]+", " ")
            .strip()
            .replace(' ', '_');
    return words.length() <= MAX_PHRASE
        ? words
        : words.substring(0, MAX_PHRASE + 1).replaceFirst("_[^_]*$", "");
  }

  private static String unqualified(String name) {
    return name.replaceFirst(".*::", "");
  }

  private static String effect(LibraryTest test) {
    List<Expectation> checks =
        test.checks().stream().filter(it -> it.step() == test.key()).toList();
    Optional<String> result = test.scenario().operations().get(test.key()).result();
    Optional<String> message =
        checks.stream()
            .filter(
                it ->
                    it.kind() == LibraryTest.Kind.THROWS
                        || (it.kind() == LibraryTest.Kind.TEXT
                            && !it.member().isEmpty()
                            && it.value().contains(" ")))
            .map(
                it ->
                    it.kind() == LibraryTest.Kind.THROWS
                        ? ("_throws_" + phrase(unqualified(it.member()))).replaceFirst("_$", "")
                        : "_reports_" + phrase(it.value()))
            .findFirst();
    return message
        .or(
            () ->
                checks.stream()
                    .filter(it -> it.member().isEmpty() && it.variable().equals(result.orElse("")))
                    .findFirst()
                    .map(
                        it ->
                            switch (it.kind()) {
                              case NUMBER, REAL, SAME ->
                                  it.value().matches("-?[\\d.E-]{7,}")
                                      ? ""
                                      : "_returns_" + phrase(unqualified(it.value()));
                              case NULL -> "_returns_NULL";
                              case ITEM -> "_returns_item_" + it.value();
                              case CALLS ->
                                  "_calls_" + phrase(it.value().replaceFirst("(?s)\\(.*", ""));
                              default -> "";
                            }))
        .orElse("");
  }

  /** An injected failure, the arguments of the call, and the call before it. */
  private static List<String> causes(LibraryTest test) {
    List<Scenario.Operation> before = test.scenario().operations().subList(0, test.key());
    List<String> causes = new ArrayList<>();
    before.stream()
        .filter(it -> it.name().startsWith("farkas_fail_"))
        .limit(1)
        .forEach(
            it ->
                causes.add(
                    "_when_%s_%s_fails"
                        .formatted(
                            it.name().replace("farkas_fail_", ""),
                            words(test, it.arguments().firstEntry().getValue()))));
    List<Map.Entry<String, ScenarioValue>> arguments =
        List.copyOf(test.scenario().operations().get(test.key()).arguments().entrySet());
    Stream<String> texts =
        arguments.stream()
            .filter(it -> !(it.getValue() instanceof ScenarioValue.Scalar))
            .map(it -> words(test, it.getValue()));
    Stream<String> nulls =
        arguments.stream()
            .filter(it -> it.getValue() instanceof ScenarioValue.Null)
            .map(it -> "null_" + phrase(it.getKey()));
    Stream<String> numbers =
        arguments.stream()
            .filter(it -> it.getValue() instanceof ScenarioValue.Scalar)
            .map(
                it ->
                    words(test, it.getValue())
                        .replaceFirst("^(?=\\d|minus)", phrase(it.getKey()) + "_"));
    Stream.of(nulls, texts, numbers)
        .flatMap(it -> it)
        .filter(it -> !it.isEmpty())
        .findFirst()
        .ifPresent(it -> causes.add("_for_" + it));
    before.reversed().stream()
        .filter(it -> it.form() == Scenario.Form.CALL && !it.name().startsWith("farkas_"))
        .findFirst()
        .ifPresent(it -> causes.add("_after_" + withoutPrefixOf(test.function(), it.name())));
    return causes.stream().limit(2).toList();
  }

  private static String withoutPrefixOf(String function, String other) {
    if (other.contains("::")) {
      return identifier(other).replaceFirst("^[^_]*_", "");
    }
    int end = other.indexOf('_') + 1;
    return function.startsWith(other.substring(0, end)) ? other.substring(end) : other;
  }

  private static String words(LibraryTest test, ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Scalar it -> phrase(unqualified(it.text()));
      case ScenarioValue.Text it -> phrase(it.text());
      case ScenarioValue.Address it
          when test.scenario().objects().get(it.name()) instanceof ScenarioValue.Text text ->
          phrase(text.text());
      default -> "";
    };
  }
}
