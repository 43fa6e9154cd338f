package org.farkas.search.graph;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.cfg.regions.Region;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Type;
import org.farkas.ir.Value;

/** What a segment's instructions read from memory and write to it, and addresses. */
final class SegmentMemory {
  private static final int MOST_COPIED_BYTES = 256;
  private static final int MOST_TABLE_ENTRIES = 512;

  private final SegmentState state;
  private final Vocabulary words;
  private final TermContext terms;
  private final Aliasing aliasing;
  private final MemoryRegions regions;
  private final boolean comparesAddresses;

  SegmentMemory(SegmentState state, Segments shared) {
    this.state = state;
    this.words = shared.words();
    this.terms = words.terms();
    this.aliasing = shared.aliasing();
    this.regions = shared.regions();
    this.comparesAddresses = shared.comparesAddresses();
  }

  void requireNotNull(Value pointer) {
    state.require(terms.not(terms.eq(state.number(pointer), offset(0))));
  }

  /** The region of an access; nothing lies at the null pointer. */
  private Region accessed(Value pointer, Type type) {
    Region region = regions.of(state.activation, pointer);
    if (region.equals(Region.INPUTS) || region.equals(Region.ANYWHERE)) {
      requireNotNull(regions.dereferenced(state.activation, pointer));
    }
    for (Value index : regions.wideIndexes(state.function, pointer)) {
      state.require(
          terms.make(
              Operator.SLT,
              state.number(index),
              terms.constant(Long.SIZE, MemoryRegions.INDEX_LIMIT)));
    }
    return Type.isScalar(type)
        ? regions.of(state.activation, pointer, (words.bits(type) + 7) / 8)
        : region;
  }

  /** What follows if an operation is the last step of a difference of pointers. */
  void subtracts(Instruction.Binary operation) {
    List<Term> both =
        regions.subtracted(state.function, operation).stream().map(state::number).toList();
    if (!both.isEmpty()) {
      state.require(
          terms.eq(
              terms.make(Operator.ULT, both.getFirst(), both.getLast()),
              terms.make(Operator.SLT, state.number(operation.left()), offset(0))));
    }
  }

  /** What lies at the address. */
  Datum load(Value pointer, Type type) {
    return load(accessed(pointer, type), state.number(pointer), type);
  }

  private Datum load(Region region, Term address, Type type) {
    if (type instanceof Type.Aggregate aggregate) {
      List<Datum> members = new ArrayList<>();
      for (int i = 0; i < aggregate.members().size(); i++) {
        Term at = state.sum(address, offset(aggregate.offsetsBytes().get(i)));
        members.add(load(region, at, aggregate.members().get(i)));
      }
      return new Datum.Members(members);
    }
    int width = words.bits(type);
    return new Datum.Scalar(
        terms.extract(read(new Vocabulary.Read(region, address, (width + 7) / 8)), 0, width));
  }

  /** Bytes at an address, behind what was written so far. */
  private Term read(Vocabulary.Read read) {
    Optional<Global> table =
        regions.constant(read.region()).filter(each -> each.initialiser().isPresent());
    if (table.isPresent()) {
      return entry(table.get(), read);
    }
    return state.writes.stream().anyMatch(write -> aliasing.mayMeet(write, read))
        ? words.late(state.writes, read)
        : words.read(read);
  }

  /** What a constant holds. The program reads it here, so the address lies within it. */
  private Term entry(Global table, Vocabulary.Read read) {
    Term at = Terms.difference(terms, read.address(), words.variable(table.name()));
    if (table.sizeBytes() >= read.bytes()) {
      state.require(terms.make(Operator.ULE, at, offset(table.sizeBytes() - read.bytes())));
    }
    long entries = table.sizeBytes() / read.bytes();
    int[] offsets =
        at.isConstant()
            ? new int[] {(int) at.value()}
            : IntStream.range(0, entries > MOST_TABLE_ENTRIES ? 0 : (int) entries)
                .map(i -> i * read.bytes())
                .toArray();
    Term result = words.read(read);
    for (int each : offsets) {
      Optional<BigInteger> value = table.initialiser().orElseThrow().number(each, read.bytes());
      if (value.isPresent()) {
        result =
            terms.ite(
                terms.eq(at, offset(each)), terms.constant(8 * read.bytes(), value.get()), result);
      }
    }
    return result;
  }

