package org.farkas.proof.invariant;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.cfg.regions.Region;
import org.farkas.criteria.Label;
import org.farkas.criteria.Target;
import org.farkas.exec.library.ForeignCode;
import org.farkas.exec.library.LibraryCalls;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.library.OpaqueCalls;
import org.farkas.exec.semantics.BitFunction;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.MarkCall;
import org.farkas.ir.NotNull;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.model.Decision;
import org.farkas.proof.labels.LabelConditions;
import org.farkas.proof.query.Unit;
import org.farkas.proof.value.Data;
import org.farkas.proof.value.PathState;
import org.farkas.proof.value.Unrepresented;

/** What instructions do to registers, marks and flat memory in a stretch of code without loops. */
final class FlatState {
  private static final int MOST_COPIED_BYTES = 256;

  final FlatRegisters registers;
  final FlatMemory memory;

  /** When control comes to the instruction at hand, with nothing undefined before. */
  Term guard;

  private final Data data;
  private final TermContext terms;
  private final Unit unit;
  private final MemoryRegions regions;
  private final ForeignCode foreign;

  /** By the variables for what they were at first. */
  private final Map<Term, Term> marks = new HashMap<>();

  FlatState(Data data, Unit unit, MemoryRegions regions, ForeignCode foreign) {
    this.foreign = foreign;
    this.data = data;
    this.terms = data.terms();
    this.unit = unit;
    this.regions = regions;
    this.registers = new FlatRegisters(data, unit.module(), regions);
    this.memory = new FlatMemory(data, regions);
    this.guard = terms.bool(true);
  }

  private void require(Term condition) {
    guard = terms.and(guard, condition);
  }

  /** Executes what is no call. */
  void execute(Activation at, Instruction instruction) {
    if (instruction instanceof Instruction.Binary division
        && !regions.subtracted(at.function(), division).isEmpty()) {
      List<Value> both = regions.subtracted(at.function(), division);
      requireOneObject(registers.value(at, both.getLast()), registers.value(at, both.getFirst()));
    }
    switch (instruction) {
      case Instruction.Unsupported i -> throw new Unrepresented(i.reason());
      case Instruction.PointerAdd i when FlatRegisters.computes(i) && i.inBounds() ->
          requireOneObject(registers.value(at, i.base()), registers.value(at, i.result()));
      case Instruction i when FlatRegisters.computes(i) ->
          registers.meaning(at, i).requirements().forEach(each -> require(each.holds()));
      case Instruction.Load i
          when !foreign.isUnstable(at.function(), i) && Type.isScalar(i.result().type()) -> {
        int width = data.bits(i.result().type());
        give(at, i, terms.extract(read(accessed(at, i.address(), width)), 0, width));
      }
      case Instruction.Store i when Type.isScalar(i.value().type()) -> {
        Term value = registers.value(at, i.value());
        FlatMemory.Span span = accessed(at, i.address(), value.widthBits());
        memory.write(
            guard,
            span,
            Optional.of(terms.convert(Operator.ZERO_EXTEND, value, 8 * (int) span.bytes())));
      }
      case Instruction.Store i -> memory.forget(guard, regions.of(at, i.address()));
      case Instruction.Allocate i when regions.isLocal(at, i.result().index()) ->
          memory.write(
              guard,
              span(at, i.result(), 0, ((Value.IntConstant) i.count()).bits() * i.elementBytes()),
              Optional.empty());
      case Instruction.Allocate i -> {
        memory.forget(guard, Region.ANYWHERE);
        giveAnything(at, i);
      }
      case Instruction.Freeze i when Type.isScalar(i.result().type()) ->
          give(at, i, registers.value(at, i.operand()));
      default -> giveAnything(at, instruction);
    }
    interrupt(at, instruction);
  }

  /** Lets foreign code run, if it may at a volatile access or a barrier. */
  private void interrupt(Activation at, Instruction instruction) {
    if (foreign.runsAt(at.function(), instruction)) {
      memory.forget(guard, Region.ANYWHERE);
    }
  }

