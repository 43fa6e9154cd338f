package org.farkas.proof.same;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.ir.Definition;
import org.farkas.ir.Global;
import org.farkas.ir.Value;
import org.farkas.proof.same.Word.Area;
import org.farkas.proof.same.Word.Kind;
import org.farkas.proof.value.Unrepresented;
import org.jspecify.annotations.NullMarked;

/** The constants of one version, and the addresses of its functions and variables. */
@NullMarked
final class Addresses {
  private static final int MAX_TABLE = 1_024;
  private static final int MAX_APART = 16;
  private static final long PRIVATE_START = 1 << 24;

  private final Run run;
  private final Symbols symbols;
  private final TermContext terms;
  private final Set<Area> shared = new LinkedHashSet<>();
  private final Map<Term, String> functions = new HashMap<>();
  private final Map<String, Integer> locals = new HashMap<>();
  private final Map<String, Word> variables = new HashMap<>();

  Addresses(Run run) {
    this.run = run;
    this.symbols = run.symbols;
    this.terms = run.terms;
  }

  Word constant(Value value) {
    int width = run.width(value.type());
    return switch (value) {
      case Value.IntConstant it -> run.word(terms.constant(width, it.value()));
      case Value.FloatConstant it -> run.word(terms.constant(width, it.bits()));
      case Value.Null _ -> run.word(symbols.data.offset(0));
      case Value.GlobalAddress it -> {
        Word start = variables.computeIfAbsent(it.name(), this::variable);
        yield start.with(symbols.plus(start.bits(), it.offsetBytes()));
      }
      case Value.FunctionAddress it -> {
        Term address = symbols.named("&" + identity(it.name()), width);
        functions.put(address, it.name());
        yield run.word(address);
      }
      case Value.AggregateConstant it ->
          run.word(symbols.joined(it.members().stream().map(each -> constant(each).bits())));
      case Value.Undefined _ -> run.word(symbols.fresh(width));
      case Value.Register _ -> throw new IllegalArgumentException("no constant: " + value);
    };
  }

  Optional<String> functionAt(Word address) {
    return Optional.ofNullable(functions.get(address.bits()));
  }

  /** Equal in both versions only if the symbol means the same. */
  private String identity(String name) {
    Definition definition = run.version.definitions().get(name);
    boolean unnamed = definition != null && definition.is(Definition.Trait.UNNAMED);
    List<String> parts = definition != null && unnamed ? definition.uses() : List.of(name);
    boolean changed =
        parts.stream().anyMatch(run.task.affected()::contains)
            || (definition == null && run.version.module().defines(name));
    return (definition != null && unnamed ? definition.hash() : run.task.sharedName(name))
        + (changed && run.old ? " before" : "");
  }

  private Global global(String name) {
    Global global = run.version.module().globals().get(name);
    if (global == null) {
      throw new Unrepresented("the symbol " + name);
    }
    return global;
  }

  private Word variable(String name) {
    Global global = global(name);
    boolean constant =
        (global.constant() || run.task.variables().isOnlyRead(run.version, name))
            && global.initialiser().isPresent()
            && !run.version.is(name, Definition.Trait.REPLACEABLE);
    Optional<String> renamed = run.task.variables().sharedName(name).filter(_ -> !constant);
    if (!constant && renamed.isEmpty() && run.task.affected().contains(name)) {
      throw new Unrepresented("the changed variable " + name.substring(name.lastIndexOf(':') + 1));
    }
    Term start =
        symbols.named("&" + renamed.orElseGet(() -> identity(name)), symbols.data.pointerBits());
    return pointer(
        new Area(constant ? Kind.CONSTANT : Kind.SHARED, name, start, global.sizeBytes()));
  }

  /** A new local variable. Those that escape are paired by their sizes, and in their order. */
  Word local(State state, String place, long bytes, boolean outermost) {
    if (!run.learned.contains(place)) {
      state.cells.put(place, symbols.named("unset " + bytes, Term.ARRAY));
      return pointer(new Area(Kind.PRIVATE, place, symbols.data.offset(PRIVATE_START), bytes));
    }
    String kind = (outermost ? "local " : "inner local ") + bytes;
    Term start =
        symbols.named(kind + " " + locals.merge(kind, 1, Integer::sum), symbols.data.pointerBits());
    if (!outermost) {
      run.hasInnerLocals = true;
      state.cells.put(
          State.MEMORY, symbols.apply("allocated", Term.ARRAY, state.cell(State.MEMORY), start));
    }
    return pointer(new Area(Kind.SHARED, place, start, bytes));
  }

  Word pointer(Area area) {
    if (area.kind() == Kind.SHARED && area.bytes() > 0 && shared.size() < MAX_APART) {
      shared.forEach(
          it -> symbols.axioms.add(apart(it.start(), it.bytes(), area.start(), area.bytes())));
      shared.add(area);
    }
    return new Word(area.start(), terms.bool(false), Optional.of(area));
  }

  Term apart(Term one, long bytes, Term other, long otherBytes) {
    return terms.and(
        terms.make(Operator.ULE, symbols.data.offset(bytes), Terms.difference(terms, other, one)),
        terms.make(
            Operator.ULE, symbols.data.offset(otherBytes), Terms.difference(terms, one, other)));
  }

  /** What a constant holds at an offset. */
  Word read(Area area, Term offset, int bytes) {
    Global.Initialiser contents = global(area.name()).initialiser().orElseThrow();
    for (Global.Relocation each : contents.relocations()) {
      if (offset.equals(symbols.data.offset(each.offsetBytes()))
          && bytes == symbols.data.pointerBytes()) {
        return constant(each.target());
      }
    }
    Supplier<Term> exact =
        () -> {
          Term value = symbols.apply("part of " + identity(area.name()), 8 * bytes, offset);
          long entries = offset.isConstant() ? 1 : Math.min(MAX_TABLE, area.bytes() / bytes);
          for (int i = 0; i < entries; i++) {
            int at = offset.isConstant() ? (int) offset.value() : i * bytes;
            Optional<BigInteger> number = contents.number(at, bytes);
            if (number.isPresent()) {
              value =
                  terms.ite(
                      terms.eq(offset, symbols.data.offset(at)),
                      terms.constant(8 * bytes, number.get()),
                      value);
            }
          }
          return value;
        };
    return run.word(
        offset.isConstant()
            ? exact.get()
            : symbols.meaning(
                symbols.apply("in " + identity(area.name()), 8 * bytes, offset),
                Symbols.Level.INTEGERS,
                exact));
  }
}
