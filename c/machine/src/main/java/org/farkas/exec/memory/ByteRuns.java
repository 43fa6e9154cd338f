package org.farkas.exec.memory;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.jspecify.annotations.NullMarked;

/**
 * The bytes that a symbolic offset may select, as runs of equal values. The term for a large table
 * grows with the number of runs, not with its size.
 */
@NullMarked
final class ByteRuns {
  static final int MAX_RUNS = 4_200;

  private final TermContext terms;
  private final Term offset;

  /** The low bits of the offset that are known, so that an index is the offset without them. */
  private final int shift;

  /** By the first index of a run, its value. */
  private final NavigableMap<Integer, Term> runs = new TreeMap<>();

  private ByteRuns(TermContext terms, Term offset, int shift) {
    this.terms = terms;
    this.offset = offset;
    this.shift = shift;
  }

  /**
   * The byte at an offset; empty if there are too many runs.
   *
   * @param shape of the offset, within the object
   * @param explicit the bytes that {@code byteAt} gives
   * @param otherwise the value of all other bytes
   */
  static Optional<Term> select(
      TermContext terms,
      Term offset,
      OffsetShape shape,
      Contents contents,
      ByteRanges explicit,
      IntFunction<Term> byteAt,
      Term otherwise) {
    int shift = shape.stride() == 0 ? 0 : Math.min(20, Long.numberOfTrailingZeros(shape.stride()));
    int step = 1 << shift;
    ByteRuns all = new ByteRuns(terms, offset, shift);
    int end = (int) shape.high() + 1;
    long at = shape.low() + Math.floorMod(shape.residue() - shape.low(), step);
    while (at < end) {
      int from = (int) at;
      int until = Math.min(end, explicit.containedUntil(from));
      Term value = until > from ? byteAt.apply(from) : otherwise;
      if (all.runs.isEmpty() || !all.runs.lastEntry().getValue().equals(value)) {
        all.runs.put(from >>> shift, value);
      }
      if (all.runs.size() > MAX_RUNS) {
        return Optional.empty();
      }
      long next = until > from ? contents.endOfRun(from, until) : explicit.nextStart(from);
      at += Math.ceilDiv(next - at, step) * step;
    }
    return Optional.of(
        all.runs.isEmpty()
            ? otherwise
            : all.choose(0, Integer.SIZE - Integer.numberOfLeadingZeros((end - 1) >>> shift)));
  }

  /** The choice among the {@code 2^bits} indexes from {@code first}. */
  private Term choose(int first, int bits) {
    Map.Entry<Integer, Term> run =
        Objects.requireNonNullElse(runs.floorEntry(first), runs.firstEntry());
    Integer next = runs.higherKey(run.getKey());
    if (next == null || next >= first + (1 << bits)) {
      return run.getValue();
    }
    return terms.ite(
        terms.extract(offset, shift + bits - 1, 1),
        choose(first + (1 << (bits - 1)), bits - 1),
        choose(first, bits - 1));
  }
}
