package org.farkas.search.shrink;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** Removes the outputs that no call of a stub writes any more, and renumbers the later objects. */
@NullMarked
public final class UnplannedObjects {
  /** The old ids of the objects that stay, in order. */
  private final List<Integer> kept;

  private UnplannedObjects(List<Integer> kept) {
    this.kept = kept;
  }

  /** An output stays if it holds pointers, or if a pointer may point to it. */
  public static InputVector removed(InputVector inputs) {
    Set<Integer> needed = new HashSet<>();
    inputs.stubCalls().forEach(call -> needed.addAll(call.outputs().values()));
    Stream.concat(
            inputs.values().stream().flatMap(each -> each.pointers().values().stream()),
            inputs.dynamicObjects().stream()
                .flatMap(each -> each.slots().stream())
                .flatMap(slot -> slot.choices().stream()))
        .forEach(
            target -> {
              if (target instanceof PointerTarget.Into into) {
                needed.add(into.object());
              }
            });
    List<Integer> kept =
        IntStream.range(0, inputs.objectCount())
            .mapToObj(inputs::object)
            .filter(
                each ->
                    !(each.origin() instanceof InputObject.StubOutput)
                        || !each.slots().isEmpty()
                        || needed.contains(each.id()))
            .map(InputObject::id)
            .toList();
    return new UnplannedObjects(kept).renumbered(inputs);
  }

  private InputVector renumbered(InputVector inputs) {
    return new InputVector(
        inputs.layout(),
        kept.stream()
            .skip(inputs.layout().objects().size())
            .map(inputs::object)
            .map(this::object)
            .toList(),
        kept.stream().map(inputs.values()::get).map(this::value).toList(),
        inputs.stubCalls().stream().map(this::call).toList(),
        inputs.failingAllocations(),
        inputs.stop());
  }

  private int id(int old) {
    return Collections.binarySearch(kept, old);
  }

  private InputObject object(InputObject old) {
    return new InputObject(
        id(old.id()),
        old.origin() instanceof InputObject.Pointee(int owner, long offset)
            ? new InputObject.Pointee(id(owner), offset)
            : old.origin(),
        old.name(),
        old.elementType(),
        old.count(),
        old.guessedCount(),
        old.terminated(),
        old.terminatorGuessed(),
        old.slots().stream().map(this::slot).toList(),
        old.sparse());
  }

  private PointerSlot slot(PointerSlot old) {
    return new PointerSlot(
        old.offsetBytes(),
        old.path(),
        old.type(),
        old.choices().stream().map(this::target).toList(),
        old.nullGuessed());
  }

  private PointerTarget target(PointerTarget old) {
    return old instanceof PointerTarget.Into(int object, long offset)
        ? new PointerTarget.Into(id(object), offset)
        : old;
  }

  private ObjectValue value(ObjectValue old) {
    SortedMap<Long, PointerTarget> pointers = new TreeMap<>(old.pointers());
    pointers.replaceAll((_, target) -> target(target));
    return new ObjectValue(old.bytes(), pointers);
  }

  private StubCall call(StubCall old) {
    SortedMap<Integer, Integer> outputs = new TreeMap<>(old.outputs());
    outputs.replaceAll((_, object) -> id(object));
    return new StubCall(old.function(), old.call(), old.result().map(this::id), outputs);
  }
}