  /** No object goes round the end of memory, or takes half of it (C17 6.5.6p8, p9). */
  private void requireOneObject(Term from, Term to) {
    Term back = terms.make(Operator.SLT, Terms.difference(terms, to, from), data.offset(0));
    require(terms.eq(back, terms.make(Operator.ULT, to, from)));
  }

  /** Gives an instruction's register a value; anything if that has another width. */
  void give(Activation at, Instruction instruction, Term value) {
    instruction
        .defines()
        .filter(result -> Type.isScalar(result.type()))
        .ifPresent(
            result -> {
              int width = data.bits(result.type());
              registers.assign(
                  at,
                  result,
                  guard,
                  width == value.widthBits() ? value : data.anything("result", width));
            });
  }

  void giveAnything(Activation at, Instruction instruction) {
    give(at, instruction, data.anything("result", 1));
  }

  private FlatMemory.Span accessed(Activation at, Value pointer, int widthBits) {
    requireNotNull(at, regions.dereferenced(at, pointer));
    for (Value index : regions.wideIndexes(at.function(), pointer)) {
      require(
          terms.make(
              Operator.SLT,
              registers.value(at, index),
              terms.constant(Long.SIZE, MemoryRegions.INDEX_LIMIT)));
    }
    int bytes = (widthBits + 7) / 8;
    return new FlatMemory.Span(regions.of(at, pointer, bytes), registers.value(at, pointer), bytes);
  }

  private void requireNotNull(Activation at, Value pointer) {
    require(terms.not(terms.eq(registers.value(at, pointer), data.offset(0))));
  }

  private FlatMemory.Span span(Activation at, Value pointer, long offset, long bytes) {
    return new FlatMemory.Span(
        regions.of(at, pointer),
        terms.make(Operator.ADD, registers.value(at, pointer), data.offset(offset)),
        bytes);
  }

  private Term read(FlatMemory.Span span) {
    Optional<Global> table =
        regions
            .constant(span.region())
            .filter(each -> each.initialiser().isPresent() && each.sizeBytes() >= span.bytes());
    if (table.isEmpty()) {
      return memory.read(span);
    }
    Term offset = Terms.difference(terms, span.address(), registers.symbol(table.get().name()));
    require(terms.make(Operator.ULE, offset, data.offset(table.get().sizeBytes() - span.bytes())));
    return memory.read(span, table.get(), offset);
  }

  /** Copies so many bytes, all of which are read before any is written. */
  void copy(Activation taker, Value to, Activation giver, Value from, long bytes) {
    if (bytes > MOST_COPIED_BYTES) {
      memory.write(guard, span(taker, to, 0, bytes), Optional.empty());
      return;
    }
    Map<FlatMemory.Span, Term> pieces = new LinkedHashMap<>();
    for (long done = 0; done < bytes; done += data.pointerBytes()) {
      long piece = Math.min(data.pointerBytes(), bytes - done);
      pieces.put(span(taker, to, done, piece), read(span(giver, from, done, piece)));
    }
    pieces.forEach((span, value) -> memory.write(guard, span, Optional.of(value)));
  }

  /** A call of a function without a body that is no mark. */
  void external(Activation at, String name, Instruction.Call call) {
    List<Value> arguments = call.arguments();
    String intrinsic = name.startsWith("llvm.") ? name.split("\\.")[1] : "";
    Optional<BitFunction> bits = BitFunction.named(intrinsic);
    if (!LibraryCalls.fits(
        name, arguments.stream().map(Value::type).toList(), data.pointerBits())) {
      throw new Unrepresented("a call of " + LibraryNames.spelled(name) + " with other types");
    } else if (OpaqueCalls.endsRun(name)) {
      guard = terms.bool(false);
    } else if (name.equals(NotNull.REQUIRED) || name.equals(NotNull.PROMISED)) {
      requireNotNull(at, arguments.getFirst());
      giveAnything(at, call);
    } else if (name.startsWith("__farkas_")) {
      throw new Unrepresented("an assumption of a library model");
    } else if (foreign.isUnstable(at.function(), call)) {
      arguments.stream().limit(1).forEach(target -> memory.forget(guard, regions.of(at, target)));
      interrupt(at, call);
    } else if (bits.isPresent()) {
      give(
          at,
          call,
          bits.get()
              .apply(
                  terms,
                  arguments.stream()
                      .limit(bits.get().arity())
                      .map(each -> registers.value(at, each))
                      .toList()));
    } else {
      switch (intrinsic) {
        case "dbg", "lifetime", "sideeffect" -> {}
        case "expect" -> give(at, call, registers.value(at, arguments.getFirst()));
        case "memcpy", "memmove", "memset" -> block(at, arguments, intrinsic.equals("memset"));
        default -> opaque(at, call);
      }
    }
  }

