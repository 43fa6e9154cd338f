package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.farkas.source.CType;
import org.farkas.source.stubs.StubSummary;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/**
 * The stub calls of a concrete run for which its inputs plan nothing. Such a call returns zero and
 * writes nothing, so an uninitialised output stays uninitialised. This class completes the inputs
 * with calls that write zeros there, or the plainest values that a summary allows.
 */
@NullMarked
final class UnplannedCalls {
  /** Later calls stay unplanned, so that a loop does not make a test of thousands of rows. */
  private static final int MAX_CALLS_PER_FUNCTION = 32;

  private static final int MAX_RESULTS_PER_FUNCTION = Machine.MAX_ADDED_CALLS;

  /**
   * One call.
   *
   * @param unset by parameter, the outputs that held no value
   * @param cleared by parameter, the outputs that held zeros
   * @param needed whether a real function would have written something, or returned another value
   */
  record Call(
      String function,
      int number,
      CType result,
      Map<Integer, StubBuffers.Extent> unset,
      Map<Integer, StubBuffers.Extent> cleared,
      boolean needed) {}

  private final List<Call> calls = new ArrayList<>();
  private Optional<StubObjects.Room> room = Optional.empty();
  private Optional<UnfaithfulStub> unfaithful = Optional.empty();

  void add(Call call, StubObjects.Room forObjects) {
    room = Optional.of(forObjects);
    if (call.number() < MAX_CALLS_PER_FUNCTION) {
      calls.add(call);
    }
  }

  /** Adds the calls of a native run that the machine has not reached. An output is one element. */
  void addUnseen(String stub, int made, InputVector inputs, InputState state, StubObjects objects) {
    Optional<CType.Function> type = objects.typeOf(stub);
    if (type.isEmpty()) {
      return;
    }
    Map<Integer, StubBuffers.Extent> outputs = new TreeMap<>();
    List<CType> parameters = type.get().parameters();
    for (int i = 0; i < parameters.size(); i++) {
      if (StubObjects.isOutput(parameters.get(i), false)
          && !inputs.layout().stubs().of(stub).has(new StubSummary.OnlyReads(i))) {
        CType element = ((CType.Pointer) parameters.get(i)).pointee();
        outputs.put(i, new StubBuffers.Extent(-1, element, 1, false, false));
      }
    }
    long planned = inputs.stubCalls().stream().filter(each -> each.function().equals(stub)).count();
    CType result = objects.typed(stub, type.get().result());
    for (int call = Math.max((int) planned, state.callsOf(stub));
        call < Math.min(made, MAX_RESULTS_PER_FUNCTION);
        call++) {
      add(new Call(stub, call, result, outputs, Map.of(), !outputs.isEmpty()), objects.room(state));
    }
  }

  void violated(UnfaithfulStub violation) {
    unfaithful = unfaithful.or(() -> Optional.of(violation));
  }

  /** The first call of the run, planned or not, that contradicts its summary. */
  Optional<UnfaithfulStub> unfaithful() {
    return unfaithful;
  }

  /** The inputs with the missing writes planned; empty if no call left an output uninitialised. */
  Optional<InputVector> complete(InputVector inputs) {
    Map<String, Integer> lastNeeded = new HashMap<>();
    calls.stream()
        .filter(Call::needed)
        .forEach(call -> lastNeeded.put(call.function(), call.number()));
    return lastNeeded.isEmpty() ? Optional.empty() : Optional.of(planned(inputs, lastNeeded));
  }

  /** The inputs with zeros planned for the first calls of each function that gives numbers. */
  InputVector withResults(InputVector inputs) {
    return withFirst(
        inputs,
        call ->
            call.result().isNumber()
                || (call.result() instanceof CType.Void && !call.cleared().isEmpty()));
  }

  /** The same for the first calls of every function. */
  InputVector withCalls(InputVector inputs) {
    return withFirst(inputs, _ -> true);
  }

