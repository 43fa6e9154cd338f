package org.farkas.jvm.proof;

import static org.farkas.jvm.proof.ObjectLayout.LENGTH;
import static org.farkas.jvm.proof.ObjectLayout.OBJECT;
import static org.farkas.jvm.proof.ObjectLayout.PRESENT;
import static org.farkas.jvm.proof.ObjectLayout.UNALIASED;

import java.util.Collections;
import java.util.List;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Executes instructions in a state, for the runs in which they do not throw (JVMS 6.5). The opcodes
 * of one operation are consecutive, in the order of {@link #TYPES}.
 */
@NullMarked
record Instructions(ObjectLayout layout, TermContext terms, State state) {
  private static final List<Type> TYPES =
      List.of(
          Type.INT_TYPE,
          Type.LONG_TYPE,
          Type.FLOAT_TYPE,
          Type.DOUBLE_TYPE,
          OBJECT,
          Type.BYTE_TYPE,
          Type.CHAR_TYPE,
          Type.SHORT_TYPE);

  private static final List<Operator> ARITHMETIC =
      List.of(Operator.ADD, Operator.SUB, Operator.MUL, Operator.SDIV, Operator.SREM);
  private static final List<Operator> BITWISE =
      List.of(Operator.SHL, Operator.ASHR, Operator.LSHR, Operator.AND, Operator.OR, Operator.XOR);

  /** The descriptors of operand and result, from {@code i2l} to {@code i2s}. */
  private static final List<String> CONVERSIONS =
      List.of("IJ IF ID JI JF JD FI FJ FD DI DJ DF IB IC IS".split(" ", -1));

  /** The number of words that a load or a store moves. */
  static int words(VarInsnNode access) {
    int first = access.getOpcode() < Opcodes.ISTORE ? Opcodes.ILOAD : Opcodes.ISTORE;
    return TYPES.get(access.getOpcode() - first).getSize();
  }

  /** Takes the operands of a conditional jump, and returns the condition under which it jumps. */
  Term jumps(JumpInsnNode jump) {
    int opcode = jump.getOpcode();
    return switch (opcode) {
      case Opcodes.IFNULL -> terms.not(state.pop(1).part(PRESENT));
      case Opcodes.IFNONNULL -> state.pop(1).part(PRESENT);
      case Opcodes.IF_ACMPEQ -> layout.isSame(state.pop(1), state.pop(1));
      case Opcodes.IF_ACMPNE -> terms.not(layout.isSame(state.pop(1), state.pop(1)));
      default -> {
        Term right = opcode <= Opcodes.IFLE ? layout.integer(0) : state.popInt();
        Term left = state.popInt();
        yield switch (opcode) {
          case Opcodes.IFEQ, Opcodes.IF_ICMPEQ -> terms.eq(left, right);
          case Opcodes.IFNE, Opcodes.IF_ICMPNE -> terms.not(terms.eq(left, right));
          case Opcodes.IFLT, Opcodes.IF_ICMPLT -> terms.make(Operator.SLT, left, right);
          case Opcodes.IFLE, Opcodes.IF_ICMPLE -> terms.make(Operator.SLE, left, right);
          case Opcodes.IFGT, Opcodes.IF_ICMPGT -> terms.make(Operator.SLT, right, left);
          default -> terms.make(Operator.SLE, right, left);
        };
      }
    };
  }

  /** Executes an instruction that has one successor. */
  void execute(AbstractInsnNode instruction) {
    int opcode = instruction.getOpcode();
    switch (instruction) {
      case MethodInsnNode call -> new Calls(layout, terms, state).invoke(call);
      case InvokeDynamicInsnNode call -> new Calls(layout, terms, state).invoke(call);
      case FieldInsnNode field -> field(opcode, Type.getType(field.desc));
      case VarInsnNode load when opcode < Opcodes.ISTORE ->
          state.push(state.locals.get(load.var), words(load));
      case VarInsnNode store -> state.locals.set(store.var, aliased(state.pop(words(store))));
      case IincInsnNode step -> {
        Term value = state.locals.get(step.var).integer();
        state.locals.set(
            step.var, Slot.of(terms.make(Operator.ADD, value, layout.integer(step.incr))));
      }
      case LdcInsnNode load -> constant(load.cst);
      case IntInsnNode _ when opcode == Opcodes.NEWARRAY -> newArray();
      case IntInsnNode push -> constant(push.operand);
      case TypeInsnNode type -> withType(opcode, type.desc);
      case MultiANewArrayInsnNode array -> {
        state.pop(array.dims);
        pushAny(OBJECT);
      }
      default -> withoutArgument(opcode);
    }
  }

  private void withoutArgument(int opcode) {
    if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
      constant(opcode - Opcodes.ICONST_0);
    } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
      popElement();
      pushAny(TYPES.get(opcode - Opcodes.IALOAD));
    } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
      state.pop(TYPES.get(opcode - Opcodes.IASTORE).getSize());
      popElement();
    } else if (opcode >= Opcodes.DUP && opcode <= Opcodes.DUP2_X2) {
      duplicate(1 + (opcode - Opcodes.DUP) / 3, (opcode - Opcodes.DUP) % 3);
    } else if (opcode >= Opcodes.IADD && opcode <= Opcodes.DNEG) {
      arithmetic((opcode - Opcodes.IADD) / 4, TYPES.get((opcode - Opcodes.IADD) % 4));
    } else if (opcode >= Opcodes.ISHL && opcode <= Opcodes.LXOR) {
      bitwise(BITWISE.get((opcode - Opcodes.ISHL) / 2), opcode, 1 + (opcode - Opcodes.ISHL) % 2);
    } else if (opcode >= Opcodes.I2L && opcode <= Opcodes.I2S) {
      convert(CONVERSIONS.get(opcode - Opcodes.I2L));
    } else {
      other(opcode);
    }
  }

  private void other(int opcode) {
    switch (opcode) {
      case Opcodes.NOP, Opcodes.GOTO -> {}
      case Opcodes.ACONST_NULL ->
          state.push(layout.any(OBJECT, state).with(PRESENT, terms.bool(false)), 1);
      case Opcodes.LCONST_0, Opcodes.LCONST_1 -> constant((long) opcode - Opcodes.LCONST_0);
      case Opcodes.FCONST_0, Opcodes.FCONST_1, Opcodes.FCONST_2 -> pushAny(Type.FLOAT_TYPE);
      case Opcodes.DCONST_0, Opcodes.DCONST_1 -> pushAny(Type.DOUBLE_TYPE);
      case Opcodes.POP, Opcodes.MONITORENTER, Opcodes.MONITOREXIT -> state.pop(1);
      case Opcodes.POP2 -> state.pop(2);
      case Opcodes.SWAP ->
          Collections.swap(state.stack, state.stack.size() - 1, state.stack.size() - 2);
      case Opcodes.LCMP -> {
        Term right = state.pop(2).integer();
        Term left = state.pop(2).integer();
        Term greater = terms.make(Operator.SLT, right, left);
        state.push(
            terms.ite(
                terms.eq(left, right),
                layout.integer(0),
                terms.ite(greater, layout.integer(1), layout.integer(-1))));
      }
      case Opcodes.FCMPL, Opcodes.FCMPG, Opcodes.DCMPL, Opcodes.DCMPG -> {
        state.pop(opcode < Opcodes.DCMPL ? 2 : 4);
        pushAny(Type.INT_TYPE);
      }
      case Opcodes.ARRAYLENGTH -> state.push(popObject().part(LENGTH));
      default -> throw new IllegalStateException("the opcode " + opcode + " is not supported");
    }
  }

  private void constant(Object value) {
    switch (value) {
      case Integer number -> state.push(layout.integer(number));
      case Long number -> state.push(terms.constant(Long.SIZE, number));
      case Float _ -> pushAny(Type.FLOAT_TYPE);
      case Double _ -> pushAny(Type.DOUBLE_TYPE);
      case String text -> state.push(new Calls(layout, terms, state).literal(text), 1);
      case ConstantDynamic computed -> pushAny(Type.getType(computed.getDescriptor()));
      default -> pushAny(OBJECT);
    }
  }

  private void field(int opcode, Type type) {
    boolean writes = opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC;
    state.pop(writes ? type.getSize() : 0);
    if (opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD) {
      popObject();
    }
    if (!writes) {
      pushAny(type);
    }
  }

  private void withType(int opcode, String type) {
    switch (opcode) {
      case Opcodes.NEW -> state.push(layout.anyObject(Type.getObjectType(type), state), 1);
      case Opcodes.ANEWARRAY -> newArray();
      case Opcodes.INSTANCEOF -> state.push(layout.unsigned(layout.isInstance(state.pop(1), type)));
      default -> {
        Slot cast = state.stack.getLast();
        state.assume(terms.eq(cast.part(PRESENT), layout.isInstance(cast, type)));
      }
    }
  }

  private void newArray() {
    Term length = state.popInt();
    state.assume(terms.make(Operator.SLE, layout.integer(0), length));
    state.push(layout.anyObject(OBJECT, state).with(LENGTH, length), 1);
  }

  /** Copies words from the top of the stack to below those that come next. */
  private void duplicate(int words, int skipped) {
    List<Slot> top = state.stack.subList(state.stack.size() - words, state.stack.size());
    top.replaceAll(this::aliased);
    state.stack.addAll(state.stack.size() - words - skipped, List.copyOf(top));
  }

  private Slot aliased(Slot value) {
    return value.isReference() ? value.with(UNALIASED, terms.bool(false)) : value;
  }

  /** The operation after those of {@link #ARITHMETIC} is negation. */
  private void arithmetic(int operation, Type type) {
    boolean negates = operation == ARITHMETIC.size();
    Slot right = state.pop(type.getSize());
    Slot left = state.pop(negates ? 0 : type.getSize());
    if (type.getSort() == Type.FLOAT || type.getSort() == Type.DOUBLE) {
      pushAny(type);
      return;
    }
    Term zero = terms.constant(right.integer().widthBits(), 0);
    Operator operator = negates ? Operator.SUB : ARITHMETIC.get(operation);
    if (operator == Operator.SDIV || operator == Operator.SREM) {
      state.assume(terms.not(terms.eq(right.integer(), zero)));
    }
    state.push(terms.make(operator, negates ? zero : left.integer(), right.integer()));
  }

  /** A shift uses the low five or six bits of its distance. */
  private void bitwise(Operator operator, int opcode, int words) {
    Term right =
        opcode <= Opcodes.LUSHR
            ? terms.convert(
                Operator.ZERO_EXTEND,
                terms.extract(state.popInt(), 0, 4 + words),
                words * Integer.SIZE)
            : state.pop(words).integer();
    state.push(terms.make(operator, state.pop(words).integer(), right));
  }

  private void convert(String types) {
    Slot value = state.pop(Type.getType(types.substring(0, 1)).getSize());
    switch (types) {
      case "IJ" -> state.push(terms.convert(Operator.SIGN_EXTEND, value.integer(), Long.SIZE));
      case "JI" -> state.push(terms.extract(value.integer(), 0, Integer.SIZE));
      case "IB" -> state.push(layout.signed(terms.extract(value.integer(), 0, Byte.SIZE)));
      case "IS" -> state.push(layout.signed(terms.extract(value.integer(), 0, Short.SIZE)));
      case "IC" -> state.push(layout.unsigned(terms.extract(value.integer(), 0, Character.SIZE)));
      default -> pushAny(Type.getType(types.substring(1)));
    }
  }

  private void popElement() {
    Term index = state.popInt();
    state.assume(layout.isInBounds(state.pop(1), index));
  }

  private Slot popObject() {
    Slot object = state.pop(1);
    state.assume(object.part(PRESENT));
    return object;
  }

  private void pushAny(Type type) {
    state.push(layout.any(type, state), type.getSize());
  }
}
