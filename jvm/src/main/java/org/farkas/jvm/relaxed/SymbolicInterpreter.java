package org.farkas.jvm.relaxed;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.jvm.classes.MethodCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.Interpreter;

/**
 * Computes the terms of integer instructions. Any other integer, such as a field, an array element
 * or the result of a call, is a fresh variable of its type. Values of other types have no term.
 */
@NullMarked
final class SymbolicInterpreter extends Interpreter<Symbol> {
  private static final Map<Integer, Integer> WIDTH_BITS =
      Map.of(
          Type.BOOLEAN,
          1,
          Type.BYTE,
          8,
          Type.CHAR,
          16,
          Type.SHORT,
          16,
          Type.INT,
          32,
          Type.LONG,
          64);

  private final BasicInterpreter types = new BasicInterpreter();
  private final TermContext terms;
  private int freshVariables;

  SymbolicInterpreter(TermContext terms) {
    super(Opcodes.ASM9);
    this.terms = terms;
  }

  private static boolean isModelled(Type type) {
    return WIDTH_BITS.containsKey(type.getSort());
  }

  private static int widthBits(Type modelled) {
    return Objects.requireNonNull(WIDTH_BITS.get(modelled.getSort()));
  }

  /** The local variable that an instruction writes, or -1. */
  static int writtenSlot(AbstractInsnNode instruction) {
    return switch (instruction) {
      case IincInsnNode increment -> increment.var;
      case VarInsnNode store when store.getOpcode() >= Opcodes.ISTORE -> store.var;
      default -> -1;
    };
  }

  /** The frame at the start of a method. Adds the parameters that have terms to the list. */
  Frame<Symbol> entryFrame(MethodNode method, List<Parameter> parameters) {
    Frame<Symbol> frame = new Frame<>(method.maxLocals, method.maxStack);
    for (int i = 0; i < frame.getLocals(); i++) {
      frame.setLocal(i, Symbol.UNUSED);
    }
    int slot = 0;
    if ((method.access & Opcodes.ACC_STATIC) == 0) {
      frame.setLocal(slot++, unknown(Type.getType(Object.class)));
    }
    Type[] types = Type.getArgumentTypes(method.desc);
    for (int i = 0; i < types.length; slot += types[i].getSize(), i++) {
      if (isModelled(types[i])) {
        int widthBits = widthBits(types[i]);
        Term variable = terms.variable("parameter" + i, widthBits, Term.VariableKind.INPUT);
        parameters.add(new Parameter(i, variable));
        frame.setLocal(slot, widened(variable, types[i]));
      } else {
        frame.setLocal(slot, unknown(types[i]));
      }
    }
    return frame;
  }

  /** A value of a modelled type as the JVM holds it: at least an {@code int}. */
  Symbol widened(Term value, Type type) {
    boolean unsigned = type.getSort() == Type.BOOLEAN || type.getSort() == Type.CHAR;
    return Symbol.of(
        terms.convert(
            unsigned ? Operator.ZERO_EXTEND : Operator.SIGN_EXTEND,
            value,
            Math.max(Integer.SIZE, value.widthBits())));
  }

  Term fresh(int widthBits) {
    return terms.variable("fresh" + freshVariables++, widthBits, Term.VariableKind.APPROXIMATE);
  }

  /** An unknown value of a type other than {@code void}. */
  Symbol unknown(Type type) {
    return isModelled(type)
        ? widened(fresh(widthBits(type)), type)
        : Symbol.dropped(types.newValue(type));
  }

  /** The unknown result of an instruction; null if it has none. */
  private @Nullable Symbol relaxed(AbstractInsnNode instruction, @Nullable BasicValue result) {
    if (result == null || result.getType() == null) {
      return null;
    }
    return unknown(
        switch (instruction) {
          case FieldInsnNode field -> Type.getType(field.desc);
          case MethodInsnNode call -> Type.getReturnType(call.desc);
          default ->
              switch (instruction.getOpcode()) {
                case Opcodes.INSTANCEOF -> Type.BOOLEAN_TYPE;
                case Opcodes.BALOAD -> Type.BYTE_TYPE;
                case Opcodes.CALOAD -> Type.CHAR_TYPE;
                case Opcodes.SALOAD -> Type.SHORT_TYPE;
                default -> result.getType();
              };
        });
  }

  @Override
  public Symbol newValue(@Nullable Type type) {
    return type == null || type.getSort() == Type.VOID ? Symbol.UNUSED : unknown(type);
  }

  @Override
  public @Nullable Symbol newOperation(AbstractInsnNode instruction) throws AnalyzerException {
    return switch (MethodCode.constant(instruction).orElse(instruction)) {
      case Integer number -> Symbol.of(terms.constant(Integer.SIZE, number));
      case Long number -> Symbol.of(terms.constant(Long.SIZE, number));
      default -> relaxed(instruction, types.newOperation(instruction));
    };
  }