  private InputVector withFirst(InputVector inputs, Predicate<Call> wanted) {
    Map<String, Integer> lastNeeded = new HashMap<>();
    calls.stream()
        .filter(call -> call.number() < MAX_RESULTS_PER_FUNCTION && wanted.test(call))
        .forEach(call -> lastNeeded.put(call.function(), call.number()));
    return lastNeeded.isEmpty() ? inputs : planned(inputs, lastNeeded);
  }

  private InputVector planned(InputVector inputs, Map<String, Integer> lastNeeded) {
    Completion completion = new Completion(inputs, room.orElseThrow());
    // The planned calls of a function are numbered without gaps.
    calls.stream()
        .filter(call -> call.number() <= lastNeeded.getOrDefault(call.function(), -1))
        .forEach(completion::plan);
    return completion.inputs();
  }

  private static final class Completion {
    private final InputVector original;
    private final StubObjects.Room room;
    private final List<InputObject> objects;
    private final List<ObjectValue> values;
    private final List<StubCall> planned;

    Completion(InputVector original, StubObjects.Room room) {
      this.room = room;
      this.original = original;
      this.objects = new ArrayList<>(original.dynamicObjects());
      this.values = new ArrayList<>(original.values());
      this.planned = new ArrayList<>(original.stubCalls());
    }

    void plan(Call call) {
      StubSummary summary = original.layout().stubs().of(call.function());
      Optional<Integer> result = Optional.empty();
      if (!(call.result() instanceof CType.Void)) {
        result =
            Optional.of(
                add(
                    StubObjects.result(
                        call.function(), call.number(), call.result(), room(), false)));
        int id = result.get();
        if (call.result() instanceof CType.Pointer) {
          if (summary.has(new StubSummary.NeverNull())
              || StubObjects.failure(summary, call.result()).isPresent()) {
            pointToObject(id);
          }
        } else if (StubRules.plainResult(summary) != 0) {
          values.set(
              id,
              values
                  .get(id)
                  .withBits(
                      0, Byte.SIZE * values.get(id).sizeBytes(), StubRules.plainResult(summary)));
        }
      }
      SortedMap<Integer, Integer> outputs = new TreeMap<>();
      SortedMap<Integer, StubBuffers.Extent> written = new TreeMap<>(call.unset());
      written.putAll(call.cleared());
      written.forEach(
          (parameter, extent) ->
              outputs.put(
                  parameter,
                  add(
                      StubObjects.output(
                          call.function(), call.number(), parameter, extent, room()))));
      written.forEach(
          (parameter, extent) -> {
            pointToFunctions(Objects.requireNonNull(outputs.get(parameter)));
            if (summary.has(new StubSummary.WritesOutput(parameter))
                && extent.element() instanceof CType.Pointer) {
              pointToObject(Objects.requireNonNull(outputs.get(parameter)));
            }
          });
      planned.add(new StubCall(call.function(), call.number(), result, outputs));
    }

    /** A function that initialises a structure leaves its function pointers ready to be called. */
    private void pointToFunctions(int id) {
      for (PointerSlot slot : objects.get(id - original.layout().objects().size()).slots()) {
        StubRules.firstObject(slot)
            .filter(
                each -> each instanceof PointerTarget.Function && original.layout().faithfulStubs())
            .ifPresent(target -> values.set(id, slot.set(values.get(id), target)));
      }
    }

    private void pointToObject(int id) {
      PointerSlot slot = objects.get(id - original.layout().objects().size()).slots().getFirst();
      StubRules.firstObject(slot)
          .ifPresent(target -> values.set(id, slot.set(values.get(id), target)));
    }

    private StubObjects.Room room() {
      return room.from(values.size());
    }

    /** Adds objects that hold zeros and null pointers, and returns the id of the first. */
    private int add(List<InputObject> made) {
      for (InputObject object : made) {
        ObjectValue value = ObjectValue.zero(object.sizeBytes());
        for (PointerSlot slot : object.slots()) {
          value = value.withPointer(slot.offsetBytes(), new PointerTarget.Null());
        }
        objects.add(object);
        values.add(value);
      }
      return made.getFirst().id();
    }

    InputVector inputs() {
      return new InputVector(
          original.layout(),
          objects,
          values,
          planned,
          original.failingAllocations(),
          original.stop());
    }
  }
}
