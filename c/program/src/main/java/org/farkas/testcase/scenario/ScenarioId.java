package org.farkas.testcase.scenario;

import java.util.Map;
import java.util.stream.Collectors;
import org.farkas.base.ContentHash;

/** Hashes a scenario. Users store these ids, so the text that is hashed must not change. */
final class ScenarioId {
  private static final int DIGITS = 12;

  private ScenarioId() {}

  static String of(Scenario scenario) {
    ContentHash hash = new ContentHash();
    for (Scenario.Operation each : scenario.operations()) {
      hash.add(each.form().name())
          .add(each.name())
          .add(text(each.arguments()))
          .add(each.result().orElse("") + "*" + each.times());
    }
    hash.add(text(scenario.variables()))
        .add(text(scenario.surroundings()))
        .add(text(scenario.objects()));
    hash.add(
        scenario.stubs().stream()
            .map(
                each ->
                    "%s#%d=%s%s"
                        .formatted(
                            each.function(),
                            each.call(),
                            each.result().map(ScenarioId::text).orElse(""),
                            text(each.outputs())))
            .sorted()
            .toList());
    hash.add(
        scenario.failingAllocations()
            + "/"
            + scenario.stop().stubCall()
            + "/"
            + scenario.stop().timer());
    return hash.toString().substring(0, DIGITS);
  }

  /** Sorted, so that the order of parameters and members does not matter. */
  private static String text(Map<?, ScenarioValue> values) {
    return values.entrySet().stream()
        .map(each -> each.getKey() + "=" + text(each.getValue()))
        .sorted()
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String text(ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Scalar it -> it.text();
      case ScenarioValue.Text it -> "%d\"%s\"".formatted(it.length(), it.text());
      case ScenarioValue.Bytes it -> it.length() + "x" + it.hexadecimal();
      case ScenarioValue.Elements it -> it.length() + text(it.elements());
      case ScenarioValue.Members it -> text(it.members());
      case ScenarioValue.Null _ -> "null";
      case ScenarioValue.Address it ->
          (it.variable() ? "&::" : "&")
              + it.name()
              + it.path()
              + (it.type().isEmpty() ? "" : ":" + it.type());
      case ScenarioValue.Callback it -> it.function() + "()";
      case ScenarioValue.Made it -> (it.address() ? "&$" : "$") + it.name();
      case ScenarioValue.Counter _ -> "#";
      case ScenarioValue.Composed it -> it.form() + text(it.parts());
    };
  }
}
