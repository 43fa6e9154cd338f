package org.farkas.proof.invariant;

import static org.farkas.exec.semantics.Meaning.total;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.exec.semantics.ConversionSemantics;
import org.farkas.exec.semantics.FloatSemantics;
import org.farkas.exec.semantics.IntegerSemantics;
import org.farkas.exec.semantics.Meaning;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.proof.value.Data;

/**
 * The scalar registers of all activations in a stretch of code without loops; of aggregates nothing
 * is known. In SSA form such a stretch gives a register at most one value, and uses none before
 * that. What is computed from other registers alone is not kept but worked out where it is needed,
 * so that it is known across loops, too.
 */
public final class FlatRegisters {

  private final Data data;
  private final TermContext terms;
  private final Module module;
  private final MemoryRegions regions;
  private final Map<Key, Term> assigned = new HashMap<>();
  private final Map<Key, Term> computed = new HashMap<>();

  private record Key(Activation activation, int index) {}

  FlatRegisters(Data data, Module module, MemoryRegions regions) {
    this.data = data;
    this.terms = data.terms();
    this.module = module;
    this.regions = regions;
  }

  /** The same values, with nothing worked out yet: for whoever may ask about any register. */
  FlatRegisters copy() {
    FlatRegisters result = new FlatRegisters(data, module, regions);
    result.assigned.putAll(assigned);
    return result;
  }

  /** Gives a register its value on some ways; other ways may give it others. */
  void assign(Activation activation, Value.Register register, Term guard, Term value) {
    assigned.merge(
        new Key(activation, register.index()),
        value,
        (others, own) -> terms.ite(guard, own, others));
  }

  Term value(Activation activation, Value value) {
    int width = data.bits(value.type());
    return switch (value) {
      case Value.Register register -> register(activation, register.index(), width);
      case Value.IntConstant c -> terms.constant(width, c.value());
      case Value.FloatConstant c -> terms.constant(width, c.bits());
      case Value.Null _ -> data.offset(0);
      case Value.GlobalAddress g ->
          terms.make(Operator.ADD, symbol(g.name()), data.offset(g.offsetBytes()));
      case Value.FunctionAddress f -> symbol(f.name());
      case Value.Undefined _, Value.AggregateConstant _ -> data.anything("undefined", width);
    };
  }

  /** The address of a function or a variable; one that is not defined here may be weak. */
  Term symbol(String name) {
    Term any = variable("&" + URLEncoder.encode(name, StandardCharsets.UTF_8), data.pointerBits());
    return module.defines(name) ? address(any) : any;
  }

  private Term address(Term any) {
    Term lowest = data.offset(MemoryRegions.NULL_PAGE_BYTES);
    return terms.ite(
        terms.and(
            terms.make(Operator.ULE, lowest, any),
            terms.make(Operator.ULE, any, terms.not(lowest))),
        any,
        lowest);
  }

  private Term variable(String name, int width) {
    return terms.variable(name, width, Term.VariableKind.INPUT);
  }

  private Term register(Activation activation, int index, int width) {
    Key key = new Key(activation, index);
    Term result = assigned.getOrDefault(key, computed.get(key));
    if (result != null) {
      return result;
    }
    Optional<Instruction> definition =
        regions.definition(activation.function(), index).filter(FlatRegisters::computes);
    if (definition.isPresent()) {
      result = meaning(activation, definition.get()).result();
    } else if (activation.argument(index).isPresent()) {
      result = value(activation.caller().orElseThrow(), activation.argument(index).get());
    } else {
      // A precondition gets the unit's parameters.
      boolean input =
          activation.caller().isEmpty() && index < activation.function().parameters().size();
      result = variable("%" + (input ? 0 : activation.number()) + "." + index, width);
      result = regions.isLocal(activation, index) ? address(result) : result;
    }
    computed.put(key, result);
    return result;
  }

  /** Whether an instruction's result is a known function of its operands. */
  public static boolean computes(Instruction instruction) {
    return instruction.pure()
        && Stream.concat(Operands.of(instruction).stream(), instruction.defines().stream())
            .allMatch(
                each ->
                    Type.isScalar(each.type())
                        && !(each instanceof Value.Undefined)
                        && !(each.type() instanceof Type.Float(Type.Format format)
                            && format != Type.Format.SINGLE
                            && format != Type.Format.DOUBLE));
  }

  /** The result of such an instruction, and when it is defined. */
  Meaning meaning(Activation activation, Instruction instruction) {
    return meaning(
        data,
        instruction,
        Operands.of(instruction).stream().map(each -> value(activation, each)).toList());
  }

  /** The same for given operands, where addresses are numbers. */
  public static Meaning meaning(Data data, Instruction instruction, List<Term> operands) {
    TermContext terms = data.terms();
    Term first = operands.getFirst();
    Term last = operands.getLast();
    return switch (instruction) {
      case Instruction.Binary i ->
          IntegerSemantics.binary(
              terms, i.operator(), first, last, i.noSignedWrap(), i.noUnsignedWrap(), i.exact());
      case Instruction.Compare i ->
          total(IntegerSemantics.compare(terms, i.predicate(), first, last));
      case Instruction.FloatBinary i ->
          total(FloatSemantics.binary(terms, i.operator(), first, last));
      case Instruction.FloatCompare i ->
          total(FloatSemantics.compare(terms, i.predicate(), first, last));
      case Instruction.FloatNegate _ -> total(FloatSemantics.negate(terms, first));
      case Instruction.Select _ -> total(terms.ite(first, operands.get(1), last));
      case Instruction.Convert i
          when i.operand().type() instanceof Type.Pointer
              || i.result().type() instanceof Type.Pointer ->
          total(data.resized(Operator.ZERO_EXTEND, first, data.bits(i.result().type())));
      case Instruction.Convert i ->
          ConversionSemantics.convert(terms, i.conversion(), first, data.bits(i.result().type()));
      case Instruction.PointerAdd i -> total(moved(data, i, operands));
      default -> throw new IllegalArgumentException("computes nothing: " + instruction);
    };
  }

  private static Term moved(Data data, Instruction.PointerAdd add, List<Term> operands) {
    TermContext terms = data.terms();
    Term result = terms.make(Operator.ADD, operands.getFirst(), data.offset(add.constantBytes()));
    for (int i = 0; i < add.indices().size(); i++) {
      Term index = data.resized(Operator.SIGN_EXTEND, operands.get(i + 1), data.pointerBits());
      result =
          terms.make(
              Operator.ADD,
              result,
              terms.make(Operator.MUL, index, data.offset(add.indices().get(i).scaleBytes())));
    }
    return result;
  }
}
