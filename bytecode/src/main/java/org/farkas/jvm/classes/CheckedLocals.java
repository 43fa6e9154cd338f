package org.farkas.jvm.classes;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A forward data-flow analysis: which local variables have passed a null test, an {@code
 * instanceof}, a dereference or a comparison with zero on every path to an instruction.
 */
@NullMarked
final class CheckedLocals {
  private static final String OBJECT = "java/lang/Object";
  private static final String NON_ZERO = "!= 0";

  private final Expressions expressions;
  private final Map<AbstractInsnNode, Set<Instance>> before = new HashMap<>();
  private final Deque<AbstractInsnNode> pending = new ArrayDeque<>();

  /** A variable holds an instance of a type, or a number that is {@link #NON_ZERO}. */
  private record Instance(int local, String type) {}

  CheckedLocals(MethodCode code, Expressions expressions) {
    this.expressions = expressions;
    Set<Instance> receiver =
        (code.node().access & Opcodes.ACC_STATIC) == 0 ? Set.of(new Instance(0, OBJECT)) : Set.of();
    flow(code.node().instructions.getFirst(), receiver);
    code.node().tryCatchBlocks.forEach(each -> flow(each.handler, receiver));
    while (!pending.isEmpty()) {
      AbstractInsnNode node = pending.pop();
      List<AbstractInsnNode> next = ProbeFlow.successors(node);
      for (int position = 0; position < next.size(); position++) {
        flow(next.get(position), after(node, position));
      }
    }
  }

  /** Whether {@code source} loads a variable that is not null at {@code user}. */
  boolean isNonNull(@Nullable AbstractInsnNode source, AbstractInsnNode user) {
    return hasType(source, OBJECT, user);
  }

  boolean hasType(@Nullable AbstractInsnNode source, String type, AbstractInsnNode user) {
    return source instanceof VarInsnNode load
        && before.getOrDefault(user, Set.of()).contains(new Instance(load.var, type));
  }

  /** Whether the last operand of an instruction is a variable that is not zero. */
  boolean hasNonZeroOperand(AbstractInsnNode user) {
    AbstractInsnNode last = user.getPrevious();
    return hasType(last.getOpcode() == Opcodes.I2L ? last.getPrevious() : last, NON_ZERO, user);
  }

  private void flow(AbstractInsnNode to, Set<Instance> facts) {
    AbstractInsnNode node = ProbeFlow.instructionAt(to);
    Set<Instance> known = before.putIfAbsent(node, new HashSet<>(facts));
    if (known == null || known.retainAll(facts)) {
      pending.push(node);
    }
  }

  private Set<Instance> after(AbstractInsnNode node, int position) {
    Set<Instance> facts = new HashSet<>(before.getOrDefault(node, Set.of()));
    AbstractInsnNode top = expressions.operand(node, 0);
    int opcode = node.getOpcode();
    if (node instanceof IincInsnNode step) {
      facts.removeIf(each -> each.local() == step.var);
    } else if (node instanceof VarInsnNode store && opcode >= Opcodes.ISTORE) {
      facts.removeIf(each -> each.local() == store.var);
      if (FaultAnalysis.creates(top) || isNonNull(top, node)) {
        add(facts, store, OBJECT);
      }
    } else if (opcode == (position == 0 ? Opcodes.IFNULL : Opcodes.IFNONNULL)) {
      add(facts, top, OBJECT);
    } else if (opcode == (position == 0 ? Opcodes.IFEQ : Opcodes.IFNE)
        && top instanceof TypeInsnNode test
        && test.getOpcode() == Opcodes.INSTANCEOF) {
      add(facts, expressions.operand(test, 0), OBJECT);
      add(facts, expressions.operand(test, 0), test.desc);
    } else if (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IFLE) {
      boolean zeroJumps =
          opcode == Opcodes.IFEQ || opcode == Opcodes.IFGE || opcode == Opcodes.IFLE;
      AbstractInsnNode last = node.getPrevious();
      boolean wide =
          last.getOpcode() == Opcodes.LCMP && last.getPrevious().getOpcode() == Opcodes.LCONST_0;
      if (zeroJumps == (position == 0)) {
        add(facts, wide ? last.getPrevious().getPrevious() : last, NON_ZERO);
      }
    } else if (FaultAnalysis.referencePosition(node) >= 0) {
      add(facts, expressions.operand(node, FaultAnalysis.referencePosition(node)), OBJECT);
    }
    return facts;
  }

  private static void add(Set<Instance> facts, @Nullable AbstractInsnNode access, String type) {
    if (access instanceof VarInsnNode variable) {
      facts.add(new Instance(variable.var, type));
    }
  }
}
