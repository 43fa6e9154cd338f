package org.farkas.library.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.criteria.names.Circumstance;
import org.farkas.criteria.names.Circumstance.Kind;
import org.farkas.criteria.names.Wording;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Puts the inputs of a library test into words, for its name. */
@NullMarked
record LibraryInputs(LibraryTest test) {
  private static final String FAIL = "farkas_fail_";

  /**
   * An injected failure, the arguments of the call, those of the earlier calls, and these calls.
   * Null and empty arguments come before others, and texts before numbers.
   */
  List<Circumstance> all() {
    List<Scenario.Operation> steps = test.scenario().operations();
    List<Circumstance> failures = new ArrayList<>();
    List<Circumstance> state = new ArrayList<>();
    List<Circumstance> calls = new ArrayList<>();
    Map<String, Integer> counts = new HashMap<>();
    for (Scenario.Operation step : steps.subList(0, test.key()).reversed()) {
      if (step.name().startsWith(FAIL)) {
        String what =
            step.name().substring(FAIL.length())
                + " "
                + words(step.arguments().firstEntry().getValue()).orElse("");
        failures.add(new Circumstance(Kind.FAILURE, step.name(), what, ""));
        continue;
      }
      int nth = counts.merge(step.name(), 1, Integer::sum);
      arguments(step, Kind.STATE, step.name() + nth).forEach(state::add);
      if (step.form() == Scenario.Form.CALL && !step.name().startsWith("farkas_")) {
        int times =
            steps.subList(0, test.key()).stream()
                .filter(it -> it.name().equals(step.name()))
                .mapToInt(Scenario.Operation::times)
                .sum();
        String name = withoutOwner(step.name());
        calls.add(
            new Circumstance(
                Kind.EARLIER_CALL, step.name(), name, times == 1 ? "" : times + " times"));
      }
    }
    Scenario.Operation own = steps.get(test.key());
    Stream<Circumstance> repeated =
        Stream.of(new Circumstance(Kind.ARGUMENT, "times", "", own.times() + " calls"))
            .filter(_ -> own.times() > 1);
    return Stream.of(
            failures.stream(),
            arguments(own, Kind.ARGUMENT, ""),
            repeated,
            state.stream().filter(it -> !isNumber(it)),
            calls.stream(),
            state.stream().filter(LibraryInputs::isNumber))
        .flatMap(it -> it)
        .distinct()
        .toList();
  }

  private static boolean isNumber(Circumstance it) {
    return it.value().matches("-?\\d[\\d.]*|large|negative|fraction");
  }

  private Stream<Circumstance> arguments(Scenario.Operation step, Kind kind, String key) {
    List<Circumstance> all = new ArrayList<>();
    step.arguments()
        .forEach(
            (name, value) ->
                words(value)
                    .filter(
                        _ -> !(step.name().equals("main") && value instanceof ScenarioValue.Null))
                    .ifPresent(
                        it ->
                            all.add(
                                new Circumstance(
                                    kind, key + name, subject(name), it, text(value)))));
    return all.stream()
        .sorted(
            Comparator.comparing(
                    (Circumstance it) -> !it.value().matches("NULL|" + Circumstance.EMPTY))
                .thenComparing(LibraryInputs::isNumber))
        .map(
            it ->
                kind == Kind.ARGUMENT && all.size() == 1 && !it.value().matches("[a-z]+|NULL")
                    ? new Circumstance(kind, it.key(), "", it.value(), it.text())
                    : it);
  }

  /** A parameter without a name is known by its position. */
  private static String subject(String parameter) {
    return parameter.matches("\\d+")
        ? "argument " + parameter
        : parameter.replaceFirst(".*\\.", "");
  }

  /** The name of a function without the class or the prefix of the tested one. */
  String withoutOwner(String function) {
    if (function.contains("::")) {
      return TestTitles.identifier(function).replaceFirst("^[^_]*_(?=.)", "");
    }
    int end = function.indexOf('_') + 1;
    return test.function().startsWith(function.substring(0, end))
        ? function.substring(end)
        : function;
  }

  /** The characters of a value, which may be wide. Other values have none. */
  private String text(@Nullable ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Text it -> it.text();
      case ScenarioValue.Bytes it -> {
        String bytes = LibraryTest.contents(it);
        yield bytes.matches("(?s)(?:.\0{3})++.?") ? bytes.replace("\0\0\0", "") : bytes;
      }
      case ScenarioValue.Address it -> text(test.scenario().objects().get(it.name()));
      case ScenarioValue.Composed it when SampleData.of(it).isPresent() ->
          text(it.parts().firstEntry().getValue());
      case ScenarioValue.Composed it ->
          it.parts().values().stream().map(this::text).collect(Collectors.joining(" ")).strip();
      case null, default -> "";
    };
  }

  private Optional<String> words(ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Null _ -> Optional.of(Circumstance.NULL);
      case ScenarioValue.Scalar it -> Optional.of(TestTitles.value(it.text()));
      case ScenarioValue.Text it ->
          Optional.of(
              it.text().isEmpty() && it.length() > 0
                  ? it.length() + " bytes"
                  : Wording.text(it.text()));
      case ScenarioValue.Bytes it ->
          Optional.of(
              it.length() == 0 || text(it).matches("[\\s -~]+")
                  ? Wording.text(text(it))
                  : it.length() + " bytes");
      case ScenarioValue.Address it ->
          Optional.ofNullable(test.scenario().objects().get(it.name())).flatMap(this::words);
      case ScenarioValue.Composed it ->
          it.parts().values().stream()
              .findFirst()
              .flatMap(this::words)
              .map(
                  part ->
                      switch (it.form()) {
                        case LibraryTest.ITEM -> "item " + part;
                        case LibraryTest.FILE -> "file " + part;
                        default -> part;
                      });
      default -> Optional.empty();
    };
  }
}
