package org.farkas.search.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.farkas.source.CType;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ShapeOptions;
import org.junit.jupiter.api.Test;

class UnusedInputsTest {
  private static final CType.Int BYTE = new CType.Int("uint8_t", 8, false, CType.IntKind.OTHER, 1);
  private static final CType.Pointer POINTER = new CType.Pointer(BYTE, false, 8);
  private static final PointerTarget NULL = new PointerTarget.Null();
  private static final PointerTarget DATA = new PointerTarget.Into(1, 0);

  private static InputObject variable(int id, CType type, int count, PointerSlot... slots) {
    InputObject.Origin origin = new InputObject.Global("v" + id);
    return new InputObject(id, origin, "v" + id, type, count, false, false, false, List.of(slots));
  }

  private static PointerSlot slot(long offset, PointerTarget... choices) {
    return new PointerSlot(offset, "p" + offset, POINTER, List.of(choices), false);
  }

  @Test
  void whatARunDoesNotTouchIsClearedUnlessItMustNotBeNull() {
    InputObject pointers =
        variable(0, POINTER, 3, slot(0, NULL, DATA), slot(8, NULL, DATA), slot(16, DATA));
    InputVector inputs =
        new InputVector(
            new InputLayout("f", List.of(pointers, variable(1, BYTE, 3)), 1),
            List.of(),
            List.of(
                new ObjectValue(new byte[24], new TreeMap<>(Map.of(0L, DATA, 8L, DATA, 16L, DATA))),
                new ObjectValue(new byte[] {7, 8, 9}, new TreeMap<>())),
            List.of(),
            List.of());
    List<BitSet> accessed =
        List.of(BitSet.valueOf(new long[] {0xff}), BitSet.valueOf(new long[] {0b010}));

    InputVector cleared =
        UnusedInputs.cleared(inputs, accessed, new PlainValues(ShapeOptions.DEFAULT));

    assertThat(pointers.slots().stream().map(slot -> slot.in(cleared.values().getFirst())))
        .containsExactly(DATA, NULL, DATA);
    assertThat(cleared.values().get(1).bytes()).containsExactly(0, 8, 0);
  }
}
