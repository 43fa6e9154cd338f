package org.farkas.testcase.scenario;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.VolatileReads;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.calls.PreparedInputs;
import org.farkas.testcase.calls.Repetitions;
import org.farkas.testcase.scenario.Scenario.Form;
import org.farkas.testcase.scenario.Scenario.Operation;
import org.farkas.testcase.scenario.Scenario.StubAnswer;

/** Turns an input vector into a scenario, whichever way its entry encodes the calls. */
final class ScenarioConverter {
  private final InputVector inputs;
  private final SourceModel source;
  private final NamedValues values;
  private final List<Operation> operations = new ArrayList<>();
  private final Map<Preparation.Handle, String> handles = new HashMap<>();

  ScenarioConverter(InputVector inputs, SourceModel source) {
    this.inputs = inputs;
    this.source = source;
    this.values = new NamedValues(inputs, source);
  }

  Optional<Scenario> convert() {
    FunctionInfo unit = source.function(inputs.kind().unit()).orElse(null);
    Optional<Preparation> preparation = Preparation.named(inputs.layout().function(), source);
    if (unit == null || !unit.callable() || (inputs.kind().isPrepared() && preparation.isEmpty())) {
      return Optional.empty();
    }
    if (unit.cpp().isPresent()) {
      operations.addAll(new CppOperations(unit, inputs, values).all());
    } else if (preparation.isPresent()) {
      addPrepared(preparation.get());
    } else {
      addCalls(unit);
    }
    SequencedMap<String, ScenarioValue> variables = new LinkedHashMap<>();
    SequencedMap<String, ScenarioValue> surroundings = new LinkedHashMap<>();
    for (InputObject each : inputs.layout().objects()) {
      boolean variable =
          each.variable().filter(name -> !name.equals(VolatileReads.VALUES)).isPresent();
      stateName(each, source)
          .ifPresent(
              name -> (variable ? variables : surroundings).put(name, values.of(each.id(), name)));
    }
    List<StubAnswer> stubs = inputs.stubCalls().stream().map(this::answer).toList();
    return Optional.of(
        new Scenario(
            operations,
            variables,
            surroundings,
            values.objects(),
            stubs,
            inputs.failingAllocations(),
            inputs.stop()));
  }

  /** One call, a sequence of calls, or repeated calls. */
  private void addCalls(FunctionInfo unit) {
    int count = unit.parameters().size();
    for (int call = 0; call < inputs.kind().calls(); call++) {
      int times = Repetitions.times(inputs, call);
      if (times > 0) {
        SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
          String name = parameterName(unit, i);
          arguments.put(name, values.of(inputs.parameter(call * count + i).id(), name));
        }
        operations.add(new Operation(Form.CALL, unit.name(), arguments, Optional.empty(), times));
      }
    }
  }

  private void addPrepared(Preparation preparation) {
    preparation.handles().forEach(each -> handles.put(each, values.fresh(each.name())));
    for (Preparation.Step step : preparation.steps()) {
      Optional<Preparation.Call> call = PreparedInputs.callOf(inputs, step);
      if (call.isPresent()) {
        add(call.get(), step.builds().map(handles::get), (int) PreparedInputs.times(inputs, step));
        step.builds().filter(each -> !each.place().isEmpty()).ifPresent(this::store);
      }
    }
    add(preparation.last(), Optional.empty(), 1);
  }

  private void add(Preparation.Call call, Optional<String> result, int times) {
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    for (Preparation.Argument each : call.arguments()) {
      String name = parameterName(call.function(), arguments.size());
      arguments.put(name, value(each, name));
    }
    operations.add(new Operation(Form.CALL, call.function().name(), arguments, result, times));
  }

  private void store(Preparation.Handle handle) {
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    handle
        .holder()
        .ifPresent(each -> arguments.put(Scenario.RECEIVER, value(each, each.parameter().name())));
    arguments.put("1", value(handle, ""));
    String place = handle.place().startsWith(".") ? handle.place().substring(1) : handle.place();
    operations.add(new Operation(Form.ASSIGN, place, arguments, Optional.empty(), 1));
  }

  private ScenarioValue value(Preparation.Argument argument, String name) {
    return switch (argument) {
      case Preparation.Input input -> values.of(input.index(), name);
      case Preparation.Handle handle -> made(handle, handle.inPlace());
      case Preparation.Output output -> made(output.handle(), true);
    };
  }

  private ScenarioValue made(Preparation.Handle handle, boolean address) {
    return new ScenarioValue.Made(Objects.requireNonNull(handles.get(handle)), address);
  }

  /** The name of a variable or of a part of the surroundings; empty for other objects. */
  static Optional<String> stateName(InputObject object, SourceModel source) {
    return switch (object.origin()) {
      case InputObject.Global it when it.irName().equals(VolatileReads.VALUES) ->
          Optional.of("volatile reads");
      case InputObject.Global it when !Repetitions.holdsTimes(object) ->
          Optional.of(NamedValues.variableName(source, it.irName()));
      case InputObject.Fixed it ->
          Optional.of(NamedValues.HEXADECIMAL + Long.toHexString(it.address()));
      case InputObject.StandardInput _ -> Optional.of(InputObject.StandardInput.NAME);
      case InputObject.EnvironmentVariable it -> Optional.of("$" + it.name());
      default -> Optional.empty();
    };
  }

  private StubAnswer answer(StubCall call) {

    SequencedMap<String, ScenarioValue> outputs = new LinkedHashMap<>();
    call.outputs()
        .forEach(
            (key, id) -> {
              String name = outputName(source, call.function(), key);
              outputs.put(name, values.of(id, name));
            });
    String stub = values.function(call.function());
    return new StubAnswer(stub, call.call(), call.result().map(id -> values.of(id, stub)), outputs);
  }

  /** The name of a key of {@link StubCall#outputs}. */
  static String outputName(SourceModel source, String stub, int key) {
    if (key < 0) {
      return key == StubCall.ERRNO ? "errno" : "offset " + (StubCall.ERRNO - key);
    }
    return source
        .function(stub)
        .map(each -> parameterName(each, key))
        .orElse(String.valueOf(key + 1));
  }

  static String parameterName(FunctionInfo function, int index) {
    String name =
        index < function.parameters().size() ? function.parameters().get(index).name() : "";
    return name.isEmpty() ? String.valueOf(index + 1) : name;
  }
}
