package org.farkas.search.shrink;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/** Removes the outputs that no call of a stub writes any more, and renumbers the later objects. */
@NullMarked
public final class UnplannedObjects {

  private UnplannedObjects() {}

  /** An output stays if it holds pointers, or if a pointer may point to it. */
  public static InputVector removed(InputVector inputs) {
    Set<Integer> needed = new HashSet<>();
    inputs.stubCalls().forEach(call -> needed.addAll(call.outputs().values()));
    inputs.stubCalls().forEach(call -> call.result().ifPresent(needed::add));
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
    List<InputObject> kept =
        IntStream.range(0, inputs.objectCount())
            .mapToObj(inputs::object)
            .filter(
                each ->
                    !(each.origin() instanceof InputObject.StubOutput
                            || each.origin() instanceof InputObject.StubResult)
                        || !each.slots().isEmpty()
                        || needed.contains(each.id()))
            .toList();
    Map<Integer, Integer> ids = new HashMap<>();
    kept.forEach(each -> ids.put(each.id(), ids.size()));
    Renumbering renumbering = new Renumbering(ids);
    return new InputVector(
        inputs.layout(),
        kept.stream().skip(inputs.layout().objects().size()).map(renumbering::of).toList(),
        kept.stream().map(each -> renumbering.of(inputs.values().get(each.id()))).toList(),
        inputs.stubCalls().stream().map(renumbering::of).toList(),
        inputs.failingAllocations(),
        inputs.stop());
  }
}
