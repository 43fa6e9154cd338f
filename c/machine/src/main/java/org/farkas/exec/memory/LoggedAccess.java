package org.farkas.exec.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.exec.memory.AccessLog.Explicit;
import org.farkas.exec.memory.AccessLog.Read;
import org.farkas.exec.memory.AccessLog.Write;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.jspecify.annotations.NullMarked;

/**
 * Loads and stores of numbers in objects that have an {@link AccessLog}. Their cost depends on the
 * number of accesses, not on the object's size. Input bytes get their variables when they are read,
 * and two reads are equal if their offsets are (Ackermann's reduction).
 *
 * <p>A symbolic write does not change a stored pointer, and a long copy ignores the log. So no
 * proof may rest on a path that uses a log.
 */
@NullMarked
public final class LoggedAccess {
  /** A sparse input is read in such blocks, so that a scan seldom copies the contents. */
  private static final int BLOCK_BYTES = 32;

  private static final int MAX_COPIED_BYTES = 16 << 10;

  private final TermContext terms;
  private final Addresses addresses;

  LoggedAccess(TermContext terms, Addresses addresses) {
    this.terms = terms;
    this.addresses = addresses;
  }

  /**
   * Loads a number.
   *
   * @param shape of the offset; its bounds keep the access inside the object
   * @return empty if the bounds contain too many different values; nothing was done
   */
  public Optional<Term> load(
      Memory memory, MemoryObject object, Term offset, OffsetShape shape, int widthBits) {
    AccessLog log = memory.log(object).orElseThrow();
    List<Read> reads = new ArrayList<>();
    List<Term> bytes = new ArrayList<>();
    for (int i = 0; i < Math.ceilDiv(widthBits, 8); i++) {
      OffsetShape moved =
          new OffsetShape(shape.stride(), shape.residue() + i, shape.low() + i, shape.high() + i);
      Optional<Term> one = loadByte(memory, object, log, plus(offset, i), moved, reads);
      if (one.isEmpty()) {
        return Optional.empty();
      }
      bytes.add(one.get());
    }
    if (!reads.isEmpty()) {
      memory.setLog(object, log.with(reads));
    }
    return bytes.stream()
        .reduce((low, high) -> terms.make(Operator.CONCAT, high, low))
        .map(whole -> terms.extract(whole, 0, widthBits));
  }

  private Optional<Term> loadByte(
      Memory memory,
      MemoryObject object,
      AccessLog log,
      Term offset,
      OffsetShape shape,
      List<Read> reads) {
    int first = newestHolding(log, (int) shape.low(), (int) shape.high() + 1);
    Term value = first < 0 ? input(object, log, offset, reads) : terms.constant(8, 0);
    Contents contents = memory.find(object);
    Term unset = MemoryAccess.freshIndeterminate(terms, memory, 8);
    for (AccessLog.Entry entry : log.entries().subList(Math.max(0, first), log.entries().size())) {
      if (entry instanceof Write write
          && write.low() <= shape.high()
          && shape.low() <= write.high()) {
        value = terms.ite(hits(write, offset), write.value(), value);
      } else if (entry instanceof Explicit explicit) {
        Optional<Term> chosen =
            ByteRuns.select(
                terms,
                offset,
                shape,
                contents,
                explicit.ranges(),
                at -> contents.isIndeterminate(at) ? unset : held(memory, contents, at),
                value);
        if (chosen.isEmpty()) {
          return chosen;
        }
        value = chosen.get();
      }
    }
    return Optional.of(value);
  }

  /** The index of the newest explicit entry that holds a whole range; -1 if there is none. */
  private static int newestHolding(AccessLog log, int from, int to) {
    int index = log.entries().size() - 1;
    while (index >= 0
        && !(log.entries().get(index) instanceof Explicit explicit
            && explicit.ranges().contains(from, to))) {
      index--;
    }
    return index;
  }

  /** The input byte at a symbolic offset; a new read is added to {@code reads}. */
  private Term input(MemoryObject object, AccessLog log, Term offset, List<Read> reads) {
    String name = "read%d.%d".formatted(object.serial(), offset.id());
    Read read = new Read(offset, terms.variable(name, 8, Term.VariableKind.INPUT));
    int known = log.entries().indexOf(read);
    if (known < 0) {
      reads.add(read);
    }
    return asReadBefore(
        known < 0 ? log.entries() : log.entries().subList(0, known), offset, read.variable());
  }

  private Term asReadBefore(List<AccessLog.Entry> entries, Term offset, Term otherwise) {
    Term value = otherwise;
    for (AccessLog.Entry entry : entries.reversed()) {
      if (entry instanceof Read read) {
        value = terms.ite(same(read.offset(), offset), read.variable(), value);
      }
    }
    return value;
  }

