package org.farkas.jvm.mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.MutantSwitch;
import org.farkas.jvm.agent.fakes.Alternatives;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites a method so that {@link MutantSwitch} chooses between its code and its mutants. */
@NullMarked
final class MutantInstrumenter {
  private static final String OBJECT = "Ljava/lang/Object;";

  private final MethodVisitor code;
  private final int firstFreeLocal;

  private MutantInstrumenter(MethodVisitor code, int firstFreeLocal) {
    this.code = code;
    this.firstFreeLocal = firstFreeLocal;
  }

  /**
   * Changes a method that was read with expanded frames.
   *
   * @param sites by the position of a real instruction, its changes by the number of their mutant
   */
  static void instrument(
      ClassNode owner, MethodNode method, Map<Integer, Map<Integer, Change>> sites) {
    List<AbstractInsnNode> original = List.of(method.instructions.toArray());
    if (original.stream().anyMatch(each -> each.getOpcode() == Opcodes.JSR)) {
      return; // the positions are those after JaCoCo has inlined the subroutines
    }
    List<TryCatchBlockNode> handlers = method.tryCatchBlocks;
    List<LocalVariableNode> variables = method.localVariables;
    method.instructions = new InsnList();
    method.tryCatchBlocks = new ArrayList<>();
    method.localVariables = new ArrayList<>();
    method.visibleLocalVariableAnnotations = null;
    method.invisibleLocalVariableAnnotations = null;
    handlers.forEach(each -> each.accept(method));
    // Older classes are verified without frames.
    MethodVisitor code =
        (owner.version & 0xffff) < Opcodes.V1_7
            ? method
            : new AnalyzerAdapter(owner.name, method.access, method.name, method.desc, method);
    MutantInstrumenter instrumenter = new MutantInstrumenter(code, method.maxLocals);
    int position = 0;
    for (AbstractInsnNode each : original) {
      if (each.getOpcode() < 0) {
        each.accept(code);
        continue;
      }
      Map<Integer, Change> changes = sites.getOrDefault(position++, Map.of());
      if (each instanceof JumpInsnNode jump && !changes.isEmpty()) {
        instrumenter.jump(jump, changes);
      } else if (!isWideComparison(each)
          || !(each.getNext() instanceof JumpInsnNode)
          || !sites.getOrDefault(position, Map.of()).containsValue(new Change.Boundary())) {
        instrumenter.instruction(each, changes);
      }
    }
    variables.forEach(each -> each.accept(method));
  }

  static boolean isWideComparison(AbstractInsnNode node) {
    return node.getOpcode() >= Opcodes.LCMP && node.getOpcode() <= Opcodes.DCMPG;
  }

  /** Reduces the operands to one int, and then to whether the jump is taken. */
  private void jump(JumpInsnNode jump, Map<Integer, Change> changes) {
    int opcode = jump.getOpcode();
    int test =
        Opcodes.IFEQ
            + (opcode >= Opcodes.IFNULL ? opcode - Opcodes.IFNULL : (opcode - Opcodes.IFEQ) % 6);
    Map.Entry<Integer, Change> first = changes.entrySet().iterator().next();
    if (first.getValue() instanceof Change.Boundary) {
      order(jump, test == Opcodes.IFLT || test == Opcodes.IFGE ? -1 : 1, first.getKey());
    } else if (opcode >= Opcodes.IF_ACMPEQ) {
      code.visitInsn(opcode >= Opcodes.IFNULL ? Opcodes.ACONST_NULL : Opcodes.NOP);
      hook("differ", "(" + OBJECT + OBJECT + ")I");
    } else if (opcode >= Opcodes.IF_ICMPEQ) {
      code.visitInsn(Opcodes.IXOR);
    }
    hook("jumps", "(II)Z", test);
    changes.forEach(
        (mutant, change) -> {
          if (change instanceof Change.FixedJump fixed) {
            hook("pick", "(III)I", fixed.taken() ? 1 : 0, mutant);
          }
        });
    code.visitJumpInsn(Opcodes.IFNE, jump.label.getLabel());
  }

  /** A comparison of wide operands right before the jump has not been written yet. */
  private void order(JumpInsnNode jump, int equal, int mutant) {
    switch (jump.getPrevious().getOpcode()) {
      case Opcodes.LCMP -> hook("order", "(JJII)I", equal, mutant);
      case Opcodes.FCMPL -> hook("order", "(FFIII)I", -1, equal, mutant);
      case Opcodes.FCMPG -> hook("order", "(FFIII)I", 1, equal, mutant);
      case Opcodes.DCMPL -> hook("order", "(DDIII)I", -1, equal, mutant);
      case Opcodes.DCMPG -> hook("order", "(DDIII)I", 1, equal, mutant);
      default -> {
        code.visitInsn(jump.getOpcode() < Opcodes.IF_ICMPEQ ? Opcodes.ICONST_0 : Opcodes.NOP);
        hook("order", "(IIII)I", equal, mutant);
      }
    }
  }

