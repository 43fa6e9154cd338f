package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.farkas.cfg.DirectedGraph;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;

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
  public static SequencedMap<Integer, Integer> keys(AbstractInsnNode choice) {
    return GoalFinder.keys(choice);
  }

  /** The source line of an instruction; 0 without debug information. */
  public static int line(AbstractInsnNode instruction) {
    return GoalFinder.line(instruction);
  }

  /** The value that an instruction pushes, if it is a constant. */
  public static Optional<Object> constant(AbstractInsnNode instruction) {
    return Expressions.constant(instruction);
  }
}
