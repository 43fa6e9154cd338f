package org.farkas.proof.same;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.farkas.expr.Bits;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.ir.Type;
import org.farkas.proof.query.SmtText;
import org.farkas.proof.same.Symbols.Level;
import org.farkas.proof.same.Word.Area;
import org.farkas.proof.same.Word.Kind;
import org.farkas.proof.value.Unrepresented;
import org.jspecify.annotations.NullMarked;

/**
 * Loads and stores. Whether an address is valid is an unknown function of the world, so the new
 * version may access only what the old one does, and what is known to exist.
 */
@NullMarked
final class Storage {
  /** Longer blocks are not copied byte by byte. */
  static final int MAX_BLOCK = 512;

  private final Run run;
  private final Symbols symbols;
  private final TermContext terms;
  private final Addresses addresses;
  private final Map<List<Object>, Term> reads = new HashMap<>();

  /** By the addresses that are known to lie in a variable. */
  private final Map<Term, Area> variables = new HashMap<>();

  Storage(Run run, Addresses addresses) {
    this.run = run;
    this.symbols = run.symbols;
    this.terms = run.terms;
    this.addresses = addresses;
  }

  Word moved(Word pointer, long bytes) {
    return pointer.with(symbols.plus(pointer.bits(), bytes));
  }

  Word load(State state, Word address, Type type) {
    if (type instanceof Type.Aggregate all) {
      return run.word(
          symbols.joined(
              IntStream.range(0, all.members().size())
                  .mapToObj(
                      i ->
                          load(
                                  state,
                                  moved(address, all.offsetsBytes().get(i)),
                                  all.members().get(i))
                              .bits())));
    }
    int bytes = Math.ceilDiv(run.width(type), 8);
    access(state, address, bytes, false);
    Word whole =
        address
            .in(Kind.CONSTANT)
            .map(it -> addresses.read(it, offset(address, it), bytes))
            .orElseGet(() -> run.word(read(state.cell(cell(address)), address.bits(), bytes)));
    return whole.with(terms.extract(whole.bits(), 0, run.width(type)));
  }

  void store(State state, Word address, Type type, Term value) {
    if (type instanceof Type.Aggregate all) {
      for (int i = 0, low = 0; i < all.members().size(); i++) {
        Type member = all.members().get(i);
        store(
            state,
            moved(address, all.offsetsBytes().get(i)),
            member,
            terms.extract(value, low, run.width(member)));
        low += run.width(member);
      }
      return;
    }
    int bytes = Math.ceilDiv(value.widthBits(), 8);
    access(state, address, bytes, true);
    state.cells.put(
        cell(address),
        written(
            state.cell(cell(address)),
            address.bits(),
            terms.convert(Operator.ZERO_EXTEND, value, 8 * bytes)));
  }

  /**
   * Sorts writes that cannot overlap, and drops overwritten ones, so that most queries need no
   * arrays.
   */
  private Term written(Term memory, Term address, Term value) {
    int bytes = value.widthBits() / 8;
    List<Term> last =
        symbols
            .applicationOf(memory)
            .filter(it -> it.function().equals("written"))
            .map(SmtText.Applied::arguments)
            .orElse(List.of());
    if (!last.isEmpty()
        && last.get(1).equals(address)
        && last.get(2).widthBits() <= value.widthBits()) {
      return written(last.getFirst(), address, value);
    }
    if (!last.isEmpty() && last.get(1).id() > address.id() && misses(last, address, bytes)) {
      return appended(written(last.getFirst(), address, value), last.get(1), last.get(2));
    }
    return appended(memory, address, value);
  }

  private Term appended(Term memory, Term address, Term value) {
    return symbols.meaning(
        symbols.apply("written", Term.ARRAY, memory, address, value),
        Level.INTEGERS,
        () -> {
          Term after = memory;
          for (int i = 0; i < value.widthBits() / 8; i++) {
            after =
                terms.make(
                    Operator.ARRAY_STORE, after, index(address, i), terms.extract(value, 8 * i, 8));
          }
          return after;
        });
  }

  /**
   * Whether a write, given by its memory, address and value, is known to leave some bytes alone.
   */
  private boolean misses(List<Term> write, Term address, int bytes) {
    Area own = variables.get(address);
    Area other = variables.get(write.get(1));
    return (own != null && other != null && !own.equals(other))
        || addresses.apart(address, bytes, write.get(1), write.get(2).widthBits() / 8).isTrue();
  }

  /** The type as which a block is loaded and stored. */
  Type block(long bytes) {
    if (bytes > MAX_BLOCK) {
      throw new Unrepresented("a structure of %d bytes as a value".formatted(bytes));
    }
    int step = symbols.data.pointerBytes();
    List<Long> offsets = LongStream.iterate(0, at -> at < bytes, at -> at + step).boxed().toList();
    return new Type.Aggregate(
        offsets.stream()
            .<Type>map(at -> new Type.Int(8 * (int) Math.min(step, bytes - at)))
            .toList(),
        offsets,
        bytes);
  }

  private static String cell(Word address) {
    return address.in(Kind.PRIVATE).map(Area::name).orElse(State.MEMORY);
  }

