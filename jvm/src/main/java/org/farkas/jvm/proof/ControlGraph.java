package org.farkas.jvm.proof;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The control flow between the instructions and labels of a method, and its natural loops. */
@NullMarked
final class ControlGraph {
  private final MethodNode method;
  private final List<AbstractInsnNode> postorder = new ArrayList<>();
  private final Map<AbstractInsnNode, List<AbstractInsnNode>> predecessors = new HashMap<>();

  /** By loop header, the nodes of the loop; at first only the sources of its back edges. */
  private final Map<AbstractInsnNode, Set<AbstractInsnNode>> loops = new HashMap<>();

  private record Visit(AbstractInsnNode node, Iterator<AbstractInsnNode> next) {}

  private ControlGraph(MethodNode method) {
    this.method = method;
  }

  /** Empty if a loop has several entries. */
  static Optional<ControlGraph> of(MethodNode method) {
    ControlGraph graph = new ControlGraph(method);
    graph.search();
    return Optional.of(graph).filter(_ -> graph.loops.keySet().stream().allMatch(graph::addBody));
  }

  private void search() {
    AbstractInsnNode entry = method.instructions.getFirst();
    Deque<Visit> path = new ArrayDeque<>(List.of(visit(entry)));
    Set<AbstractInsnNode> onPath = new HashSet<>(Set.of(entry));
    predecessors.put(entry, new ArrayList<>());
    while (!path.isEmpty()) {
      Visit top = path.getLast();
      if (!top.next().hasNext()) {
        onPath.remove(top.node());
        postorder.add(path.removeLast().node());
        continue;
      }
      AbstractInsnNode next = top.next().next();
      if (onPath.contains(next)) {
        loops.computeIfAbsent(next, _ -> new HashSet<>()).add(top.node());
      } else if (!predecessors.containsKey(next)) {
        onPath.add(next);
        path.addLast(visit(next));
      }
      predecessors.computeIfAbsent(next, _ -> new ArrayList<>()).add(top.node());
    }
  }

  private Visit visit(AbstractInsnNode node) {
    return new Visit(
        node, Stream.concat(successors(node).stream(), handlers(node).stream()).iterator());
  }

  /** Walks back from the back edges. False if that gets to the entry without the header. */
  private boolean addBody(AbstractInsnNode header) {
    Set<AbstractInsnNode> body = loops.getOrDefault(header, new HashSet<>());
    Deque<AbstractInsnNode> pending = new ArrayDeque<>(body);
    pending.remove(header);
    body.add(header);
    while (!pending.isEmpty()) {
      AbstractInsnNode node = pending.pop();
      if (node.getPrevious() == null) {
        return false;
      }
      predecessors.getOrDefault(node, List.of()).stream().filter(body::add).forEach(pending::add);
    }
    return true;
  }

  /** The reachable nodes; only back edges lead to earlier ones. */
  List<AbstractInsnNode> order() {
    return postorder.reversed();
  }

  boolean isHeader(AbstractInsnNode node) {
    return loops.containsKey(node);
  }

  /** The variables that a loop can write before it repeats. A store that throws writes nothing. */
  SortedSet<Integer> writtenIn(AbstractInsnNode header) {
    Set<AbstractInsnNode> body = loops.getOrDefault(header, Set.of());
    SortedSet<Integer> written = new TreeSet<>();
    for (AbstractInsnNode each : body) {
      if (each instanceof IincInsnNode step && body.contains(each.getNext())) {
        written.add(step.var);
      } else if (each instanceof VarInsnNode store
          && store.getOpcode() >= Opcodes.ISTORE
          && body.contains(each.getNext())) {
        written.add(store.var);
      }
    }
    return written;
  }

  /** In the order of edge numbers: a jump's next instruction, or a switch's default, is first. */
  static List<AbstractInsnNode> successors(AbstractInsnNode node) {
    SequencedSet<AbstractInsnNode> next = new LinkedHashSet<>();
    int opcode = node.getOpcode();
    if (node instanceof JumpInsnNode jump) {
      return opcode == Opcodes.GOTO ? List.of(jump.label) : List.of(node.getNext(), jump.label);
    } else if (node instanceof TableSwitchInsnNode table) {
      next.add(table.dflt);
      next.addAll(table.labels);
    } else if (node instanceof LookupSwitchInsnNode lookup) {
      next.add(lookup.dflt);
      next.addAll(lookup.labels);
    } else if (node.getNext() != null
        && opcode != Opcodes.ATHROW
        && (opcode < Opcodes.IRETURN || opcode > Opcodes.RETURN)) {
      next.add(node.getNext());
    }
    return List.copyOf(next);
  }

  /** The handlers whose ranges contain an instruction, whatever they catch. */
  SequencedSet<AbstractInsnNode> handlers(AbstractInsnNode node) {
    SequencedSet<AbstractInsnNode> handlers = new LinkedHashSet<>();
    int index = method.instructions.indexOf(node);
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      if (node.getOpcode() >= 0
          && index > method.instructions.indexOf(block.start)
          && index < method.instructions.indexOf(block.end)) {
        handlers.add(block.handler);
      }
    }
    return handlers;
  }
}
