package org.farkas.jvm.relaxed;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.jvm.relaxed.Reference.Basic;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Executes instructions like {@link SymbolicInterpreter}, but keeps references: whether they are
 * null, their types, their lengths, and the text of strings.
 */
@NullMarked
final class ObjectInterpreter {
  private final TermContext terms;
  private final References references;
  private final Strings strings;

  ObjectInterpreter(References references) {
    this.terms = references.terms();
    this.references = references;
    this.strings = new Strings(references);
  }

  /** Any value of a type. */
  Symbol unknown(Type type) {
    return type.getSort() >= Type.ARRAY
        ? Symbol.of(references.unknown(type.getInternalName()))
        : references.interpreter().unknown(type);
  }

  /** The frame after an instruction that does not throw. */
  Frame<Symbol> execute(AbstractInsnNode instruction, Frame<Symbol> before) {
    Frame<Symbol> frame = new Frame<>(before);
    shareCopied(instruction.getOpcode(), frame);
    try {
      frame.execute(instruction, references.interpreter());
    } catch (AnalyzerException e) {
      throw new IllegalStateException("the code was analysed when its class was read", e);
    }
    int top = frame.getStackSize() - 1;
    Optional<Symbol> result = result(instruction, before);
    if (result.isPresent()) {
      frame.setStack(top, result.get());
    } else if (top >= 0
        && frame.getStack(top).type().isReference()
        && frame.getStack(top).object() == null) {
      frame.setStack(top, unknown(declaredResult(instruction)));
    }
    return frame;
  }

  /** The text of a builder can change at any time once there is a second reference to it. */
  private void shareCopied(int opcode, Frame<Symbol> frame) {
    int copied =
        switch (opcode) {
          case Opcodes.ASTORE, Opcodes.DUP, Opcodes.DUP_X1, Opcodes.DUP_X2 -> 1;
          case Opcodes.DUP2, Opcodes.DUP2_X1, Opcodes.DUP2_X2 -> 2;
          default -> 0;
        };
    for (int i = Math.max(0, frame.getStackSize() - copied); i < frame.getStackSize(); i++) {
      Reference object = frame.getStack(i).object();
      if (object != null && !object.get(Basic.IS_PRIVATE_BUILDER).isFalse()) {
        frame.setStack(i, Symbol.of(object.with(Basic.IS_PRIVATE_BUILDER, terms.bool(false))));
      }
    }
  }

  private static Type declaredResult(AbstractInsnNode instruction) {
    return switch (instruction) {
      case FieldInsnNode field -> Type.getType(field.desc);
      case MethodInsnNode call -> Type.getReturnType(call.desc);
      default -> Type.getObjectType(References.OBJECT);
    };
  }

  /** The new top of the stack, where more is known of it than its type. */
  private Optional<Symbol> result(AbstractInsnNode instruction, Frame<Symbol> before) {
    return switch (instruction) {
      case MethodInsnNode call -> strings.result(call, operands(call, before));
      case InvokeDynamicInsnNode call ->
          strings.result(call, last(before, Type.getArgumentCount(call.desc)));
      case LdcInsnNode load when load.cst instanceof String text ->
          Optional.of(Symbol.of(strings.constant(text)));
      default ->
          Optional.ofNullable(
              switch (instruction.getOpcode()) {
                case Opcodes.ACONST_NULL ->
                    Symbol.of(
                        references
                            .unknown(References.OBJECT)
                            .with(Basic.IS_NULL, terms.bool(true)));
                case Opcodes.NEW -> Symbol.of(references.nonNull(typeOf(instruction)));
                case Opcodes.NEWARRAY, Opcodes.ANEWARRAY ->
                    Symbol.of(
                        references
                            .nonNull(References.OBJECT)
                            .with(Basic.LENGTH, peek(before, 0).integer()));
                case Opcodes.ARRAYLENGTH -> Symbol.of(peek(before, 0).reference().length());
                case Opcodes.CHECKCAST -> peek(before, 0);
                case Opcodes.INSTANCEOF ->
                    references
                        .interpreter()
                        .widened(
                            references.instanceOf(peek(before, 0).reference(), typeOf(instruction)),
                            Type.BOOLEAN_TYPE);
                default -> null;
              });
    };
  }

  /** What must hold for an instruction not to throw. It may throw for other reasons, too. */
  Term succeeds(AbstractInsnNode instruction, Frame<Symbol> before) {
    int opcode = instruction.getOpcode();
    if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
      return references.hasIndex(peek(before, 1).reference(), peek(before, 0).integer());
    }
    if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
      return references.hasIndex(peek(before, 2).reference(), peek(before, 1).integer());
    }
    if (instruction instanceof MethodInsnNode call && opcode != Opcodes.INVOKESTATIC) {
      Reference receiver = operands(call, before).getFirst().reference();
      return call.owner.equals(Strings.STRING) && call.name.equals("charAt")
          ? references.hasIndex(receiver, peek(before, 0).integer())
          : terms.not(receiver.isNull());
    }
    return switch (opcode) {
      case Opcodes.IDIV, Opcodes.LDIV, Opcodes.IREM, Opcodes.LREM -> {
        Term divisor = peek(before, 0).integer();
        yield terms.not(terms.eq(divisor, terms.constant(divisor.widthBits(), 0)));
      }
      case Opcodes.NEWARRAY, Opcodes.ANEWARRAY ->
          terms.make(Operator.SLE, terms.constant(Integer.SIZE, 0), peek(before, 0).integer());
      case Opcodes.GETFIELD, Opcodes.ARRAYLENGTH -> terms.not(peek(before, 0).reference().isNull());
      case Opcodes.PUTFIELD -> terms.not(peek(before, 1).reference().isNull());
      case Opcodes.CHECKCAST -> {
        Reference value = peek(before, 0).reference();
        yield terms.or(value.isNull(), references.instanceOf(value, typeOf(instruction)));
      }
      default -> terms.bool(true);
    };
  }

  /** For each successor of a jump or a switch, the condition under which it comes next. */
  List<Term> conditions(AbstractInsnNode branch, Frame<Symbol> before, int successors) {
    int opcode = branch.getOpcode();
    Term holds =
        switch (opcode) {
          case Opcodes.IFNULL, Opcodes.IFNONNULL -> peek(before, 0).reference().isNull();
          case Opcodes.IF_ACMPEQ, Opcodes.IF_ACMPNE ->
              references.same(peek(before, 1).reference(), peek(before, 0).reference());
          default -> null;
        };
    if (holds == null) {
      return new BranchConditions(terms, references.interpreter())
          .of(branch, before, successors).stream().map(Condition::holds).toList();
    }
    return opcode == Opcodes.IFNULL || opcode == Opcodes.IF_ACMPEQ
        ? List.of(terms.not(holds), holds)
        : List.of(holds, terms.not(holds));
  }

  private static String typeOf(AbstractInsnNode instruction) {
    return ((TypeInsnNode) instruction).desc;
  }

  private static List<Symbol> operands(MethodInsnNode call, Frame<Symbol> frame) {
    int receivers = call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
    return last(frame, receivers + Type.getArgumentCount(call.desc));
  }

  private static List<Symbol> last(Frame<Symbol> frame, int count) {
    return IntStream.range(frame.getStackSize() - count, frame.getStackSize())
        .mapToObj(frame::getStack)
        .toList();
  }

  private static Symbol peek(Frame<Symbol> frame, int depth) {
    return frame.getStack(frame.getStackSize() - 1 - depth);
  }
}
