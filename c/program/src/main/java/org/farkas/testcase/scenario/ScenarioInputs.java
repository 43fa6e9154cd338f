package org.farkas.testcase.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.SeedFit.Misfit;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;
import org.farkas.testcase.calls.Repetitions;

/** Turns a scenario into an input vector: first the arguments and the state, then the stubs. */
final class ScenarioInputs {
  private final Scenario scenario;
  private final InputLayout layout;
  private final SourceModel source;
  private final ScenarioObjects objects;

  ScenarioInputs(Scenario scenario, InputLayout layout, SourceModel source) {
    this.scenario = scenario;
    this.layout = layout;
    this.source = source;
    this.objects = new ScenarioObjects(scenario.objects(), layout, source);
  }

  InputVector build() throws Misfit {
    FunctionInfo entry =
        source
            .function(layout.function())
            .filter(FunctionInfo::callable)
            .orElseThrow(() -> new Misfit("'" + layout.kind().unit() + "' cannot be called"));
    EntryArguments arguments = new EntryArguments(scenario, layout.kind(), source);
    for (int i = 0; i < entry.parameters().size(); i++) {
      FunctionInfo.Parameter parameter = entry.parameters().get(i);
      objects.add(
          new InputObject.Parameter(i),
          CallSequence.nameOf(parameter, i),
          LayoutBuilder.decayed(parameter.declaredType(), source.pointerBytes()),
          1,
          arguments.value(i));
    }
    addState(arguments);
    int own = objects.fill();
    List<StubCall> calls = new ArrayList<>();
    for (Scenario.StubAnswer answer : scenario.stubs()) {
      calls.add(call(answer));
    }
    List<InputObject> all = objects.objects();
    return new InputVector(
        layout.with(entry.name(), all.subList(0, own)),
        all.subList(own, all.size()),
        objects.values(),
        calls,
        scenario.failingAllocations(),
        scenario.stop());
  }

  /** A variable that the scenario does not set is no input, so it keeps its initial value. */
  private void addState(EntryArguments arguments) throws Misfit {
    Map<String, ScenarioValue> left = new TreeMap<>(scenario.variables());
    left.putAll(scenario.surroundings());
    for (InputObject object : layout.objects()) {
      Optional<ScenarioValue> value =
          Repetitions.holdsTimes(object)
              ? Optional.of(arguments.times())
              : ScenarioConverter.stateName(object, source).map(left::remove);
      if (value.isPresent() || object.origin() instanceof InputObject.InitialVariable) {
        InputObject.Contents now = contents(object, value);
        objects.add(object.origin(), object.name(), now.element(), now.count(), value);
      }
    }
    if (!left.isEmpty()) {
      throw new Misfit("'" + left.keySet().iterator().next() + "' is no longer an input");
    }
  }

  private InputObject.Contents contents(InputObject object, Optional<ScenarioValue> value)
      throws Misfit {
    if (object.variable().isPresent()) {
      return InputObject.Contents.of(SeedFit.variable(source, object.variable().get()));
    }
    CType element =
        object.origin() instanceof InputObject.Fixed(long address)
            ? SeedFit.fixed(source, object, address)
            : object.elementType();
    return new InputObject.Contents(
        element,
        object.holdsInput() ? ScenarioObjects.count(element, value.orElseThrow()) : object.count());
  }

  private StubCall call(Scenario.StubAnswer answer) throws Misfit {
    boolean pointer = StubNames.isPointerStub(answer.function());
    CType.Function type =
        pointer
            ? objects.pointerStub(answer.function())
            : SeedFit.stubType(source, answer.function());
    String name = pointer ? StubNames.forPointerTo(type) : answer.function();
    Optional<Integer> result = Optional.empty();
    if (answer.result().isPresent()) {
      InputObject.StubResult origin = new InputObject.StubResult(name, answer.call());
      result =
          Optional.of(
              objects.add(
                  origin,
                  Effect.named(name)
                      .map(it -> it.label(layout, answer.call()))
                      .orElse(origin.name()),
                  resultType(name, type),
                  1,
                  answer.result()));
      objects.fill();
    }
    SortedMap<Integer, Integer> outputs = new TreeMap<>();
    for (Map.Entry<String, ScenarioValue> each : answer.outputs().entrySet()) {
      int key =
          IntStream.range(
                  StubCall.offsetKey(layout.stubs().of(name).facts().size()),
                  type.parameters().size())
              .filter(i -> ScenarioConverter.outputName(source, name, i).equals(each.getKey()))
              .findFirst()
              .orElseThrow(() -> otherParameters(name));
      InputObject.StubOutput origin = new InputObject.StubOutput(name, answer.call(), key);
      CType element = key < 0 ? StubCall.NUMBER : outputType(origin, type, each.getValue());
      outputs.put(
          key,
          objects.add(
              origin,
              origin.name(),
              element,
              ScenarioObjects.count(element, each.getValue()),
              Optional.of(each.getValue())));
      objects.fill();
    }
    return new StubCall(name, answer.call(), result, outputs);
  }

  /** An untyped pointer points to what the source converts it to. */
  private CType resultType(String stub, CType.Function type) {
    return type.result() instanceof CType.Pointer pointer && pointer.pointee() instanceof CType.Void
        ? pointer.to(source.pointees().result(stub).orElse(pointer.pointee()), 0)
        : type.result();
  }

  private CType outputType(InputObject.StubOutput output, CType.Function type, ScenarioValue value)
      throws Misfit {
    if (type.parameters().get(output.parameter()) instanceof CType.Pointer pointer) {
      if (!(pointer.pointee() instanceof CType.Void) || value instanceof ScenarioValue.Bytes) {
        return ElementTypes.elementFor(pointer.pointee());
      }
      List<CType> written = source.pointees().written(output.function(), output.parameter());
      if (written.size() <= 1) {
        return written.isEmpty() ? CType.Int.OCTET : written.getFirst();
      }
    }
    throw otherParameters(output.function());
  }

  private static Misfit otherParameters(String stub) {
    return new Misfit("'" + stub + "' has other parameters now");
  }
}
