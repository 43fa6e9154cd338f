package org.farkas.proof.same;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.exec.library.ForeignCode;
import org.farkas.exec.semantics.ConcreteFloats;
import org.farkas.exec.semantics.Meaning;
import org.farkas.exec.semantics.Requirement;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.ir.Instruction;
import org.farkas.ir.Instruction.BinaryOperator;
import org.farkas.ir.Instruction.FloatOperator;
import org.farkas.ir.Operands;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.proof.invariant.FlatRegisters;
import org.farkas.proof.query.SmtText;
import org.farkas.proof.value.Unrepresented;
import org.jspecify.annotations.NullMarked;

/** Executes the instructions that are no calls. */
@NullMarked
record Steps(Run run, Addresses addresses, Storage storage) {
  /** The undefined arithmetic that does not crash, so that programs may rely on its results. */
  private static final Set<UndefinedKind> SURVIVED =
      Set.of(
          UndefinedKind.SIGNED_OVERFLOW,
          UndefinedKind.SHIFT_AMOUNT,
          UndefinedKind.FLOAT_TO_INTEGER);

  private static final Set<BinaryOperator> SHIFTS =
      Set.of(BinaryOperator.SHL, BinaryOperator.LSHR, BinaryOperator.ASHR);

  Word value(State state, Value value) {
    return value instanceof Value.Register it
        ? state.register(it.index())
        : addresses.constant(value);
  }

  /** An operand that must have a value (C11 6.3.2.1p2). */
  Word used(State state, Value value) {
    Word word = value(state, value);
    run.prefer(state, run.terms.not(word.unset()));
    return new Word(word.bits(), run.terms.bool(false), word.area());
  }

  Term number(State state, Value value) {
    return run.released(used(state, value));
  }

  /**
   * Something that other code sees. It depends on all earlier ones and on memory, may change any
   * memory, and may not return.
   */
  Term event(State state, String name, List<Term> arguments, int width) {
    run.mayUseLocals(state);
    Term world = run.symbols.apply(name, Long.SIZE, withSurroundings(state, arguments));
    run.stop(state, run.symbols.apply("stops", 1, world), world);
    state.cells.put(State.WORLD, world);
    state.cells.put(State.MEMORY, run.symbols.apply("memory after", Term.ARRAY, world));
    return run.symbols.apply("result", width, world);
  }

  static List<Term> withSurroundings(State state, List<Term> arguments) {
    return Stream.concat(
            Stream.of(state.cell(State.WORLD), state.cell(State.MEMORY)), arguments.stream())
        .toList();
  }

  /** Returns the result; any value if there is none. */
  Word execute(State state, Instruction instruction) {
    if (instruction instanceof Instruction.Unsupported it) {
      throw new Unrepresented(it.reason());
    }
    int width = instruction.defines().map(it -> run.width(it.type())).orElse(1);
    return switch (instruction) {
      case Instruction it when ForeignCode.isVolatile(it) ->
          run.word(
              event(
                  state,
                  "volatile " + width,
                  Operands.of(it).stream().map(each -> number(state, each)).toList(),
                  width));
      case Instruction.Load it ->
          storage.load(state, aligned(state, it.address(), it.alignBytes()), it.result().type());
      case Instruction.Store it -> {
        Word address = aligned(state, it.address(), it.alignBytes());
        storage.store(state, address, it.value().type(), number(state, it.value()));
        yield address;
      }
      case Instruction.Uninitialised _ ->
          new Word(run.symbols.named("unset", width), run.terms.bool(true), Optional.empty());
      case Instruction.Freeze it -> value(state, it.operand());
      case Instruction.Select it ->
          run.choose(
              number(state, it.condition()),
              value(state, it.whenTrue()),
              value(state, it.whenFalse()));
      case Instruction.ExtractMember it ->
          run.word(
              run.terms.extract(
                  number(state, it.aggregate()),
                  position(it.aggregate().type(), it.path()),
                  width));
      case Instruction it when FlatRegisters.computes(it) -> computed(state, it, width);
      default -> throw new Unrepresented("arithmetic on vectors, complex numbers or long double");
    };
  }

  private Word aligned(State state, Value pointer, int alignment) {
    Word address = used(state, pointer);
    storage.checkAlignment(state, address, alignment);
    return address;
  }

