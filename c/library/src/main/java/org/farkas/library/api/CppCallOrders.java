package org.farkas.library.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Guesses which functions of a C++ library the calls in a text mean, from names and literals. */
@NullMarked
public final class CppCallOrders {
  private final Map<String, List<ApiOperation>> byName;

  public CppCallOrders(LibraryApi api) {
    this.byName =
        api.operations().stream()
            .filter(it -> it.purpose() == ApiOperation.Purpose.CALL)
            .collect(Collectors.groupingBy(it -> it.cpp().orElseThrow().simpleName()));
  }

  /** Takes one of {@link UsageExamples#orders}. */
  public List<Scenario.Operation> resolve(List<Scenario.Operation> order) {
    List<Scenario.Operation> steps = new ArrayList<>();
    for (Scenario.Operation each : order) {
      byName.getOrDefault(each.name(), List.of()).stream()
          .max(
              Comparator.comparingInt(
                  it -> 100 * arguments(each, it).size() - it.parameters().size()))
          .ifPresent(
              it ->
                  steps.add(
                      new Scenario.Operation(
                          each.form(),
                          it.name(),
                          arguments(each, it),
                          Optional.empty(),
                          1,
                          it.overload())));
    }
    return steps;
  }

  /** The literals that fit, by the names of the parameters. */
  private static SequencedMap<String, ScenarioValue> arguments(
      Scenario.Operation call, ApiOperation operation) {
    SequencedMap<String, ScenarioValue> fitting = new LinkedHashMap<>();
    int shift = operation.cpp().orElseThrow().isMethod() ? 0 : -1;
    call.arguments()
        .forEach(
            (position, value) -> {
              int at = Integer.parseInt(position) + shift;
              if (at < operation.parameters().size()
                  && operation.part(at).role()
                      == (value instanceof ScenarioValue.Text ? Role.DATA : Role.NUMBER)
                  && !(value instanceof ScenarioValue.Null)) {
                fitting.put(operation.part(at).name(), value);
              }
            });
    return fitting;
  }
}
