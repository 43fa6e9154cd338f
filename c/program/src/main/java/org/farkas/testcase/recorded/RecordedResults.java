package org.farkas.testcase.recorded;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** Lets the planned calls of stubs return and write what the real functions did. */
@NullMarked
public final class RecordedResults {
  private final InputVector inputs;
  private final List<ObjectValue> values;

  private RecordedResults(InputVector inputs) {
    this.inputs = inputs;
    this.values = new ArrayList<>(inputs.values());
  }

  /** The same inputs and objects, with recorded contents where the call has any. */
  public static InputVector filled(InputVector inputs, RecordedCall call) {
    RecordedResults filler = new RecordedResults(inputs);
    for (StubCall planned : inputs.stubCalls()) {
      List<RecordedCall.Result> results =
          call.results().getOrDefault(planned.function(), List.of());
      if (planned.call() < results.size()) {
        RecordedCall.Result real = results.get(planned.call());
        planned.result().ifPresent(id -> filler.fill(id, real.memory(), real.value()));
        planned
            .outputs()
            .forEach(
                (key, id) -> filler.fill(id, real.memory(), real.outputs().getOrDefault(key, 0L)));
      }
    }
    return inputs.withValues(filler.values);
  }

  private void fill(int id, RecordedMemory memory, long address) {
    InputObject object = inputs.object(id);
    if (address == 0 || object.holdsInput()) {
      return;
    }
    byte[] bytes = memory.scalars(object, address);
    SortedMap<Long, PointerTarget> pointers = new TreeMap<>();
    for (PointerSlot slot : object.slots()) {
      long pointer = memory.pointerAt(address + slot.offsetBytes());
      PointerTarget target = choice(slot, pointer, memory).orElse(slot.in(values.get(id)));
      slot.put(target, bytes, pointers);
      if (target instanceof PointerTarget.Into(int pointee, long offset)
          && inputs
              .object(pointee)
              .origin()
              .equals(new InputObject.Pointee(id, slot.offsetBytes()))) {
        fill(pointee, memory, pointer - offset);
      }
    }
    values.set(id, new ObjectValue(bytes, pointers));
  }

  /** Of the objects for an untyped pointer, the last one has a type that the unit casts it to. */
  private static Optional<PointerTarget> choice(
      PointerSlot slot, long pointer, RecordedMemory memory) {
    if (slot.mayBeNumber() && memory.copiedFrom(pointer) == 0) {
      return Optional.of(new PointerTarget.Number());
    }
    Optional<PointerTarget> named =
        memory.symbolAt(pointer).map(symbol -> new PointerTarget.Function(symbol.name()));
    return named
        .filter(slot.choices()::contains)
        .or(
            () ->
                slot.choices().reversed().stream()
                    .filter(
                        each ->
                            pointer == 0
                                ? each instanceof PointerTarget.Null
                                : each instanceof PointerTarget.Into
                                    || each instanceof PointerTarget.Function)
                    .findFirst());
  }
}