  private void block(Activation at, List<Value> arguments, boolean fills) {
    Term size = registers.value(at, arguments.get(2));
    if (!size.isConstant() || size.value() <= 0 || size.value() > Integer.MAX_VALUE) {
      memory.forget(guard, regions.of(at, arguments.getFirst()));
    } else if (fills) {
      memory.write(
          guard,
          span(at, arguments.getFirst(), 0, size.value()),
          Optional.of(terms.extract(registers.value(at, arguments.get(1)), 0, 8)));
    } else {
      copy(at, arguments.getFirst(), at, arguments.get(1), size.value());
    }
  }

  /** A call that is not followed. */
  void opaque(Activation at, Instruction.Call call) {
    if (!foreign.runsAt(call.calleeName())
        && call.arguments().stream().anyMatch(Value.FunctionAddress.class::isInstance)) {
      throw new Unrepresented("a function that may call its function pointer arguments");
    }
    OpaqueCalls.changed(unit.module(), unit.source(), foreign, regions, at, call)
        .forEach(region -> memory.forget(guard, region));
    giveAnything(at, call);
  }

  /** What a condition gave in the evaluation under way: 0 nothing yet, 2 false, 3 true. */
  Term mark(Activation at, int condition) {
    return marks.getOrDefault(markAtFirst(at, condition), markAtFirst(at, condition));
  }

  private Term markAtFirst(Activation at, int condition) {
    return terms.variable("mark" + at.number() + "." + condition, 2, Term.VariableKind.INPUT);
  }

  /** Passes a mark; gives the labels that may be satisfied there, each with when. */
  Map<Target, Term> pass(
      Activation at, MarkCall mark, Instruction.Call call, LabelConditions labels) {
    List<Decision> decisions = unit.source().decisions();
    int number = mark.number();
    give(at, call, terms.constant(32, mark.value().orElse(false) ? 1 : 0));
    return switch (mark.kind()) {
      case SWITCH -> labels.switched(number, registers.value(at, call.arguments().get(1)));
      case END -> {
        // The mark knows the outcome, also where a loop has hidden what the first conditions gave.
        Map<Target, Term> when = new LinkedHashMap<>(ended(at, decisions.get(number >> 1), labels));
        when.keySet()
            .removeIf(
                target ->
                    target.label() instanceof Label.DecisionOutcome label
                        && label.outcome() != mark.value().orElseThrow());
        yield when;
      }
      case BEGIN -> {
        decisions.get(number).conditions().forEach(condition -> note(at, condition, 0));
        yield Map.of();
      }
      case CONDITION -> {
        note(at, number >> 1, 2 + (number & 1));
        Decision decision = decisions.get(unit.source().conditions().get(number >> 1).decision());
        yield decision.conditions().size() > 1 ? Map.of() : ended(at, decision, labels);
      }
    };
  }

  private void note(Activation at, int condition, int value) {
    marks.put(
        markAtFirst(at, condition),
        terms.ite(guard, terms.constant(2, value), mark(at, condition)));
  }

  private Map<Target, Term> ended(Activation at, Decision decision, LabelConditions labels) {
    Map<Integer, PathState.Evaluated> conditions = new HashMap<>();
    for (int id : decision.conditions()) {
      conditions.put(
          id,
          new PathState.Evaluated(
              terms.not(terms.eq(mark(at, id), terms.constant(2, 0))),
              terms.eq(mark(at, id), terms.constant(2, 3))));
    }
    return labels.ended(decision, conditions);
  }
}
