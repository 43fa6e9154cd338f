package org.farkas.strategy.fuzz;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.farkas.exec.machine.StubObjects;
import org.farkas.search.shrink.Renumbering;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** Copies stub calls between input vectors, with their objects under new numbers. */
@NullMarked
final class PlannedCalls {
  private final List<InputObject> objects;
  private final List<ObjectValue> values;
  private final List<StubCall> calls;
  private final InputLayout layout;

  /** Begins with the objects and calls of a vector. */
  PlannedCalls(InputVector inputs) {
    this.layout = inputs.layout();
    this.objects = new ArrayList<>(inputs.dynamicObjects());
    this.values = new ArrayList<>(inputs.values());
    this.calls = new ArrayList<>(inputs.stubCalls());
  }

  /** A vector with one more call, which another vector plans. */
  static InputVector appended(
      InputVector inputs, InputVector from, StubCall call, UnaryOperator<InputObject> resized) {
    PlannedCalls plan = new PlannedCalls(inputs);
    plan.copy(from, call, resized);
    return plan.inputs();
  }

  /** The object that holds the number which a call returns, as the next object of a vector. */
  static InputObject result(SourceModel source, InputVector inputs, String stub, int call) {
    return result(source, inputs.layout(), inputs.objectCount(), stub, call);
  }

  private static InputObject result(
      SourceModel source, InputLayout layout, int id, String stub, int call) {
    CType type = source.function(stub).orElseThrow().type().result();
    return StubObjects.stream(stub, call, type, layout, id, false).getFirst();
  }

  InputVector inputs() {
    return new InputVector(layout, objects, values, calls, List.of());
  }

  /** Adds a call that returns a number. */
  void addResult(SourceModel source, String stub, int call, byte[] number) {
    calls.add(new StubCall(stub, call, Optional.of(values.size()), new TreeMap<>()));
    objects.add(result(source, layout, values.size(), stub, call));
    values.add(new ObjectValue(number, new TreeMap<>()));
  }

  /** Adds a call of another vector. Pointers to objects of other calls become NULL. */
  void copy(InputVector from, StubCall call, UnaryOperator<InputObject> resized) {
    SequencedMap<Integer, Integer> ids = new LinkedHashMap<>();
    for (InputObject object : from.dynamicObjects()) {
      if (call.result().equals(Optional.of(object.id()))
          || call.outputs().containsValue(object.id())
          || (object.origin() instanceof InputObject.Pointee pointee
              && ids.containsKey(pointee.owner()))) {
        ids.put(object.id(), values.size() + ids.size());
      }
    }
    Renumbering renumbering = new Renumbering(ids);
    for (int id : ids.keySet()) {
      InputObject object = resized.apply(renumbering.of(from.object(id)));
      objects.add(object);
      values.add(renumbering.of(from.values().get(id)).resized(object.sizeBytes()));
    }
    calls.add(renumbering.of(call));
  }
}
