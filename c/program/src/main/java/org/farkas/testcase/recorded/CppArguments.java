package org.farkas.testcase.recorded;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Turns the arguments of a C++ function into those of its {@link CppEntry}. */
@NullMarked
final class CppArguments {
  /** No process has memory at the addresses from here on. */
  private static final long UNUSED_ADDRESS = 1L << 56;

  private static final long SPACING_BYTES = 1 << 20;

  private CppArguments() {}

  /** A string may have a second form, which a selector of zero does not choose. */
  private static CppArgument usual(CppArgument argument) {
    return argument instanceof CppArgument.Composed it && it.form(0).equals("$0")
        ? it.parts().getFirst()
        : argument;
  }

  /** Only plain values, references to them and strings are recorded. A call of C stays as it is. */
  static RecordedCall ofEntry(FunctionInfo function, RecordedCall call) {
    Optional<CppCall> unit = function.entry().map(CppEntry::unit);
    if (unit.isEmpty()) {
      return call;
    }
    List<CppArgument> all = unit.get().arguments();
    List<CppArgument> own = all.subList(unit.get().hasReceiver() ? 1 : 0, all.size());
    List<Long> addresses = new ArrayList<>(Collections.nCopies(function.parameters().size(), 0L));
    RecordedMemory memory = call.memory();
    for (int i = 0; i < Math.min(own.size(), call.arguments().size()); i++) {
      long address = call.arguments().get(i);
      switch (usual(own.get(i))) {
        case CppArgument.Value value -> addresses.set(value.parameter(), address);
        case CppArgument.Reference reference -> addresses.set(reference.parameter(), address);
        case CppArgument.Text text when address != 0 -> {
          // A view has no NUL, so the characters are copied.
          long start = memory.pointerAt(address);
          long length = memory.pointerAt(address + memory.pointerBytes());
          byte[] characters = memory.read(start, Math.clamp(length, 0, memory.copiedFrom(start)));
          long copy = UNUSED_ADDRESS + 2L * i * SPACING_BYTES;
          byte[] pointer =
              ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(copy).array();
          memory =
              memory
                  .with(copy, Arrays.copyOf(characters, characters.length + 1))
                  .with(copy + SPACING_BYTES, pointer);
          addresses.set(text.parameter(), copy + SPACING_BYTES);
        }
        default -> {}
      }
    }
    return new RecordedCall(memory, addresses, Map.of(), Map.of(), call.lines());
  }
}