  @Override
  public Symbol copyOperation(AbstractInsnNode instruction, Symbol value) {
    return value;
  }

  @Override
  public @Nullable Symbol unaryOperation(AbstractInsnNode instruction, Symbol value)
      throws AnalyzerException {
    Term operand = value.term();
    if (operand == null) {
      return relaxed(instruction, types.unaryOperation(instruction, value.type()));
    }
    return switch (instruction.getOpcode()) {
      case Opcodes.INEG, Opcodes.LNEG ->
          apply(Operator.SUB, terms.constant(operand.widthBits(), 0), operand);
      case Opcodes.IINC ->
          apply(
              Operator.ADD,
              operand,
              terms.constant(operand.widthBits(), ((IincInsnNode) instruction).incr));
      case Opcodes.I2L -> Symbol.of(terms.convert(Operator.SIGN_EXTEND, operand, Long.SIZE));
      case Opcodes.L2I -> narrowed(operand, Type.INT_TYPE);
      case Opcodes.I2B -> narrowed(operand, Type.BYTE_TYPE);
      case Opcodes.I2C -> narrowed(operand, Type.CHAR_TYPE);
      case Opcodes.I2S -> narrowed(operand, Type.SHORT_TYPE);
      default -> relaxed(instruction, types.unaryOperation(instruction, value.type()));
    };
  }

  private Symbol narrowed(Term value, Type type) {
    return widened(terms.extract(value, 0, widthBits(type)), type);
  }

  @Override
  public @Nullable Symbol binaryOperation(AbstractInsnNode instruction, Symbol first, Symbol second)
      throws AnalyzerException {
    Term left = first.term();
    Term right = second.term();
    if (left == null || right == null) {
      return relaxed(instruction, types.binaryOperation(instruction, first.type(), second.type()));
    }
    return switch (instruction.getOpcode()) {
      case Opcodes.IADD, Opcodes.LADD -> apply(Operator.ADD, left, right);
      case Opcodes.ISUB, Opcodes.LSUB -> apply(Operator.SUB, left, right);
      case Opcodes.IMUL, Opcodes.LMUL -> apply(Operator.MUL, left, right);
      case Opcodes.IDIV, Opcodes.LDIV -> apply(Operator.SDIV, left, right);
      case Opcodes.IREM, Opcodes.LREM -> apply(Operator.SREM, left, right);
      case Opcodes.IAND, Opcodes.LAND -> apply(Operator.AND, left, right);
      case Opcodes.IOR, Opcodes.LOR -> apply(Operator.OR, left, right);
      case Opcodes.IXOR, Opcodes.LXOR -> apply(Operator.XOR, left, right);
      case Opcodes.ISHL, Opcodes.LSHL -> shift(Operator.SHL, left, right);
      case Opcodes.ISHR, Opcodes.LSHR -> shift(Operator.ASHR, left, right);
      case Opcodes.IUSHR, Opcodes.LUSHR -> shift(Operator.LSHR, left, right);
      case Opcodes.LCMP -> order(left, right);
      default -> null; // a jump, which has no result
    };
  }

  private Symbol apply(Operator operator, Term left, Term right) {
    return Symbol.of(terms.make(operator, left, right));
  }

  /** Java uses only the low bits of the distance (JLS 15.19). */
  private Symbol shift(Operator operator, Term value, Term distance) {
    Term masked = terms.and(distance, terms.constant(Integer.SIZE, value.widthBits() - 1));
    return apply(operator, value, terms.convert(Operator.ZERO_EXTEND, masked, value.widthBits()));
  }

  private Symbol order(Term left, Term right) {
    Term sign =
        terms.ite(
            terms.make(Operator.SLT, left, right),
            terms.constant(Integer.SIZE, -1),
            terms.convert(Operator.ZERO_EXTEND, terms.not(terms.eq(left, right)), Integer.SIZE));
    return new Symbol(BasicValue.INT_VALUE, sign, List.of(left, right), null);
  }

  @Override
  public @Nullable Symbol ternaryOperation(
      AbstractInsnNode instruction, Symbol array, Symbol index, Symbol element) {
    return null;
  }

  @Override
  public @Nullable Symbol naryOperation(
      AbstractInsnNode instruction, List<? extends Symbol> operands) throws AnalyzerException {
    return relaxed(instruction, types.naryOperation(instruction, List.of()));
  }

  @Override
  public void returnOperation(AbstractInsnNode instruction, Symbol value, Symbol expected) {}

  /** Not used: {@link SymbolicState} merges values under the condition of their path. */
  @Override
  public Symbol merge(Symbol first, Symbol second) {
    return first.equals(second) ? first : Symbol.UNUSED;
  }
}
