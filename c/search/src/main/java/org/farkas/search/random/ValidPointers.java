package org.farkas.search.random;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.exec.machine.InputModels;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ShapeGuess;
import org.jspecify.annotations.NullMarked;

/**
 * The pointers with which an exploration starts. From NULL, it pays for each pointer with a
 * faulting path and a query, and pays again on every path that comes to it later.
 */
@NullMarked
public final class ValidPointers {
  /** With fewer pointers, that costs little, and a start from NULL gives simpler tests. */
  private static final int MANY_POINTERS = 8;

  private ValidPointers() {}

  /** A model in which each pointer has its own object, or is a cursor in another's. */
  public static Assignment model(TermContext terms, InputLayout layout, ShapeGuess guess) {
    int pointers = layout.objects().stream().mapToInt(each -> each.slots().size()).sum();
    if (pointers < MANY_POINTERS && guess.kin().isEmpty()) {
      return Assignment.EMPTY;
    }
    List<ObjectValue> values = new ArrayList<>();
    layout.objects().forEach(object -> values.add(value(object)));
    new CursorSeeds(layout, guess.kin()).spanBuffers(values);
    return InputModels.ofPointers(terms, layout, values);
  }

  private static ObjectValue value(InputObject object) {
    SortedMap<Long, PointerTarget> pointers = new TreeMap<>();
    if (!(object.origin() instanceof InputObject.InitialVariable)) {
      for (PointerSlot slot : object.slots()) {
        slot.firstValid().ifPresent(target -> pointers.put(slot.offsetBytes(), target));
      }
    }
    return new ObjectValue(new byte[Math.toIntExact(object.sizeBytes())], pointers);
  }
}
