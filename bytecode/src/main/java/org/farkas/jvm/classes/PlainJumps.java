package org.farkas.jvm.classes;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Gives one form to the jumps and temporary variables by which inlined code differs from plain
 * code.
 */
@NullMarked
record PlainJumps(MethodNode method) {
  /** An endless loop of jumps has no plainest form. */
  private static final int MAX_ROUNDS = 50;

  static boolean returns(AbstractInsnNode node) {
    return node.getOpcode() >= Opcodes.IRETURN && node.getOpcode() <= Opcodes.RETURN;
  }

  /** Opposite conditions are neighbours, and those before ifnull start at an odd opcode. */
  static int opposite(int opcode) {
    return opcode >= Opcodes.IFNULL ? opcode ^ 1 : ((opcode + 1) ^ 1) - 1;
  }

  void simplify() {
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (each instanceof FrameNode || each instanceof LineNumberNode) {
        method.instructions.remove(each);
      }
    }
    boolean changed = true;
    for (int round = 0; changed && round < MAX_ROUNDS; round++) {
      changed = removeUnreachable();
      for (AbstractInsnNode each : method.instructions.toArray()) {
        // A removed instruction has no neighbours.
        changed |= each.getNext() != null && each.getOpcode() >= 0 && simplify(each);
      }
    }
  }

  /** Removes the labels that nothing names, and the code that then follows a jump or an exit. */
  private boolean removeUnreachable() {
    Set<LabelNode> used = new HashSet<>();
    method.tryCatchBlocks.forEach(it -> used.addAll(List.of(it.start, it.end, it.handler)));
    for (AbstractInsnNode each : method.instructions) {
      switch (each) {
        case JumpInsnNode it -> used.add(it.label);
        case TableSwitchInsnNode it ->
            Stream.concat(it.labels.stream(), Stream.of(it.dflt)).forEach(used::add);
        case LookupSwitchInsnNode it ->
            Stream.concat(it.labels.stream(), Stream.of(it.dflt)).forEach(used::add);
        default -> {}
      }
    }
    int size = method.instructions.size();
    boolean reached = true;
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (each instanceof LabelNode ? !used.contains(each) : !reached) {
        method.instructions.remove(each);
      } else {
        reached =
            !returns(each)
                && each.getOpcode() != Opcodes.GOTO
                && each.getOpcode() != Opcodes.ATHROW;
      }
    }
    return method.instructions.size() < size;
  }

  /** The first instruction from a node on; the last label if there is none. */
  static AbstractInsnNode real(AbstractInsnNode node) {
    AbstractInsnNode found = node;
    while (found instanceof LabelNode && found.getNext() != null) {
      found = found.getNext();
    }
    return found;
  }

  private boolean simplify(AbstractInsnNode node) {
    AbstractInsnNode next = node.getNext();
    if (node instanceof JumpInsnNode jump) {
      return simplify(jump);
    } else if (node instanceof VarInsnNode store && isOnlyUse(store, next)) {
      method.instructions.remove(store);
      method.instructions.remove(next);
      return true;
    } else if (node.getOpcode() != Opcodes.ICONST_0 && node.getOpcode() != Opcodes.ICONST_1) {
      return false;
    }
    // A truth value that is only tested becomes a jump.
    AbstractInsnNode user = real(next);
    user = user.getOpcode() == Opcodes.GOTO ? real(((JumpInsnNode) user).label) : user;
    if (user.getOpcode() != Opcodes.IFEQ && user.getOpcode() != Opcodes.IFNE) {
      return false;
    }
    LabelNode after = new LabelNode();
    method.instructions.insert(user, after);
    boolean taken = (node.getOpcode() == Opcodes.ICONST_0) == (user.getOpcode() == Opcodes.IFEQ);
    method.instructions.set(
        node, new JumpInsnNode(Opcodes.GOTO, taken ? ((JumpInsnNode) user).label : after));
    return true;
  }

  private boolean simplify(JumpInsnNode jump) {
    AbstractInsnNode target = real(jump.label);
    boolean always = jump.getOpcode() == Opcodes.GOTO;
    if (always && target.equals(real(jump.getNext()))) {
      method.instructions.remove(jump);
    } else if (always && returns(target)) {
      method.instructions.set(jump, new InsnNode(target.getOpcode()));
    } else if (target instanceof JumpInsnNode further
        && further.getOpcode() == Opcodes.GOTO
        && !further.label.equals(jump.label)) {
      jump.label = further.label;
    } else if (!always
        && jump.getOpcode() != Opcodes.JSR
        && jump.getNext() instanceof JumpInsnNode skipped
        && skipped.getOpcode() == Opcodes.GOTO
        && skipped.getNext() != null
        && target.equals(real(skipped.getNext()))) {
      jump.setOpcode(opposite(jump.getOpcode()));
      jump.label = skipped.label;
      method.instructions.remove(skipped);
    } else {
      return false;
    }
    return true;
  }

  private boolean isOnlyUse(VarInsnNode store, AbstractInsnNode next) {
    return next instanceof VarInsnNode load
        && load.var == store.var
        && store.getOpcode() >= Opcodes.ISTORE
        && load.getOpcode() == store.getOpcode() - Opcodes.ISTORE + Opcodes.ILOAD
        && Stream.of(method.instructions.toArray())
                .filter(
                    it ->
                        it instanceof VarInsnNode use
                            ? use.var == store.var
                            : it instanceof IincInsnNode step && step.var == store.var)
                .count()
            == 2;
  }
}
