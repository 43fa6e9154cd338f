package org.farkas.search.shrink;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/** One pointer among the inputs of a test. Shrinkers and searches edit pointers through it. */
@NullMarked
public record InputPointer(int object, PointerSlot slot) {
  /** All pointers of some inputs, in the order of their objects. */
  public static Stream<InputPointer> of(InputVector inputs) {
    return IntStream.range(0, inputs.objectCount())
        .boxed()
        .flatMap(id -> inputs.object(id).slots().stream().map(slot -> new InputPointer(id, slot)));
  }

  public PointerTarget in(InputVector inputs) {
    return slot.in(inputs.values().get(object));
  }

  public boolean isNull(InputVector inputs) {
    return in(inputs) instanceof PointerTarget.Null;
  }

  /** The inputs in which the pointer has its first choice after NULL. */
  public InputVector filled(InputVector inputs) {
    return with(inputs, slot.choices().get(1));
  }

  public InputVector with(InputVector inputs, PointerTarget target) {
    return inputs.withValue(object, slot.set(inputs.values().get(object), target));
  }
}
