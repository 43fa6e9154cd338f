package org.farkas.testcase.scenario;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.CallHistory;
import org.farkas.testcase.scenario.Scenario.Operation;

/**
 * Reverses {@link CppOperations}: finds the parameters with which an entry makes the calls of a
 * scenario. The entry may offer other calls than the one for which the scenario was made.
 */
final class CppSelectors {
  private final FunctionInfo function;
  private final CppEntry entry;
  private final List<Operation> operations;
  private Map<Cell, ScenarioValue> values = new HashMap<>();

  /** The names of the objects that are built, by the ids of their instances. */
  private Map<Integer, String> objects = new HashMap<>();

  /** A parameter; the position counts only for the rows of a {@link CallHistory}. */
  private record Cell(int parameter, int position) {}

  private CppSelectors(Scenario scenario, FunctionInfo function) {
    this.function = function;
    this.entry = function.cpp().flatMap(CppFunction::entry).orElseThrow();
    this.operations = new ArrayList<>(scenario.operations());
  }

  /** The values by the index of their parameter; empty if the entry cannot make the calls. */
  static Optional<Map<Integer, ScenarioValue>> of(Scenario scenario, FunctionInfo function) {
    return Optional.of(new CppSelectors(scenario, function))
        .filter(CppSelectors::unit)
        .map(CppSelectors::byParameter);
  }

  private boolean unit() {
    CppCall unit = entry.unit();
    if (unit.form() != CppCall.Form.VALUE || function.qualifiedName().contains("~")) {
      return !operations.isEmpty() && arguments(unit, operations.removeLast(), 0);
    }
    return operations.reversed().stream()
        .flatMap(it -> it.result().stream())
        .anyMatch(
            name ->
                attempt(
                    () ->
                        value(
                            unit.arguments().getFirst(), new ScenarioValue.Made(name, false), 0)));
  }

  private Map<Integer, ScenarioValue> byParameter() {
    Map<Integer, SortedMap<Long, ScenarioValue>> cells = new HashMap<>();
    values.forEach(
        (cell, value) ->
            cells
                .computeIfAbsent(cell.parameter(), _ -> new TreeMap<>())
                .put((long) cell.position(), value));
    Map<Integer, ScenarioValue> all = new HashMap<>();
    cells.forEach(
        (parameter, row) ->
            all.put(
                parameter,
                CallHistory.elements(function.type().parameters().get(parameter))
                    .<ScenarioValue>map(
                        type ->
                            new ScenarioValue.Members(
                                new LinkedHashMap<>(
                                    Map.of(
                                        CallHistory.ELEMENTS,
                                        new ScenarioValue.Elements(row, type.count())))))
                    .orElse(row.firstEntry().getValue())));
    return all;
  }

  /** Undoes what a failed match has chosen. */
  private boolean attempt(BooleanSupplier match) {
    Map<Cell, ScenarioValue> valuesBefore = new HashMap<>(values);
    Map<Integer, String> objectsBefore = new HashMap<>(objects);
    if (match.getAsBoolean()) {
      return true;
    }
    values = valuesBefore;
    objects = objectsBefore;
    return false;
  }

  private boolean set(int parameter, int position, ScenarioValue value) {
    if (parameter >= 0) {
      values.put(new Cell(parameter, position), value);
    }
    return true;
  }

  private boolean select(int selector, int position, int number) {
    return set(selector, position, new ScenarioValue.Scalar(String.valueOf(number)));
  }

  private boolean arguments(CppCall call, Operation operation, int position) {
    List<ScenarioValue> given = List.copyOf(operation.arguments().values());
    int count = call.arguments().size();
    // The receiver is built last.
    return given.size() == count
        && IntStream.range(0, count)
            .map(i -> call.hasReceiver() ? (i + 1) % count : i)
            .allMatch(i -> value(call.arguments().get(i), given.get(i), position));
  }

  private boolean value(CppArgument argument, ScenarioValue value, int position) {
    return switch (argument) {
      case CppArgument.Value _, CppArgument.Reference _, CppArgument.Text _ ->
          value instanceof ScenarioValue.Counter
              || (!(value instanceof ScenarioValue.Made || value instanceof ScenarioValue.Composed)
                  && set(argument.parameter(), position, value));
      case CppArgument.Length it ->
          value instanceof ScenarioValue.Scalar && set(it.selector(), 0, value);
      case CppArgument.Listed it ->
          value instanceof ScenarioValue.Composed list
              && list.parts().size() == 2
              && set(it.parameter(), 0, list.parts().firstEntry().getValue())
              && set(it.selector(), 0, list.parts().lastEntry().getValue());
      case CppArgument.Composite it ->
          value instanceof ScenarioValue.Composed given && composed(it.composed(), given);
      case CppArgument.Callback it ->
          select(it.selector(), 0, value instanceof ScenarioValue.Null ? 1 : 0);
      case CppArgument.Shared _, CppArgument.Self _ ->
          value instanceof ScenarioValue.Made || value instanceof ScenarioValue.Null;
      case Instance it ->
          value instanceof ScenarioValue.Made made
              ? instance(it, made.name())
              : value instanceof ScenarioValue.Null && select(it.selector(), 0, Instance.NULL);
    };
  }

  private boolean composed(CppArgument.Composed argument, ScenarioValue.Composed given) {
    int form = argument.forms().indexOf(given.form());
    return form >= 0
        && select(argument.selector(), 0, form)
        && argument.used(form).stream()
            .allMatch(
                i ->
                    value(
                        argument.parts().get(i),
                        given.parts().getOrDefault((long) i, new ScenarioValue.Null()),
                        0));
  }

  private boolean instance(Instance object, String name) {
    if (objects.containsKey(object.id())) {
      return name.equals(objects.get(object.id()));
    } else if (objects.containsValue(name)) {
      return name.equals(objects.get(object.same())) && select(object.selector(), 0, Instance.SAME);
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
                          return select(object.selector(), 0, i)
                              && choose(recipe.construction(), made.get(), 0)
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
      Optional<CallHistory> history = CallHistory.of(step, function.type().parameters()::get);
      int position = 0;
      for (;
          position < history.map(CallHistory::length).orElse(1)
              && !left.isEmpty()
              && (history.isPresent() || left.element().times() == 1)
              && choose(step, left.element(), position);
          position++) {
        Operation made = left.remove();
        if (made.times() != 1) {
          boolean counts = made.arguments().containsValue(new ScenarioValue.Counter());
          select(history.orElseThrow().times(), position, counts ? -made.times() : made.times());
        }
      }
      if (position == 0 && step.usual()) {
        select(step.selector(), 0, Step.SKIP);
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

  private boolean choose(Step step, Operation operation, int position) {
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
                    () ->
                        select(step.selector(), position, i + 1)
                            && arguments(calls.get(i), operation, position)));
  }
}
