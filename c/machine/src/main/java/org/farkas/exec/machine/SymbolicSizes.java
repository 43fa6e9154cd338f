package org.farkas.exec.machine;

import org.farkas.exec.memory.OffsetShape;
import org.farkas.expr.Term;
import org.farkas.model.Assumption;

/** Objects whose size depends on inputs get a fixed capacity, which is an assumption. */
final class SymbolicSizes {
  static final long CAPACITY_BYTES = 4_096;
  private static final long ARRAY_ELEMENTS = 512;
  private static final long MAX_ARRAY_BYTES = 256 << 10;

  private SymbolicSizes() {}

  /** How large an object of a symbolic size (64 bits) is made: never above the general limit. */
  static long capacity(Execution x, Term size) {
    OffsetShape shape = OffsetShape.of(size, x.ranges);
    return shape.low() >= 0 ? Math.min(CAPACITY_BYTES, shape.high()) : CAPACITY_BYTES;
  }

  /**
   * How many elements a variable-length array gets: at least a few hundred, if they fit a stack.
   */
  static long arrayCapacity(Execution x, Term count, long elementBytes) {
    long size = Math.max(1, elementBytes);
    long most =
        Math.max(CAPACITY_BYTES / size, Math.clamp(MAX_ARRAY_BYTES / size, 1, ARRAY_ELEMENTS));
    OffsetShape shape = OffsetShape.of(count, x.ranges);
    return shape.low() >= 0 ? Math.clamp(shape.high(), 1, most) : most;
  }

  static Assumption assumption(String what, long bytes) {
    return new Assumption(
        Assumption.Kind.APPROXIMATION, what, "at most " + bytes + " bytes", false);
  }
}
