package org.farkas.search.shrink;

import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * An array of structures can pass for the larger structure that the code casts its first element
 * to. A call through a pointer in a later element then has the wrong type.
 */
@NullMarked
public final class PunnedArrays {
  private PunnedArrays() {}

  /** The inputs with NULL for those pointers. */
  public static InputVector withoutFunctions(InputVector inputs, SourceModel source) {
    InputVector result = inputs;
    for (InputObject object : inputs.layout().objects()) {
      if (object.guessedCount()
          && object.count() > 1
          && object.elementType() instanceof CType.Record type) {
        long larger =
            source.pointees().around(type).stream()
                .filter(it -> it.offset() == 0)
                .mapToLong(it -> it.type().sizeBytes())
                .max()
                .orElse(0);
        for (PointerSlot slot : object.slots()) {
          ObjectValue value = result.values().get(object.id());
          if (slot.offsetBytes() >= type.sizeBytes()
              && slot.offsetBytes() < larger
              && slot.in(value) instanceof PointerTarget.Function
              && slot.choices().contains(new PointerTarget.Null())) {
            result = result.withValue(object.id(), slot.set(value, new PointerTarget.Null()));
          }
        }
      }
    }
    return result;
  }
}
