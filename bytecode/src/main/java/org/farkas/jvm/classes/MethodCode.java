package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.cfg.DirectedGraph;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * The instructions of a method, with the edge numbers that goals and runs use.
 *
 * @param firstEdges for each branch instruction, the number of its first edge
 */
@NullMarked
public record MethodCode(MethodNode node, Map<AbstractInsnNode, Integer> firstEdges) {
  /**
   * The control flow between instruction indices, without exceptions. The first successor of a jump
   * is the next instruction, and that of a switch is its default.
   */
  public DirectedGraph graph() {
    List<List<Integer>> successors = new ArrayList<>();
    for (AbstractInsnNode each : node.instructions) {
      List<AbstractInsnNode> next =
          each.getOpcode() < 0
              ? Stream.ofNullable(each.getNext()).toList()
              : ProbeFlow.successors(each);
      successors.add(next.stream().map(node.instructions::indexOf).toList());
    }
    return DirectedGraph.of(successors);
  }

  public boolean isBranch(AbstractInsnNode instruction) {
    return firstEdges.containsKey(instruction);
  }

  /** The number of the edge from a branch instruction to its successor at a position. */
  public int edge(AbstractInsnNode branch, int position) {
    return Objects.requireNonNull(firstEdges.get(branch)) + position;
  }

  /** For each key of a switch, the position of its successor. */
  public static SequencedMap<Integer, Integer> keys(AbstractInsnNode node) {
    List<AbstractInsnNode> targets = ProbeFlow.successors(node);
    SequencedMap<Integer, Integer> keys = new LinkedHashMap<>();
    if (node instanceof TableSwitchInsnNode table) {
      IntStream.range(0, table.labels.size())
          .forEach(i -> keys.put(table.min + i, targets.indexOf(table.labels.get(i))));
    } else if (node instanceof LookupSwitchInsnNode lookup) {
      IntStream.range(0, lookup.labels.size())
          .forEach(i -> keys.put(lookup.keys.get(i), targets.indexOf(lookup.labels.get(i))));
    }
    return keys;
  }

  /** The source line of an instruction; 0 without debug information. */
  public static int line(AbstractInsnNode node) {
    for (AbstractInsnNode each = node; each != null; each = each.getPrevious()) {
      if (each instanceof LineNumberNode number) {
        return number.line;
      }
    }
    return 0;
  }

  /** The value that an instruction pushes, if it is a constant. */
  public static Optional<Object> constant(AbstractInsnNode node) {
    int opcode = node.getOpcode();
    if (node instanceof LdcInsnNode load) {
      return Optional.of(load.cst);
    }
    if (node instanceof IntInsnNode push && opcode != Opcodes.NEWARRAY) {
      return Optional.of(push.operand);
    }
    List<Object> values = List.of(-1, 0, 1, 2, 3, 4, 5, 0L, 1L, 0f, 1f, 2f, 0d, 1d);
    return opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.DCONST_1
        ? Optional.of(values.get(opcode - Opcodes.ICONST_M1))
        : Optional.empty();
  }
}