  private Term index(Term address, int bytes) {
    return terms.convert(Operator.ZERO_EXTEND, symbols.plus(address, bytes), Long.SIZE);
  }

  private Term offset(Word address, Area area) {
    return Terms.difference(terms, address.bits(), area.start());
  }

  private Term inside(Word address, int bytes) {
    return address
        .area()
        .filter(it -> it.bytes() >= bytes)
        .map(
            it ->
                terms.make(
                    Operator.ULE, offset(address, it), symbols.data.offset(it.bytes() - bytes)))
        .orElse(terms.bool(false));
  }

  private Term holds(String property, State state, Term address, int bytes) {
    Term world = state.cell(State.WORLD);
    return symbols.meaning(
        symbols.apply(property + bytes, 1, world, address),
        Level.INTEGERS,
        () ->
            terms.all(
                IntStream.range(0, bytes)
                    .mapToObj(i -> symbols.apply(property, 1, world, symbols.plus(address, i)))
                    .toList()));
  }

  /** That the memory at an address exists, by what its area says. */
  private Term exists(State state, Word address, int bytes) {
    return terms.and(
        inside(address, bytes),
        address
            .in(Kind.POINTEE)
            .map(it -> symbols.apply("whole" + it.bytes(), 1, state.cell(State.WORLD), it.start()))
            .orElse(terms.bool(true)));
  }

  private void access(State state, Word address, int bytes, boolean writes) {
    Term exists = exists(state, address, bytes);
    if (address.in(Kind.PRIVATE).isPresent()) {
      run.require(state, exists);
      return;
    }
    if (!inside(address, bytes).isTrue()
        || address.area().filter(run.ended::contains).isPresent()) {
      run.mayUseLocals(state);
    }
    address
        .in(Kind.SHARED)
        .filter(_ -> exists.isTrue())
        .ifPresent(it -> variables.put(address.bits(), it));
    Term valid = holds("valid", state, address.bits(), bytes);
    boolean member = address.in(Kind.POINTEE).isPresent() && inside(address, bytes).isTrue();
    run.require(state, run.old && member ? terms.and(exists, valid) : terms.or(exists, valid));
    if (writes) {
      run.require(
          state,
          terms.or(
              address.in(Kind.SHARED).isPresent() ? exists : terms.bool(false),
              holds("writable", state, address.bits(), bytes)));
    }
  }

  void checkAlignment(State state, Word address, int alignment) {
    Term place = address.area().map(it -> offset(address, it)).orElse(address.bits());
    run.prefer(
        state,
        terms.eq(
            terms.make(Operator.AND, place, symbols.data.offset(Math.max(1, alignment) - 1)),
            symbols.data.offset(0)));
  }

  /** Pointer arithmetic must stay within its object, or end just after it. */
  void checkStep(State state, Word from, Word to) {
    run.prefer(
        state,
        to.in(Kind.PRIVATE).isPresent()
            ? inside(to, 0)
            : terms.any(
                List.of(
                    exists(state, to, 0),
                    terms.eq(from.bits(), to.bits()),
                    symbols.apply("one object", 1, from.bits(), to.bits()),
                    holds("valid", state, to.bits(), 1),
                    holds("valid", state, symbols.plus(to.bits(), -1), 1))));
  }

  /** Looks through the writes whose distance is known. */
  private Term read(Term memory, Term address, int bytes) {
    List<Object> key = List.of(memory, address, bytes);
    Term value = reads.get(key);
    if (value == null) {
      value =
          symbols
              .applicationOf(memory)
              .flatMap(it -> through(it, memory, address, bytes))
              .orElseGet(
                  () ->
                      symbols.meaning(
                          symbols.apply("read", 8 * bytes, memory, address),
                          Level.INTEGERS,
                          () ->
                              symbols.joined(
                                  IntStream.range(0, bytes)
                                      .mapToObj(
                                          i ->
                                              terms.make(
                                                  Operator.ARRAY_SELECT,
                                                  memory,
                                                  index(address, i))))));
      reads.put(key, value);
    }
    return value;
  }

  private Optional<Term> through(SmtText.Applied last, Term memory, Term address, int bytes) {
    List<Term> parts = last.arguments();
    if (last.function().equals("ite")) {
      return Optional.of(
          terms.ite(
              parts.getFirst(),
              read(parts.get(1), address, bytes),
              read(parts.get(2), address, bytes)));
    }
    if (!last.function().equals("written")) {
      return Optional.empty();
    }
    if (misses(parts, address, bytes)) {
      return Optional.of(read(parts.getFirst(), address, bytes));
    }
    Term distance = Terms.difference(terms, address, parts.get(1));
    if (!distance.isConstant()) {
      return Optional.empty();
    }
    long at = Bits.signed(distance.value(), distance.widthBits());
    int size = parts.get(2).widthBits() / 8;

    return Optional.of(
        at >= 0 && at + bytes <= size
            ? terms.extract(parts.get(2), 8 * (int) at, 8 * bytes)
            : symbols.joined(
                IntStream.range(0, bytes)
                    .mapToObj(i -> read(memory, symbols.plus(address, i), 1))));
  }
}
