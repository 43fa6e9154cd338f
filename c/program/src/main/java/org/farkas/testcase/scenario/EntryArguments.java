package org.farkas.testcase.scenario;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.SeedFit.Misfit;
import org.farkas.testcase.scenario.Scenario.Operation;

/** Assigns the operations of a scenario to the calls that an entry can make. */
final class EntryArguments {
  /** By the index of the entry's parameter. Those of calls that are not made are absent. */
  private final Map<Integer, ScenarioValue> values = new HashMap<>();

  /** How often each call of a sequence is made. */
  private final SortedMap<Long, ScenarioValue> times = new TreeMap<>();

  private final Map<Preparation.Handle, String> handles = new HashMap<>();
  private final Deque<Operation> left = new ArrayDeque<>();

  EntryArguments(Scenario scenario, EntryKind kind, SourceModel source) throws Misfit {
    FunctionInfo unit = source.function(kind.unit()).orElseThrow();
    if (unit.cpp().isPresent()) {
      values.putAll(CppSelectors.of(scenario, unit).orElseThrow(EntryArguments::otherCalls));
      return;
    }
    // An entry stores its handles by itself.
    scenario.operations().stream()
        .filter(each -> each.form() != Scenario.Form.ASSIGN)
        .forEach(left::add);
    Optional<Preparation> preparation = Preparation.named(kind.name(), source);
    if (preparation.isPresent()) {
      prepared(preparation.get());
    } else {
      calls(unit, kind);
    }
    if (!left.isEmpty()) {
      throw otherCalls();
    }
  }

  Optional<ScenarioValue> value(int parameter) {
    return Optional.ofNullable(values.get(parameter));
  }

  /** The value of the array {@link RepeatedCalls#TIMES}. */
  ScenarioValue times() {
    return new ScenarioValue.Elements(times, RepeatedCalls.STEPS);
  }

  private void calls(FunctionInfo unit, EntryKind kind) throws Misfit {
    int count = unit.parameters().size();
    for (int call = 0; call < kind.calls() && !(kind.repeats() && left.isEmpty()); call++) {
      Operation operation = left.poll();
      if (operation == null
          || !isCallOf(operation, unit)
          || (operation.times() != 1 && !kind.repeats())) {
        throw otherCalls();
      }
      times.put((long) call, number(operation.times()));
      for (int i = 0; i < count; i++) {
        values.put(call * count + i, argument(operation, unit, i));
      }
    }
  }

  /** Each operation takes the first step that can make it. */
  private void prepared(Preparation preparation) throws Misfit {
    Operation last = left.pollLast();
    for (Preparation.Step step : preparation.steps()) {
      if (!take(step) && step.times().isEmpty()) {
        throw otherCalls();
      }
    }
    if (last == null || last.times() != 1 || !assign(last, preparation.last())) {
      throw otherCalls();
    }
  }

  /** Whether a step makes the next operation. */
  private boolean take(Preparation.Step step) {
    Operation next = left.peek();
    if (next == null
        || next.result().isPresent() != step.builds().isPresent()
        || (next.times() != 1 && step.times().isEmpty())) {
      return false;
    }
    step.builds().ifPresent(handle -> handles.put(handle, next.result().orElseThrow()));
    for (int i = 0; i < step.calls().size(); i++) {
      if (assign(next, step.calls().get(i))) {
        ScenarioValue choice = number(i);
        step.choice().ifPresent(input -> values.put(input.index(), choice));
        step.times().ifPresent(input -> values.put(input.index(), number(next.times())));
        left.remove();
        return true;
      }
    }
    return false;
  }

  /** Gives a call the arguments of an operation, if both have the same function and handles. */
  private boolean assign(Operation operation, Preparation.Call call) {
    if (!isCallOf(operation, call.function())) {
      return false;
    }
    Map<Integer, ScenarioValue> given = new HashMap<>();
    for (int i = 0; i < call.arguments().size(); i++) {
      ScenarioValue value = argument(operation, call.function(), i);
      boolean fits =
          switch (call.arguments().get(i)) {
            case Preparation.Input input -> {
              given.put(input.index(), value);
              yield true;
            }
            case Preparation.Handle handle -> isHandle(value, handle);
            case Preparation.Output output -> isHandle(value, output.handle());
          };
      if (!fits) {
        return false;
      }
    }
    values.putAll(given);
    return true;
  }

  private boolean isHandle(ScenarioValue value, Preparation.Handle handle) {
    return value instanceof ScenarioValue.Made made && made.name().equals(handles.get(handle));
  }

  private static boolean isCallOf(Operation operation, FunctionInfo function) {
    return operation.name().equals(function.name())
        && operation
            .arguments()
            .keySet()
            .equals(
                IntStream.range(0, function.parameters().size())
                    .mapToObj(i -> ScenarioConverter.parameterName(function, i))
                    .collect(Collectors.toSet()));
  }

  private static ScenarioValue argument(Operation operation, FunctionInfo function, int index) {
    return Objects.requireNonNull(
        operation.arguments().get(ScenarioConverter.parameterName(function, index)));
  }

  private static ScenarioValue number(int value) {
    return new ScenarioValue.Scalar(String.valueOf(value));
  }

  private static Misfit otherCalls() {
    return new Misfit("it makes calls that tests can no longer make");
  }
}