  /** Stores a number. */
  public void store(
      Memory memory, MemoryObject object, Term offset, OffsetShape shape, Term value) {
    int size = Math.ceilDiv(value.widthBits(), 8);
    Term padded = terms.convert(Operator.ZERO_EXTEND, value, 8 * size);
    List<Write> writes = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      writes.add(
          new Write(
              plus(offset, i),
              terms.constant(64, 1),
              terms.extract(padded, 8 * i, 8),
              shape.low() + i,
              shape.high() + i));
    }
    memory.setLog(object, memory.log(object).orElseThrow().with(writes));
  }

  /** Sets {@code length} bytes to one value. */
  public void fill(Memory memory, MemoryObject object, Term offset, Term length, Term value) {
    Write write =
        new Write(
            offset,
            length,
            value,
            offset.isConstant() ? offset.value() : 0,
            object.sizeBytes() - 1);
    memory.setLog(object, memory.log(object).orElseThrow().with(List.of(write)));
  }

  /** Brings a range of the contents up to date, before it is read at a fixed offset. */
  void settle(Memory memory, MemoryObject object, AccessLog log, int offset, int size) {
    if (size > MAX_COPIED_BYTES || log.isCurrent(offset, offset + size)) {
      return;
    }
    int block = newestHolding(log, offset, offset + 1) < 0 ? BLOCK_BYTES : 1;
    int from = offset / block * block;
    int to = (int) Math.min(object.sizeBytes(), Math.ceilDiv(offset + size, block) * (long) block);
    for (int at = from; at < to; at++) {
      Contents contents = memory.find(object);
      if (!log.isCurrent(at, at + 1) && !holdsPointer(contents, at)) {
        Term value = byteAt(memory, object, log, at);
        memory.writable(object).write(at, 1, 0, value);
      }
    }
    memory.setLog(object, log.withExplicit(from, to, true));
  }

  private Term byteAt(Memory memory, MemoryObject object, AccessLog log, int at) {
    Contents contents = memory.find(object);
    Term offset = terms.constant(64, at);
    int first = newestHolding(log, at, at + 1);
    Term value =
        first < 0
            ? AccessLog.inputByte(terms, object, at)
            : contents.isIndeterminate(at)
                ? MemoryAccess.freshIndeterminate(terms, memory, 8)
                : held(memory, contents, at);
    if (first < 0) {
      value = asReadBefore(log.entries(), offset, value);
    }
    for (AccessLog.Entry entry : log.entries().subList(first + 1, log.entries().size())) {
      if (entry instanceof Write write && write.low() <= at && at <= write.high()) {
        value = terms.ite(hits(write, offset), write.value(), value);
      }
    }
    return value;
  }

  private static boolean holdsPointer(Contents contents, int at) {
    Cell cell = contents.cellAt(at);
    return cell != null && Addresses.isPointer(cell.reference());
  }

  /** The byte that the contents hold; 0 for a part of a pointer. */
  private Term held(Memory memory, Contents contents, int at) {
    Cell cell = contents.cellAt(at);
    if (cell == null || holdsPointer(contents, at)) {
      return terms.constant(8, cell == null ? contents.read(at, 1) : 0);
    }
    Term whole = addresses.number(memory, cell.bits(), cell.reference(), 8 * cell.length());
    return terms.extract(whole, 8 * Math.toIntExact(at - cell.start()), 8);
  }

  private Term hits(Write write, Term offset) {
    return write.length().isConstant() && write.length().value() == 1
        ? same(write.offset(), offset)
        : terms.make(
            Operator.ULT, terms.make(Operator.SUB, offset, write.offset()), write.length());
  }

  /** Neighbouring bytes of one access differ without a term that says so. */
  private Term same(Term one, Term other) {
    return !one.equals(other) && base(one).equals(base(other)) && differ(one, other)
        ? terms.bool(false)
        : terms.eq(one, other);
  }

  private static boolean differ(Term one, Term other) {
    return displacement(one) != displacement(other);
  }

  private static Term base(Term offset) {
    return displacement(offset) == 0
        ? offset
        : offset.operand(offset.operand(0).isConstant() ? 1 : 0);
  }

  private static long displacement(Term offset) {
    return offset.operator() != Operator.ADD
        ? 0
        : offset.operands().stream()
            .filter(Term::isConstant)
            .findFirst()
            .map(Term::value)
            .orElse(0L);
  }

  private Term plus(Term offset, int bytes) {
    return terms.make(Operator.ADD, offset, terms.constant(64, bytes));
  }
}
