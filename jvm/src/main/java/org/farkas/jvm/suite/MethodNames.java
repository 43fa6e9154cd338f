package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Names tests after the method and its behaviour, such as {@code
 * withdrawThrowsIllegalArgumentExceptionWhenAmountIsZero}.
 */
@NullMarked
final class MethodNames {
  private static final int MAX_TRAITS = 2;

  private final Catalog catalog;
  private final ParameterNames parameters;

  MethodNames(Catalog catalog, ParameterNames parameters) {
    this.catalog = catalog;
    this.parameters = parameters;
  }

  /** A different name for each test. Circumstances are added only where they tell tests apart. */
  List<String> of(List<TestCase> tests) {
    List<String> bases =
        tests.stream().map(test -> subject(test.last().operation()) + behaviour(test)).toList();
    List<List<String>> traits = tests.stream().map(this::traits).toList();
    Variables unique = new Variables(Sequence.EMPTY, parameters);
    List<String> names = new ArrayList<>();
    for (int i = 0; i < tests.size(); i++) {
      int self = i;
      List<Integer> rivals =
          new ArrayList<>(
              IntStream.range(0, tests.size())
                  .filter(other -> other != self && bases.get(other).equals(bases.get(self)))
                  .boxed()
                  .toList());
      List<String> chosen = new ArrayList<>();
      for (String trait : traits.get(i)) {
        boolean explains =
            chosen.isEmpty()
                && tests.get(i).run().thrown().isPresent()
                && trait.matches(".*Is(Null|Negative|Empty|Zero)");
        if (chosen.size() < MAX_TRAITS
            && (rivals.removeIf(other -> !traits.get(other).contains(trait)) || explains)) {
          chosen.add(trait);
        }
      }
      names.add(
          unique.fresh(
              bases.get(i) + String.join("", chosen).replaceFirst("(When.*)When", "$1And")));
    }
    return names;
  }

  private String subject(Operation operation) {
    String name = operation.name().equals("<init>") ? "constructor" : word(operation.name());
    return operation.owner() == catalog.top() || !catalog.visibility().allows(operation.owner())
        ? name
        : Variables.after(operation.owner()) + capital(name);
  }

  private static String behaviour(TestCase test) {
    if (test.run().crashes()) {
      return "CrashesTheJvm";
    }
    if (test.run().thrown().isPresent()) {
      return "Throws" + word(test.run().thrown().get().type().replaceFirst(".*[.$]", ""));
    }
    Class<?> type = test.last().type().raw();
    if (test.last().operation().kind() != Messages.Kind.METHOD) {
      return "CreatesInstance";
    }
    if (type == void.class) {
      return "Completes";
    }
    return "Returns"
        + test.checks().stream()
            .filter(each -> each.step() == test.regular() - 1)
            .findFirst()
            .flatMap(each -> describe(each.expected()))
            .orElse(typeWord(type));
  }

  private static Optional<String> describe(Messages.Snapshot result) {
    return switch (result.form()) {
      case NULL, LITERAL -> describe(result.value());
      case ENUM ->
          Optional.of(
              words(String.valueOf(((List<?>) Objects.requireNonNull(result.value())).getLast())));
      case SAME -> Optional.of("SameObject");
      case SIZE -> Optional.of("Empty").filter(_ -> Integer.valueOf(0).equals(result.value()));
      case ELEMENTS, TEXT, NOT_NULL, NONE -> Optional.empty();
    };
  }

  private static Optional<String> describe(@Nullable Object literal) {
    return Optional.ofNullable(
        switch (literal) {
          case null -> "Null";
          case Boolean flag -> flag ? "True" : "False";
          case String text -> text.isEmpty() ? "Empty" : text.isBlank() ? "Blank" : null;
          case Number number when Double.isNaN(number.doubleValue()) -> "NaN";
          case Number number ->
              number.doubleValue() == 0
                  ? "Zero"
                  : number.doubleValue() < 0
                      ? "Negative"
                      : number.doubleValue() == 1 ? "One" : null;
          default -> null;
        });
  }

  private List<String> traits(TestCase test) {
    Step last = test.last();
    List<String> values = new ArrayList<>();
    List<String> types = new ArrayList<>();
    for (int i = last.operation().hasReceiver() ? 1 : 0; i < last.arguments().size(); i++) {
      String type = typeWord(last.parameters().get(i).raw());
      String name =
          parameters.of(last.operation(), i).map(each -> capital(word(each))).orElse(type);
      Optional<String> value =
          switch (last.arguments().get(i)) {
            case Value.Literal literal -> describe(literal.value());
            case Value.Reference used -> describe(test.sequence().step(used));
          };
      value.ifPresent(each -> values.add("When" + name + "Is" + each));
      types.add(type);
    }
    values.sort(Comparator.comparing(each -> !each.endsWith("Null")));
    test.sequence().prefix(test.regular() - 1).steps().reversed().stream()
        .filter(
            step ->
                step.operation().kind() == Messages.Kind.METHOD
                    && catalog.isUnderTest(step.operation().owner()))
        .limit(1)
        .forEach(step -> values.add("After" + capital(word(step.operation().name()))));
    if (!types.isEmpty()) {
      values.add("For" + types.getFirst());
    }
    return values;
  }

  private static Optional<String> describe(Step argument) {
    return argument.operation().kind() == Messages.Kind.GET_FIELD
        ? Optional.of(words(argument.operation().name()))
        : Optional.of("Empty")
            .filter(_ -> argument.operation().hasElements() && argument.arguments().isEmpty());
  }

  private static String typeWord(Class<?> type) {
    return capital(word(type.getSimpleName().replace("[]", "Array")));
  }

  private static String words(String constant) {
    return Stream.of(constant.toLowerCase(Locale.ROOT).split("_", -1))
        .map(each -> capital(word(each)))
        .collect(Collectors.joining());
  }

  private static String word(String name) {
    return name.replaceAll("[^a-zA-Z0-9]", "");
  }

  private static String capital(String word) {
    return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }
}
