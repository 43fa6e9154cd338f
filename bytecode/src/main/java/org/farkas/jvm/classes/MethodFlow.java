package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.model.ControlFlow;
import org.farkas.model.EdgeLabel;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * The control flow of one method, with a node for each instruction.
 *
 * @param firstEdges for each branch instruction, the number of its first edge in {@link Goal#edges}
 */
@NullMarked
record MethodFlow(MethodNode code, Map<AbstractInsnNode, Integer> firstEdges) {
  private static final int FIRST_NODE = ControlFlow.STOP + 1;

  /** The branch that an edge belongs to, and the text of its condition or selector. */
  record Branch(EdgeLabel label, String text) {}

  /**
   * Builds the graph.
   *
   * @param branches by the numbers of edges
   */
  ControlFlow graph(Map<Integer, Branch> branches) {
    List<ControlFlow.Node> nodes =
        new ArrayList<>(Collections.nCopies(FIRST_NODE, ControlFlow.Node.UNNAMED));
    List<ControlFlow.Edge> edges = new ArrayList<>();
    edges.add(plain(ControlFlow.START, FIRST_NODE));
    int line = 0;
    for (AbstractInsnNode each : code.instructions) {
      line = each instanceof LineNumberNode number ? number.line : line;
      int opcode = each.getOpcode();
      List<AbstractInsnNode> next =
          opcode < 0 ? Stream.ofNullable(each.getNext()).toList() : ProbeFlow.successors(each);
      Integer first = firstEdges.get(each);
      String text = "";
      for (int i = 0; i < next.size(); i++) {
        Branch branch = first == null ? null : branches.get(first + i);
        text = branch == null ? text : branch.text();
        Optional<EdgeLabel> label = Optional.ofNullable(branch).map(Branch::label);
        edges.add(new ControlFlow.Edge(node(each), node(next.get(i)), label, false));
      }
      if (ProbeFlow.isExit(each)) {
        edges.add(plain(node(each), ControlFlow.STOP));
      }
      boolean silent = opcode < 0 || opcode == Opcodes.GOTO;
      nodes.add(silent ? ControlFlow.Node.UNNAMED : new ControlFlow.Node(line, text));
    }
    Set<LabelNode> handlers = new HashSet<>();
    for (TryCatchBlockNode each : code.tryCatchBlocks) {
      if (handlers.add(each.handler)) {
        nodes.set(node(each.start), new ControlFlow.Node(0, "try"));
        edges.add(
            new ControlFlow.Edge(node(each.start), node(each.handler), Optional.empty(), true));
      }
    }
    return new ControlFlow(nodes, edges);
  }

  private int node(AbstractInsnNode instruction) {
    return FIRST_NODE + code.instructions.indexOf(instruction);
  }

  private static ControlFlow.Edge plain(int from, int to) {
    return new ControlFlow.Edge(from, to, Optional.empty(), false);
  }
}
