package org.farkas.jvm.classes;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Orders the code of a method by its flow alone, so that an inverted condition with swapped
 * branches gives the same instructions. A method with handlers keeps its order.
 */
@NullMarked
final class BlockOrder {
  private final InsnList code = new InsnList();
  private final Map<AbstractInsnNode, LabelNode> labels = new HashMap<>();
  private final Set<AbstractInsnNode> placed = new HashSet<>();
  private final Deque<AbstractInsnNode> pending = new ArrayDeque<>();

  private BlockOrder() {}

  static void normalise(MethodNode method) {
    if (method.tryCatchBlocks.isEmpty()
        && method.instructions.size() > 0
        && Stream.of(method.instructions.toArray())
            .noneMatch(it -> it.getOpcode() == Opcodes.JSR)) {
      BlockOrder order = new BlockOrder();
      order.target(method.instructions.getFirst());
      while (!order.pending.isEmpty()) {
        AbstractInsnNode start = order.pending.pop();
        if (!order.placed.contains(start)) {
          order.place(start);
        }
      }
      method.instructions = order.code;
      method.localVariables = null;
    }
  }

  /** Each jump to a return gets one of its own. */
  private LabelNode target(AbstractInsnNode node) {
    AbstractInsnNode real = PlainJumps.real(node);
    pending.push(PlainJumps.returns(real) ? new InsnNode(real.getOpcode()) : real);
    return label(pending.getFirst());
  }

  private LabelNode label(AbstractInsnNode node) {
    return labels.computeIfAbsent(node, _ -> new LabelNode());
  }

  /** Follows the flow until it ends, or meets code that has its place. */
  private void place(AbstractInsnNode start) {
    for (AbstractInsnNode node = start; node != null; node = copy(node)) {
      node = PlainJumps.real(node);
      if (!placed.add(node)) {
        code.add(
            PlainJumps.returns(node)
                ? new InsnNode(node.getOpcode())
                : new JumpInsnNode(Opcodes.GOTO, label(node)));
        return;
      }
      code.add(label(node));
    }
  }

  /** Returns the instruction that follows the copy; null if there is none. */
  private @Nullable AbstractInsnNode copy(AbstractInsnNode node) {
    Function<List<LabelNode>, LabelNode[]> targets =
        all -> all.stream().map(this::target).toArray(LabelNode[]::new);
    switch (node) {
      case JumpInsnNode it when it.getOpcode() == Opcodes.GOTO -> {
        return it.label;
      }
      case JumpInsnNode it -> {
        int opposite = PlainJumps.opposite(it.getOpcode());
        boolean swaps = opposite < it.getOpcode();
        code.add(
            new JumpInsnNode(
                swaps ? opposite : it.getOpcode(), target(swaps ? it.getNext() : it.label)));
        return swaps ? it.label : it.getNext();
      }
      case TableSwitchInsnNode it ->
          code.add(
              new TableSwitchInsnNode(it.min, it.max, target(it.dflt), targets.apply(it.labels)));
      case LookupSwitchInsnNode it ->
          code.add(
              new LookupSwitchInsnNode(
                  target(it.dflt),
                  it.keys.stream().mapToInt(key -> key).toArray(),
                  targets.apply(it.labels)));
      case LabelNode _ -> {}
      default -> {
        code.add(node.clone(Map.of()));
        return PlainJumps.returns(node) || node.getOpcode() == Opcodes.ATHROW
            ? null
            : node.getNext();
      }
    }
    return null;
  }
}
