package org.farkas.exec.memory;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Evaluator;
import org.jspecify.annotations.NullMarked;

/**
 * The accesses to a large object that its {@link Contents} do not show. A byte has the value of the
 * newest write or explicit range that contains it. If there is none, it is an input that nothing
 * has read at a fixed offset. Immutable.
 *
 * @param entries the oldest first
 */
@NullMarked
public record AccessLog(List<Entry> entries) {
  sealed interface Entry {}

  /**
   * Bytes whose values the contents hold.
   *
   * @param loaded whether they were read as inputs, rather than overwritten
   */
  record Explicit(ByteRanges ranges, boolean loaded) implements Entry {}

  /**
   * One byte value stored at a symbolic offset, {@code length} times.
   *
   * @param low the first offset that it may touch
   * @param high the last one
   */
  record Write(Term offset, Term length, Term value, long low, long high) implements Entry {}

  /** An input byte that was read at a symbolic offset. The oldest read of a byte names it. */
  record Read(Term offset, Term variable) implements Entry {}

  /** The first log of an object whose contents hold all bytes but these unread inputs. */
  public static AccessLog of(MemoryObject object, BitSet unread) {
    return new AccessLog(
        List.of(new Explicit(ByteRanges.outside(unread, (int) object.sizeBytes()), false)));
  }

  AccessLog with(List<? extends Entry> more) {
    List<Entry> longer = new ArrayList<>(entries);
    longer.addAll(more);
    return new AccessLog(longer);
  }

  /** The same log after the contents got a range's values. */
  AccessLog withExplicit(int from, int to, boolean loaded) {
    if (isCurrent(from, to)) {
      return this;
    }
    List<Entry> all = new ArrayList<>(entries);
    ByteRanges ranges = ByteRanges.NONE;
    if (!all.isEmpty() && all.getLast() instanceof Explicit last && last.loaded == loaded) {
      ranges = last.ranges;
      all.removeLast();
    }
    all.add(new Explicit(ranges.with(from, to), loaded));
    return new AccessLog(all);
  }

  /** Whether one explicit entry holds a range, and no later write may have changed it. */
  boolean isCurrent(int from, int to) {
    for (Entry entry : entries.reversed()) {
      if (entry instanceof Write write && write.low < to && from <= write.high) {
        return false;
      }
      if (entry instanceof Explicit explicit && explicit.ranges.contains(from, to)) {
        return true;
      }
    }
    return false;
  }

  /** The variable of a sparse input's byte that is first read at a fixed offset. */
  static Term inputByte(TermContext terms, MemoryObject object, int offset) {
    return terms.variable("byte" + object.serial() + "." + offset, 8, Term.VariableKind.INPUT);
  }

  /** Puts the input bytes that the path has read into an object's initial contents. */
  public void putInputs(TermContext terms, MemoryObject object, Evaluator model, byte[] bytes) {
    BitSet settled = new BitSet();
    for (Entry entry : entries) {
      if (entry instanceof Explicit explicit) {
        BitSet added = explicit.ranges.bits();
        added.andNot(settled);
        if (explicit.loaded) {
          added.stream()
              .forEach(at -> bytes[at] = (byte) model.narrow(inputByte(terms, object, at)));
        }
        settled.or(added);
      } else if (entry instanceof Read read) {
        long at = model.narrow(read.offset);
        if (at >= 0 && at < bytes.length && !settled.get((int) at)) {
          bytes[(int) at] = (byte) model.narrow(read.variable);
          settled.set((int) at);
        }
      }
    }
  }
}
