package org.farkas.harness.script;

import org.jspecify.annotations.NullMarked;

/** A value in a {@link Script}. */
@NullMarked
public sealed interface Operand {
  /** An {@code int}. */
  record Constant(int value) implements Operand {}

  /** A parameter of the routine, plus a number; for an address, that counts bytes. */
  record Parameter(int index, int plus) implements Operand {
    public Parameter shifted(int more) {
      return new Parameter(index, plus + more);
    }
  }

  /** The address of an object, as a slot holds it; null before the object is built. */
  record Slot(Parameter address) implements Operand {
    public static final int BYTES = 8;
  }
}