  /** Writes a value to memory. */
  void store(Value pointer, Value value) {
    store(accessed(pointer, value.type()), state.number(pointer), value.type(), state.datum(value));
  }

  private void store(Region region, Term address, Type type, Datum datum) {
    if (type instanceof Type.Aggregate aggregate) {
      for (int i = 0; i < aggregate.members().size(); i++) {
        Term at = state.sum(address, offset(aggregate.offsetsBytes().get(i)));
        store(region, at, aggregate.members().get(i), Datum.membersOf(datum).get(i));
      }
      return;
    }
    Term value = datum.number();
    int bytes = (value.widthBits() + 7) / 8;
    state.writes.add(
        Write.stored(region, address, terms.convert(Operator.ZERO_EXTEND, value, 8 * bytes)));
  }

  /** {@code memset} if {@code set}, else {@code memcpy} or {@code memmove}. */
  void copy(Instruction.Call call, boolean set) {
    Region region = regions.of(state.activation, call.arguments().get(0));
    Term to = state.number(call.arguments().get(0));
    Term size = state.number(call.arguments().get(2));
    if (!size.isConstant() || size.value() <= 0 || size.value() > Integer.MAX_VALUE) {
      state.writes.add(new Write.Havoc(region));
    } else if (set) {
      Term value = terms.extract(state.number(call.arguments().get(1)), 0, 8);
      state.writes.add(new Write.Span(region, to, size.value(), Optional.of(value)));
    } else {
      copy(region, to, call.arguments().get(1), size.value());
    }
  }

  /** Copies what a pointer leads to. */
  void copy(Region region, Term to, Value from, long bytes) {
    if (bytes > MOST_COPIED_BYTES) {
      state.writes.add(new Write.Span(region, to, bytes, Optional.empty()));
      return;
    }
    List<Write> pieces = new ArrayList<>();
    for (long at = 0; at < bytes; at += 8) {
      Term source = state.sum(state.number(from), offset(at));
      Term value =
          read(
              new Vocabulary.Read(
                  regions.of(state.activation, from), source, (int) Math.min(8, bytes - at)));
      pieces.add(Write.stored(region, state.sum(to, offset(at)), value));
    }
    state.writes.addAll(pieces);
  }

  Optional<Datum> allocate(Instruction.Allocate i) {
    Region region = regions.of(state.activation, i.result());
    if (region instanceof Region.Local) {
      // Its register has been its address all along.
      long size = Math.max(1, ((Value.IntConstant) i.count()).bits() * i.elementBytes());
      state.writes.add(new Write.Span(region, state.number(i.result()), size, Optional.empty()));
      return Optional.empty();
    }
    state.writes.add(new Write.Havoc(region));
    return Optional.of(state.unknown(Type.POINTER));
  }

  private Term offset(long bytes) {
    return terms.constant(words.pointerBits(), bytes);
  }

  Term moved(Instruction.PointerAdd i) {
    Term base = state.number(i.base());
    Term result = state.sum(base, offset(i.constantBytes()));
    for (Instruction.ScaledIndex index : i.indices()) {
      Term number = state.number(index.index());
      Term wide =
          number.widthBits() < words.pointerBits()
              ? terms.convert(Operator.SIGN_EXTEND, number, words.pointerBits())
              : terms.extract(number, 0, words.pointerBits());
      Term by = terms.make(Operator.MUL, wide, offset(index.scaleBytes()));
      result = state.sum(result, by);
    }
    if (i.inBounds() && comparesAddresses) {
      // An object does not go round the end of memory, and no further than to its own ends a
      // pointer may be moved (C17 6.5.6p8).
      Term distance = terms.make(Operator.SUB, result, base);
      Term forward = terms.make(Operator.SLE, offset(0), distance);
      state.require(
          terms.ite(
              forward,
              terms.make(Operator.ULE, base, result),
              terms.make(Operator.ULT, result, base)));
    }
    return result;
  }
}
