package org.farkas.testcase;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.source.CType;
import org.farkas.source.EntryKind;
import org.farkas.source.stubs.StubSummaries;

/**
 * One complete choice of all inputs of one run.
 *
 * @param dynamicObjects objects made by stub calls; their ids follow the layout's
 * @param values by object id: first the layout's objects, then the dynamic ones
 * @param stubCalls in the order of the run; calls behind the last one return zeros and write
 *     nothing
 * @param failingAllocations numbers (from 0, in order of allocation calls) of allocations that
 *     return NULL
 */
public record InputVector(
    InputLayout layout,
    List<InputObject> dynamicObjects,
    List<ObjectValue> values,
    List<StubCall> stubCalls,
    List<Integer> failingAllocations,
    Stop stop) {

  public InputVector {
    dynamicObjects = List.copyOf(dynamicObjects);
    values = List.copyOf(values);
    stubCalls = List.copyOf(stubCalls);
    failingAllocations = List.copyOf(failingAllocations);
    if (values.size() != layout.objects().size() + dynamicObjects.size()) {
      throw new IllegalArgumentException("one value per object is needed");
    }
  }

  /** Inputs of a run that goes on to its own end. */
  public InputVector(
      InputLayout layout,
      List<InputObject> dynamicObjects,
      List<ObjectValue> values,
      List<StubCall> stubCalls,
      List<Integer> failingAllocations) {
    this(layout, dynamicObjects, values, stubCalls, failingAllocations, Stop.NONE);
  }

  /** Inputs without stub calls, in which all allocations succeed. */
  public static InputVector of(InputLayout layout, List<ObjectValue> values) {
    return new InputVector(layout, List.of(), values, List.of(), List.of());
  }

  /** The same with another plan for the calls of stubs, over the same objects. */
  public InputVector withStubCalls(List<StubCall> others) {
    return new InputVector(layout, dynamicObjects, values, others, failingAllocations, stop);
  }

  /** The same with other allocations that fail. */
  public InputVector withFailingAllocations(List<Integer> others) {
    return new InputVector(layout, dynamicObjects, values, stubCalls, others, stop);
  }

  /** The same with more or fewer elements in an object without pointers; new ones are zero. */
  public InputVector resized(int id, long count) {
    InputObject object = object(id).withCount(count, List.of());
    return with(object, values.get(id).resized(object.sizeBytes()));
  }

  /** The same with another end. */
  public InputVector with(Stop other) {
    return new InputVector(layout, dynamicObjects, values, stubCalls, failingAllocations, other);
  }

  /** The same with other summaries of the stubs. */
  public InputVector with(StubSummaries stubs) {
    return stubs.equals(layout.stubs())
        ? this
        : new InputVector(
            layout.with(stubs, layout.faithfulStubs()),
            dynamicObjects,
            values,
            stubCalls,
            failingAllocations,
            stop);
  }

  /** The same with other contents of the same sizes. */
  public InputVector withValues(List<ObjectValue> others) {
    return new InputVector(layout, dynamicObjects, others, stubCalls, failingAllocations, stop);
  }

  /** The same with other contents of the same size in one object. */
  public InputVector withValue(int id, ObjectValue value) {
    List<ObjectValue> all = new ArrayList<>(values);
    all.set(id, value);
    return withValues(all);
  }

  public InputObject object(int id) {
    int own = layout.objects().size();
    return id < own ? layout.objects().get(id) : dynamicObjects.get(id - own);
  }

  /** What standard input holds, up to its end; empty if it is no input. */
  public Optional<byte[]> standardInput() {
    for (int id = 0; id < objectCount(); id++) {
      if (object(id).origin() instanceof InputObject.StandardInput) {
        return Optional.of(characters(id));
      }
    }
    return Optional.empty();
  }

  /** What can be read from standard input or another stream, up to its end. */
  public byte[] characters(int id) {
    InputObject input = object(id);
    ObjectValue value = values.get(id);
    byte[] characters = new byte[Math.toIntExact(input.count())];
    int length = 0;
    for (ScalarCell cell : ScalarCell.of(input)) {
      long bits = value.bits(cell.bitOffset(), cell.valueBits());
      if ((bits & CType.IntKind.INPUT_CHARACTER) == 0) {
        break;
      }
      characters[length] = (byte) bits;
      length++;
    }
    return Arrays.copyOf(characters, length);
  }

  public int objectCount() {
    return values.size();
  }

  /** The same with another object, of other contents, in the place of one. */
  public InputVector with(InputObject object, ObjectValue value) {
    int id = object.id();
    List<InputObject> objects = new ArrayList<>(layout.objects());
    List<InputObject> dynamic = new ArrayList<>(dynamicObjects);
    if (id < objects.size()) {
      objects.set(id, object);
    } else {
      dynamic.set(id - objects.size(), object);
    }
    List<ObjectValue> all = new ArrayList<>(values);
    all.set(id, value);
    return new InputVector(
        layout.with(layout.function(), objects), dynamic, all, stubCalls, failingAllocations, stop);
  }

  /**
   * The same without what is planned last for calls that a run did not make, as far as nothing
   * planned before leads there.
   *
   * @param made how often the run called each stub
   */
  public InputVector withoutUnmadeCalls(Map<String, Integer> made) {
    int calls = stubCalls.size();
    int objects = values.size();
    while (calls > 0) {
      StubCall last = stubCalls.get(calls - 1);
      if (last.call() < made.getOrDefault(last.function(), 0)
          || last.result().isEmpty()
          || !last.outputs().isEmpty()
          || calls > 1 && stubCalls.get(calls - 2).result().equals(last.result())) {
        break;
      }
      calls--;
      objects = last.result().get();
    }
    return calls == stubCalls.size() || leadsBehind(objects)
        ? this
        : new InputVector(
            layout,
            dynamicObjects.subList(0, objects - layout.objects().size()),
            values.subList(0, objects),
            stubCalls.subList(0, calls),
            failingAllocations,
            stop);
  }

  private boolean leadsBehind(int objects) {
    return values.subList(0, objects).stream()
        .flatMap(value -> value.pointers().values().stream())
        .anyMatch(to -> to instanceof PointerTarget.Into into && into.object() >= objects);
  }

  public EntryKind kind() {
    return layout.kind();
  }

  /** The pointer through which a pointee was found when the inputs were laid out. */
  public Optional<PointerSlot> ownerSlot(InputObject object) {
    if (!(object.origin() instanceof InputObject.Pointee pointee)) {
      return Optional.empty();
    }
    return object(pointee.owner()).slots().stream()
        .filter(slot -> slot.offsetBytes() == pointee.ownerOffset())
        .findFirst();
  }

  /** The object of an entry's parameter. */
  public InputObject parameter(int index) {
    return layout.objects().stream()
        .filter(each -> each.origin() instanceof InputObject.Parameter it && it.index() == index)
        .findFirst()
        .orElseThrow();
  }
}
