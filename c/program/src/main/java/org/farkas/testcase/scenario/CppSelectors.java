package org.farkas.testcase.scenario;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.scenario.Scenario.Operation;

/**
 * Reverses {@link CppOperations}: finds the parameters with which an entry makes the calls of a
 * scenario. The entry may offer other calls than the one for which the scenario was made.
 */
final class CppSelectors {
  private final FunctionInfo function;
  private final CppEntry entry;
  private final List<Operation> operations;
  private Map<Integer, ScenarioValue> values = new HashMap<>();

  /** The names of the objects that are built, by the ids of their instances. */
  private Map<Integer, String> objects = new HashMap<>();

  private CppSelectors(Scenario scenario, FunctionInfo function) {
    this.function = function;
    this.entry = function.entry().orElseThrow();
    this.operations = new ArrayList<>(scenario.operations());
  }

  /** The values by the index of their parameter; empty if the entry cannot make the calls. */
  static Optional<Map<Integer, ScenarioValue>> of(Scenario scenario, FunctionInfo function) {
    return Optional.of(new CppSelectors(scenario, function))
        .filter(CppSelectors::unit)
        .map(it -> it.values);
  }

  private boolean unit() {
    CppCall unit = entry.unit();
    if (unit.form() != CppCall.Form.VALUE || function.qualifiedName().contains("~")) {
      return !operations.isEmpty() && arguments(unit, operations.removeLast());
    }
    return operations.reversed().stream()
        .flatMap(it -> it.result().stream())
        .anyMatch(
            name ->
                attempt(
                    () -> value(unit.arguments().getFirst(), new ScenarioValue.Made(name, false))));
  }

  /** Undoes what a failed match has chosen. */
  private boolean attempt(BooleanSupplier match) {
    Map<Integer, ScenarioValue> valuesBefore = new HashMap<>(values);
    Map<Integer, String> objectsBefore = new HashMap<>(objects);
    if (match.getAsBoolean()) {
      return true;
    }
    values = valuesBefore;
    objects = objectsBefore;
    return false;
  }

  private boolean set(int parameter, ScenarioValue value) {
    if (parameter >= 0) {
      values.put(parameter, value);
    }
    return true;
  }

  private boolean select(int selector, int number) {
    return set(selector, new ScenarioValue.Scalar(String.valueOf(number)));
  }

  private boolean arguments(CppCall call, Operation operation) {
    List<ScenarioValue> given = List.copyOf(operation.arguments().values());
    int count = call.arguments().size();
    // The receiver is built last.
    return given.size() == count
        && IntStream.range(0, count)
            .map(i -> call.hasReceiver() ? (i + 1) % count : i)
            .allMatch(i -> value(call.arguments().get(i), given.get(i)));
  }

  private boolean value(CppArgument argument, ScenarioValue value) {
    return switch (argument) {
      case CppArgument.Value _, CppArgument.Reference _, CppArgument.Text _ ->
          !(value instanceof ScenarioValue.Made || value instanceof ScenarioValue.Composed)
              && set(argument.parameter(), value);
      case CppArgument.Length it ->
          value instanceof ScenarioValue.Scalar && set(it.selector(), value);
      case CppArgument.Listed it ->
          value instanceof ScenarioValue.Composed list
              && list.parts().size() == 2
              && set(it.parameter(), list.parts().firstEntry().getValue())
              && set(it.selector(), list.parts().lastEntry().getValue());
      case CppArgument.Composite it ->
          value instanceof ScenarioValue.Composed given && composed(it.composed(), given);
      case CppArgument.Callback it ->
          select(it.selector(), value instanceof ScenarioValue.Null ? 1 : 0);
      case CppArgument.Shared _, CppArgument.Self _ ->
          value instanceof ScenarioValue.Made || value instanceof ScenarioValue.Null;
      case Instance it ->
          value instanceof ScenarioValue.Made made
              ? instance(it, made.name())
              : value instanceof ScenarioValue.Null && select(it.selector(), Instance.NULL);
    };
  }

  private boolean composed(CppArgument.Composed argument, ScenarioValue.Composed given) {
    int form = argument.forms().indexOf(given.form());
    return form >= 0
        && select(argument.selector(), form)
        && argument.used(form).stream()
            .allMatch(
                i ->
                    value(
                        argument.parts().get(i),
                        given.parts().getOrDefault((long) i, new ScenarioValue.Null())));
  }

  private boolean instance(Instance object, String name) {
    if (objects.containsKey(object.id())) {
      return name.equals(objects.get(object.id()));
    } else if (objects.containsValue(name)) {
      return name.equals(objects.get(object.same())) && select(object.selector(), Instance.SAME);
    }
    objects.put(object.id(), name);
    Optional<Operation> made =
        operations.stream().filter(it -> it.result().equals(Optional.of(name))).findFirst();
    return made.isPresent()
        && IntStream.range(0, object.recipes().size())
            .anyMatch(
                i ->
                    attempt(
                        () -> {
                          CppArgument.Recipe recipe = object.recipes().get(i);
                          return select(object.selector(), i)
                              && choose(recipe.construction(), made.get())
                              && prepare(recipe, name);
                        }));
  }

  /** Each operation on an object takes the first step that can make it. */
  private boolean prepare(CppArgument.Recipe recipe, String name) {
    Deque<Operation> left =
        operations.stream()
            .filter(it -> it.result().isEmpty() && prepares(it, name))
            .collect(Collectors.toCollection(ArrayDeque::new));
    for (Step step : recipe.preparation()) {
      if (!left.isEmpty() && left.element().times() == 1 && choose(step, left.element())) {
        left.remove();
      } else if (step.usual()) {
        select(step.selector(), Step.SKIP);
      }
    }
    return left.isEmpty();
  }

  private static boolean prepares(Operation operation, String object) {
    return operation.arguments().values().stream()
        .flatMap(
            it -> it instanceof ScenarioValue.Made made ? Stream.of(made.name()) : Stream.empty())
        .limit(1)
        .anyMatch(object::equals);
  }

  private boolean choose(Step step, Operation operation) {
    List<CppCall> calls = step.choices();
    return IntStream.range(0, calls.size())
        .boxed()
        .filter(
            i ->
                !entry.omitted().contains(calls.get(i).id())
                    && CppOperations.form(calls.get(i)) == operation.form())
        .filter(
            i ->
                calls.get(i).form() == CppCall.Form.VALUE
                    || calls.get(i).callee().equals(operation.name()))
        .filter(
            i ->
                operation.overload().isEmpty()
                    || !calls.get(i).overloaded()
                    || CppOperations.overload(calls.get(i)).equals(operation.overload()))
        .anyMatch(
            i ->
                attempt(
                    () -> select(step.selector(), i + 1) && arguments(calls.get(i), operation)));
  }
}
