package org.farkas.exec.machine;

import java.util.BitSet;
import java.util.List;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.expr.Term;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.SparseInputs;

/**
 * Bytes of an input that no cell and no pointer covers: padding, and types whose values Farkas
 * can't form. Tests leave them zero, but other callers need not, so nothing may be proved from
 * that: they are approximate.
 */
record UnnamedBytes(Execution x) {
  /** How names of their variables begin. */
  static final String PREFIX = "unnamed";

  void write(State state, InputObject object, MemoryObject memory, List<ScalarCell> cells) {
    BitSet covered = object.sparse() ? SparseInputs.largeBytes(object) : new BitSet();
    for (ScalarCell cell : cells) {
      long end = cell.bitOffset() + cell.bitWidth() + Byte.SIZE - 1;
      covered.set((int) (cell.bitOffset() / Byte.SIZE), (int) (end / Byte.SIZE));
    }
    for (PointerSlot slot : object.slots()) {
      if (!slot.mayBeNumber()) {
        int offset = (int) slot.offsetBytes();
        covered.set(offset, offset + x.program.pointerBits() / Byte.SIZE);
      }
    }
    int size = Math.toIntExact(object.sizeBytes());
    for (int at = covered.nextClearBit(0); at < size; at = covered.nextClearBit(at + 1)) {
      String name = (PREFIX + "%d.%d").formatted(object.id(), at);
      Term value = x.terms.variable(name, Byte.SIZE, Term.VariableKind.APPROXIMATE);
      x.access.store(state.memory(), memory, at, Byte.SIZE, 0, value);
    }
  }
}