  private int position(Type type, List<Integer> path) {
    if (path.isEmpty()) {
      return 0;
    }
    List<Type> members = ((Type.Aggregate) type).members();
    return members.stream().limit(path.getFirst()).mapToInt(run::width).sum()
        + position(members.get(path.getFirst()), path.subList(1, path.size()));
  }

  private Word computed(State state, Instruction instruction, int width) {
    List<Word> operands = Operands.of(instruction).stream().map(it -> used(state, it)).toList();
    Word first = operands.getFirst();
    boolean keepsArea =
        instruction instanceof Instruction.PointerAdd
            || (instruction instanceof Instruction.Compare it
                && (first.area().equals(operands.getLast().area())
                    || it.right() instanceof Value.Null));
    List<Term> bits =
        operands.stream().map(it -> keepsArea ? it.bits() : run.released(it)).toList();
    Meaning meaning = FlatRegisters.meaning(run.symbols.data, instruction, bits);
    for (Requirement each : meaning.requirements()) {
      if (SURVIVED.contains(each.kind())) {
        run.prefer(state, each, instruction.where());
      } else {
        run.require(state, each.holds());
      }
    }
    run.uncertainFloat = run.uncertainFloat.or(() -> run.version.floats().reason(instruction));
    return switch (instruction) {
      case Instruction.PointerAdd it -> {
        if (it.inBounds()) {
          storage.checkStep(state, first, first.with(meaning.result()));
        }
        yield first.with(meaning.result());
      }
      case Instruction.Binary it when SHIFTS.contains(it.operator()) ->
          run.word(
              FlatRegisters.meaning(
                      run.symbols.data, it, List.of(bits.getFirst(), masked(bits.getLast())))
                  .result());
      case Instruction.FloatBinary it -> arithmetic(it.operator(), bits, meaning.result());
      case Instruction.Convert it when it.conversion().name().contains("FLOAT") ->
          floating(
              new SmtText.Applied(it.conversion().name(), bits, false),
              width,
              converted(it, bits, meaning));
      default -> run.word(meaning.result());
    };
  }

  /** The amount by which the processor shifts; it differs only if the shift is undefined. */
  private Term masked(Term amount) {
    int width = amount.widthBits();
    return Integer.bitCount(width) == 1
        ? run.terms.make(Operator.AND, amount, run.terms.constant(width, width - 1))
        : amount;
  }

  /** A number that does not fit gives an unknown result, which only equal conversions share. */
  private Term converted(Instruction.Convert conversion, List<Term> operands, Meaning meaning) {
    Term fits = run.terms.all(meaning.requirements().stream().map(Requirement::holds).toList());
    return fits.isTrue()
        ? meaning.result()
        : run.terms.ite(
            fits,
            meaning.result(),
            run.symbols.apply(
                "unfit " + conversion.conversion(), meaning.result().widthBits(), operands));
  }

  /** Gives the usual spellings of one exact operation the same term. */
  private Word arithmetic(FloatOperator operator, List<Term> operands, Term exact) {
    int width = exact.widthBits();
    boolean commutes = operator == FloatOperator.ADD || operator == FloatOperator.MUL;
    List<Term> ordered =
        commutes
            ? operands.stream()
                .sorted(Comparator.comparing(Term::isConstant).thenComparingInt(Term::id))
                .toList()
            : operands;
    double constant =
        ordered.getLast().isConstant()
            ? ConcreteFloats.value(width, ordered.getLast().value())
            : Double.NaN;
    if (constant == 1 && (operator == FloatOperator.MUL || operator == FloatOperator.DIV)) {
      return run.word(ordered.getFirst());
    }
    return constant == 2 && operator == FloatOperator.MUL
        ? arithmetic(FloatOperator.ADD, List.of(ordered.getFirst(), ordered.getFirst()), exact)
        : floating(new SmtText.Applied("float" + operator, ordered, commutes), width, exact);
  }

  Word floating(SmtText.Applied operation, int width, Term exact) {
    return run.word(
        exact.isConstant()
            ? exact
            : run.symbols.meaning(
                run.symbols.of(operation, width), Symbols.Level.FLOATS, () -> exact));
  }
}
