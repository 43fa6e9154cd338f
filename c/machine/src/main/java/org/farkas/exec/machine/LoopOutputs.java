package org.farkas.exec.machine;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.farkas.exec.memory.MemoryObject;
import org.jspecify.annotations.NullMarked;

/**
 * The outputs of stubs that are variables declared in a loop. Such a variable loses its value in
 * each iteration (C11 6.2.4p6), although its memory keeps it. So a concrete run must not read what
 * an earlier call wrote there.
 */
@NullMarked
final class LoopOutputs {
  private record Output(String function, MemoryObject object, int offset) {}

  /** The offsets of the bytes that held no value at the first call. */
  private final Map<Output, int[]> uninitialised = new HashMap<>();

  /** Before a call that writes nothing, makes the output as uninitialised as it was at first. */
  void passed(Execution x, String function, StubBuffers.Extent extent, boolean planned) {
    MemoryObject object = (MemoryObject) x.reference(extent.operand());
    if (!object.declaredInLoop()) {
      return;
    }
    int from = (int) x.bits(extent.operand());
    int to = (int) Math.min(from + extent.bytes(), object.sizeBytes());
    int[] offsets =
        uninitialised.computeIfAbsent(
            new Output(function, object, from),
            _ ->
                IntStream.range(from, to)
                    .filter(x.memory().find(object)::isIndeterminate)
                    .toArray());
    if (!planned) {
      Arrays.stream(offsets).forEach(offset -> x.access.forget(x.memory(), object, offset, 1));
    }
  }
}
