package org.farkas.library.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.criteria.names.Circumstance;
import org.farkas.criteria.names.Contrast;
import org.farkas.criteria.names.Example;
import org.farkas.criteria.names.TestNames;
import org.farkas.criteria.names.Wording;
import org.farkas.library.text.LibraryTest.Expectation;
import org.jspecify.annotations.NullMarked;

/** Names a library test by its function, its effect and its cause, with words from its body. */
@NullMarked
public final class TestTitles {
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

  /**
   * A different name for each test, without {@code test_}. The search has removed all that a test
   * does not need, so its differences from the plainest one are not tried again.
   */
  public static List<String> of(List<LibraryTest> tests, Predicate<String> isTaken) {
    List<Example> examples = tests.stream().map(TestTitles::example).toList();
    return TestNames.of(
            examples,
            Contrast.of(examples, Contrast.Runs.NONE),
            (i, words) ->
                (examples.get(i).function() + "_" + Wording.identifier(words))
                    .replaceFirst("_+$", ""),
            isTaken)
        .stream()
        .map(TestNames.Name::identifier)
        .toList();
  }

  /** The tests, each function's plainest successful one before its others. */
  public static List<LibraryTest> plainestFirst(List<LibraryTest> tests) {
    return Contrast.plainestFirst(tests.stream().map(TestTitles::example).toList()).stream()
        .map(tests::get)
        .toList();
  }

  private static Example example(LibraryTest test) {
    List<String> effects = effects(test);
    List<Circumstance> inputs = new LibraryInputs(test).all();
    return new Example(identifier(test.function()), effects, inputs, test.succeeds(), test.key());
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

  /** A number or a constant in words. */
  static String value(String text) {
    return text.matches("-?(\\d.*|Infinity)|NaN")
        ? Wording.number(text)
        : Wording.cut(text.replaceAll("\\w+::|^\\([\\w :]+\\)", "").replace(" | ", " or "), 40);
  }

  /** An error comes first, then the result of the call, what it changes, and later results. */
  private static List<String> effects(LibraryTest test) {
    String result = test.scenario().operations().get(test.key()).result().orElse("");
    List<Expectation> checks =
        test.checks().stream()
            .filter(it -> it.step() >= test.key() && it.kind() != LibraryTest.Kind.IGNORED)
            .toList();
    Predicate<Expectation> own = it -> it.step() == test.key();
    Predicate<Expectation> returned = it -> it.member().isEmpty() && it.variable().equals(result);
    return Stream.of(
            checks.stream().filter(own).flatMap(it -> error(it).stream()),
            checks.stream()
                .filter(own.and(it -> it.kind() == LibraryTest.Kind.PRINTS || isOutput(it)))
                .map(it -> "prints " + Wording.text(it.value())),
            checks.stream().filter(own.and(returned)).flatMap(it -> result(it).stream()),
            checks.stream()
                .filter(own.and(returned.negate()))
                .filter(it -> !it.variable().isEmpty() && !it.variable().equals(result))
                .map(TestTitles::change),
            checks.stream()
                .filter(own.and(returned.negate()))
                .filter(it -> it.variable().equals(result))
                .flatMap(it -> words(it).map(("returns " + member(it) + " ")::concat).stream()),
            checks.stream()
                .filter(own.negate())
                .filter(it -> it.member().isEmpty())
                .flatMap(it -> words(it).map(value -> observed(test, it, value)).stream()),
            checks.stream()
                .filter(own.negate())
                .flatMap(
                    it -> reaction(it).map(("then " + caller(test, it) + " ")::concat).stream()))
        .flatMap(it -> it)
        .distinct()
        .toList();
  }

  private static boolean isOutput(Expectation check) {
    return check.kind() == LibraryTest.Kind.FILE
        && check.member().matches("stdout|stderr")
        && !check.value().isEmpty();
  }

  private static Optional<String> error(Expectation check) {
    if (check.kind() == LibraryTest.Kind.THROWS) {
      return Optional.of(("throws " + check.member().replaceFirst(".*::", "")).strip());
    }
    boolean isError =
        check.member().matches("(?i).*(err|status|message|msg|text).*")
            && (check.kind() == LibraryTest.Kind.TEXT
                ? check.value().contains(" ")
                : check.value().matches("(?!.*(OK|NONE|SUCCESS))[A-Za-z].*_.*"));
    return words(check).filter(_ -> isError).map("reports "::concat);
  }

  private static Optional<String> result(Expectation check) {
    return check.kind() == LibraryTest.Kind.CALLS
        ? Optional.of("calls " + check.value().replaceFirst("(?s)\\(.*", ""))
        : words(check).map("returns "::concat);
  }

  /** What a later call does in place of returning a value. */
  private static Optional<String> reaction(Expectation check) {
    return switch (check.kind()) {
      case THROWS -> Optional.of("throws");
      case PRINTS -> Optional.of("prints " + Wording.text(check.value()));
      default -> Optional.empty();
    };
  }

  private static String change(Expectation check) {
    return "sets "
        + (check.member().isEmpty() ? check.variable() : member(check))
        + words(check).map(" to "::concat).orElse("");
  }

  private static String member(Expectation check) {
    return check.member().replaceFirst(".*\\.", "");
  }

  private static String observed(LibraryTest test, Expectation check, String value) {
    return "gives %s %s"
        .formatted(caller(test, check).replaceFirst("^(.*_)?get_?(?=.)", ""), value);
  }

  /** The function of a check's step. */
  private static String caller(LibraryTest test, Expectation check) {
    return new LibraryInputs(test)
        .withoutOwner(test.scenario().operations().get(check.step()).name());
  }

  /** The expected value, if it is short. */
  private static Optional<String> words(Expectation check) {
    return switch (check.kind()) {
      case NUMBER, REAL, SAME ->
          Optional.of(value(check.value())).filter(it -> !it.matches("large|fraction|"));
      case NULL -> Optional.of(Circumstance.NULL);
      case ITEM -> Optional.of("item " + check.value());
      case TEXT -> Optional.of(Wording.text(check.value()));
      case NOT_NULL, BYTES, CHECKSUM, CALLS, DEVICE, THROWS, PRINTS, FILE, LONG_FILE, IGNORED ->
          Optional.empty();
    };
  }
}