  /** Only the last change of an instruction may write that instruction, or one in its place. */
  private void instruction(AbstractInsnNode node, Map<Integer, Change> changes) {
    boolean written = false;
    for (Map.Entry<Integer, Change> each : changes.entrySet()) {
      written = change(node, each.getValue(), each.getKey());
    }
    if (!written) {
      node.accept(code);
    }
  }

  /** Says whether it has written the instruction too. */
  private boolean change(AbstractInsnNode node, Change change, int mutant) {
    switch (change) {
      case Change.Returned(Type type, var value) -> {
        push(value);
        pick(type, mutant);
        return false;
      }
      case Change.KeptLocal(Type type) -> {
        code.visitVarInsn(type.getOpcode(Opcodes.ILOAD), ((VarInsnNode) node).var);
        pick(type, mutant);
        return false;
      }
      case Change.Swap(int position) -> {
        Type[] types = Type.getArgumentTypes(((MethodInsnNode) node).desc);
        replaceArguments(
            types, position, 2, mutant, i -> loadArgument(types, 2 * position + 1 - i));
        return false;
      }
      case Change.Dropped(int position, var value) -> {
        replaceArguments(
            Type.getArgumentTypes(((MethodInsnNode) node).desc),
            position,
            1,
            mutant,
            _ -> push(value));
        return false;
      }
      case Change.Operator(Type type, int opcode, int other) -> {
        boolean longShift =
            type.getSize() == 2 && opcode >= Opcodes.ISHL && opcode <= Opcodes.IUSHR;
        code.visitInsn(longShift ? Opcodes.I2L : Opcodes.NOP);
        hook("compute", "(" + type + type + "III)" + type, opcode, other, mutant);
      }
      case Change.Increment _ -> {
        IincInsnNode step = (IincInsnNode) node;
        code.visitVarInsn(Opcodes.ILOAD, step.var);
        hook("pick", "(III)I", step.incr, -step.incr, mutant);
        code.visitInsn(Opcodes.IADD);
        code.visitVarInsn(Opcodes.ISTORE, step.var);
      }
      case Change.Sign(Type type) -> {
        node.accept(code);
        code.visitInsn(type.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP);
        node.accept(code);
        pick(type, mutant);
      }
      case Change.Constant(Type type, Object value) -> {
        node.accept(code);
        push(value);
        pick(type, mutant);
      }
      case Change.Skip skip -> skip(node, skip, mutant);
      case Change.Boundary _, Change.FixedJump _ -> throw new IllegalArgumentException("no jump");
    }
    return true;
  }

  /**
   * For each of some arguments of a call, {@code other} pushes the value that the mutant passes.
   */
  private void replaceArguments(Type[] types, int first, int count, int mutant, IntConsumer other) {
    for (int i = types.length - 1; i >= first; i--) {
      code.visitVarInsn(types[i].getOpcode(Opcodes.ISTORE), firstFreeLocal + 2 * i);
    }
    for (int i = first; i < types.length; i++) {
      loadArgument(types, i);
      if (i < first + count) {
        other.accept(i);
        pick(types[i], mutant);
      }
    }
  }

  private void loadArgument(Type[] types, int position) {
    code.visitVarInsn(types[position].getOpcode(Opcodes.ILOAD), firstFreeLocal + 2 * position);
  }

  private void skip(AbstractInsnNode node, Change.Skip skip, int mutant) {

    hook("skips", "(I)Z", mutant);
    Alternatives.write(
        code,
        () -> {
          skip.operands()
              .reversed()
              .forEach(each -> code.visitInsn(each.getSize() == 2 ? Opcodes.POP2 : Opcodes.POP));
          if (skip.result().getSize() > 0) {
            push(
                skip.result().getSort() >= Type.ARRAY
                    ? null
                    : ReturnedValues.number(skip.result(), 0));
          }
        },
        () -> node.accept(code));
  }

  private void push(@Nullable Object value) {
    switch (value) {
      case null -> code.visitInsn(Opcodes.ACONST_NULL);
      case Handle factory ->
          code.visitMethodInsn(
              Opcodes.INVOKESTATIC,
              factory.getOwner(),
              factory.getName(),
              factory.getDesc(),
              false);
      default -> code.visitLdcInsn(value);
    }
  }

  /** Replaces the original and the mutated value on the stack by one of them. */
  private void pick(Type type, int mutant) {
    boolean object = type.getSort() >= Type.ARRAY;
    String value = object ? OBJECT : type.getSort() <= Type.INT ? "I" : type.getDescriptor();
    hook("pick", "(" + value + value + "I)" + value, mutant);
    if (object) {
      code.visitTypeInsn(Opcodes.CHECKCAST, type.getInternalName());
    }
  }

  private void hook(String name, String descriptor, int... constants) {
    IntStream.of(constants).forEach(code::visitLdcInsn);
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC, Type.getInternalName(MutantSwitch.class), name, descriptor, false);
  }
}
