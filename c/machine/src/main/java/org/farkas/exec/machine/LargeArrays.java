package org.farkas.exec.machine;

import java.util.BitSet;
import java.util.Optional;
import org.farkas.exec.memory.AccessLog;
import org.farkas.exec.memory.MemoryAccess;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.OffsetShape;
import org.farkas.exec.memory.SymbolicAccess;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.model.Assumption;
import org.jspecify.annotations.NullMarked;

/**
 * Accesses at symbolic offsets with too many candidates for a choice among all of them. They go
 * through the object's {@link AccessLog}, after a blocker that keeps proofs from resting on it.
 */
@NullMarked
record LargeArrays(Execution x, SymbolicAccess symbolic) {
  /** A table with many different values is read in windows of so many elements, one per path. */
  private static final int WINDOW_BITS = 11;

  /** The longest copy of a symbolic length; each length is a path. */
  private static final int MAX_COPY_BYTES = 512;

  /** Loads a scalar at a checked offset of any object; false if that is not possible. */
  boolean load(MemoryObject object, Term offset, int widthBits, boolean pointer, ValueSlot result) {
    if ((pointer || !x.access.hasLog(x.memory(), object))
        && symbolic.load(x.memory(), object, offset, widthBits, pointer, result)) {
      return true;
    }
    if (!prepare(object)) {
      return false;
    }
    if (pointer) {
      x.access.load(x.memory(), object, (int) fixed(offset), widthBits, true, result);
      return true;
    }
    OffsetShape shape = shape(object, offset, widthBits);
    Optional<Term> value =
        x.access
            .logged()
            .load(x.memory(), object, offset, shape, widthBits)
            .or(
                () ->
                    x.access
                        .logged()
                        .load(x.memory(), object, offset, window(offset, shape), widthBits));
    value.ifPresent(term -> MemoryAccess.setTerm(term, result));
    return value.isPresent();
  }

  /** Stores a scalar likewise. */
  boolean store(
      MemoryObject object,
      Term offset,
      int widthBits,
      boolean pointer,
      long bits,
      Object reference) {
    if ((pointer || !x.access.hasLog(x.memory(), object))
        && symbolic.store(x.memory(), object, offset, widthBits, pointer, bits, reference)) {
      return true;
    }
    if (!prepare(object)) {
      return false;
    }
    if (pointer) {
      x.access.store(x.memory(), object, (int) fixed(offset), widthBits, bits, reference);
    } else {
      Term value = x.addresses.number(x.memory(), bits, reference, widthBits);
      x.access.logged().store(x.memory(), object, offset, shape(object, offset, widthBits), value);
    }
    return true;
  }

  /** Sets a checked range of a large object to one byte; false for other objects. */
  boolean fill(MemoryObject object, Term offset, Term length, Term value) {
    if (!isLarge(object) || !prepare(object)) {
      return false;
    }
    x.access
        .logged()
        .fill(
            x.memory(),
            object,
            offset,
            x.terms.convert(Operator.ZERO_EXTEND, length, 64),
            x.terms.extract(value, 0, 8));
    return true;
  }

  /** The length of a copy as a constant, if one of its objects is large. */
  Term copyLength(MemoryObject to, MemoryObject from, Term length) {
    MemoryObject large = isLarge(to) ? to : from;
    if (length.isConstant() || !isLarge(large) || !available()) {
      return length;
    }
    block(large);
    String limit = "a copy of variable length has at most " + MAX_COPY_BYTES + " bytes";
    x.decisions.bound(
        x.terms.make(Operator.ULE, length, x.terms.constant(length.widthBits(), MAX_COPY_BYTES)),
        new Assumption(Assumption.Kind.APPROXIMATION, x.program.nameOf(large), limit, false),
        limit);
    return x.terms.constant(length.widthBits(), fixed(length));
  }

  /** Ends a path on which an access was not possible. */
  Interruption tooLarge(MemoryObject object, String message) {
    return x.manyPaths() ? x.bound(assumption(object)) : x.unsupported(message);
  }

  private boolean isLarge(MemoryObject object) {
    return object.sizeBytes() > MachineOptions.MAX_SYMBOLIC_ELEMENTS;
  }

  /** Logs of different paths are not merged, and a concrete run has no symbolic offsets. */
  private boolean available() {
    return !x.manyPaths() && x.options.presume() && !x.concrete();
  }

  private boolean prepare(MemoryObject object) {
    if (!available()) {
      return false;
    }
    block(object);
    if (!x.access.hasLog(x.memory(), object)) {
      x.memory().setLog(object, AccessLog.of(object, new BitSet()));
    }
    return true;
  }

  private void block(MemoryObject object) {
    Term elsewhere =
        x.terms.variable("otherwise.array" + object.serial(), 1, Term.VariableKind.INPUT);
    Assumption assumption = assumption(object);
    x.decisions.bound(x.isZero(elsewhere), assumption, assumption.detail());
  }

  private Assumption assumption(MemoryObject object) {
    return new Assumption(
        Assumption.Kind.APPROXIMATION,
        x.program.nameOf(object),
        "a large array at a variable index is searched for tests, but gives no proofs",
        false);
  }

  private OffsetShape shape(MemoryObject object, Term offset, int widthBits) {
    OffsetShape shape = OffsetShape.of(offset, x.ranges);
    long last = object.sizeBytes() - Math.ceilDiv(widthBits, 8);
    return new OffsetShape(
        shape.stride(),
        shape.residue(),
        Math.clamp(shape.low(), 0, last),
        Math.clamp(shape.high(), 0, last));
  }

  private OffsetShape window(Term offset, OffsetShape shape) {
    int bits = WINDOW_BITS + Math.min(16, Long.numberOfTrailingZeros(Math.max(1, shape.stride())));
    long start = fixed(x.terms.extract(offset, bits, Integer.SIZE - bits)) << bits;
    return new OffsetShape(
        shape.stride(),
        shape.residue(),
        Math.max(shape.low(), start),
        Math.min(shape.high(), start + (1L << bits) - 1));
  }

  /** The model's value of a term. Its other values are left to another path. */
  private long fixed(Term term) {
    long value = x.state.evaluator().narrow(term);
    x.decisions.ask(x.terms.eq(term, x.terms.constant(term.widthBits(), value)));
    return value;
  }
}
