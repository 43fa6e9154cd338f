package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jacoco.core.internal.analysis.filter.IFilterOutput;
import org.jacoco.core.internal.analysis.filter.Replacements;
import org.jacoco.core.internal.flow.IFrame;
import org.jacoco.core.internal.flow.LabelInfo;
import org.jacoco.core.internal.flow.MethodProbesVisitor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * The control flow of one method as JaCoCo sees it: which probes show that an edge was taken, and
 * which branches its filters ignore, merge or replace. JaCoCo's public API gives only counts per
 * line, so this uses its internal one; {@link ClassUnit#checkAgainstJacoco} compares the two.
 */
@NullMarked
final class ProbeFlow extends MethodProbesVisitor implements IFilterOutput {
  /** A way out of an instruction. For a jump 0 falls through; for a switch 0 is the default. */
  record Edge(AbstractInsnNode from, int position) {}

  private final BiConsumer<MethodNode, ProbeFlow> done;
  private final Map<Edge, Integer> probed = new LinkedHashMap<>();
  private final Map<Edge, BitSet> evidence = new HashMap<>();
  private final Set<AbstractInsnNode> ignored = new HashSet<>();
  private final Map<AbstractInsnNode, AbstractInsnNode> merged = new LinkedHashMap<>();
  private final Map<AbstractInsnNode, Replacements> replaced = new HashMap<>();
  private @Nullable AbstractInsnNode current;

  ProbeFlow(BiConsumer<MethodNode, ProbeFlow> done) {
    this.done = done;
  }

  @Override
  public void accept(MethodNode method, MethodVisitor adapter) {
    method.tryCatchBlocks.forEach(each -> each.accept(adapter));
    for (AbstractInsnNode each : method.instructions) {
      current = each.getOpcode() >= 0 ? each : current;
      each.accept(adapter);
    }
    propagate(method);
    done.accept(method, this);
  }

  /** An instruction with several predecessors has a probe on each, so the way back is unique. */
  private void propagate(MethodNode method) {
    Map<AbstractInsnNode, Edge> incoming = new HashMap<>();
    for (AbstractInsnNode each : method.instructions) {
      List<AbstractInsnNode> targets = successors(each);
      for (int i = 0; i < targets.size(); i++) {
        if (!probed.containsKey(new Edge(each, i))) {
          incoming.put(instructionAt(targets.get(i)), new Edge(each, i));
        }
      }
    }
    probed.forEach(
        (start, probe) -> {
          for (Edge edge = start;
              edge != null && !probes(edge).get(probe);
              edge = incoming.get(edge.from())) {
            probes(edge).set(probe);
          }
        });
  }

  /** The probes of which any one shows that the edge was taken. */
  BitSet probes(Edge edge) {
    return evidence.computeIfAbsent(edge, _ -> new BitSet());
  }

  /** The labels or instructions that follow an instruction, by the positions of its edges. */
  static List<AbstractInsnNode> successors(AbstractInsnNode node) {
    int opcode = node.getOpcode();
    return switch (node) {
      case JumpInsnNode jump ->
          opcode == Opcodes.GOTO ? List.of(jump.label) : List.of(jump.getNext(), jump.label);
      case TableSwitchInsnNode choice -> distinct(choice.dflt, choice.labels);
      case LookupSwitchInsnNode choice -> distinct(choice.dflt, choice.labels);
      default ->
          opcode < 0 || isExit(node) || node.getNext() == null
              ? List.of()
              : List.of(node.getNext());
    };
  }

  private static List<AbstractInsnNode> distinct(LabelNode first, List<LabelNode> others) {
    return Stream.<AbstractInsnNode>concat(Stream.of(first), others.stream()).distinct().toList();
  }

  static boolean isExit(AbstractInsnNode node) {
    return node.getOpcode() == Opcodes.ATHROW
        || (node.getOpcode() >= Opcodes.IRETURN && node.getOpcode() <= Opcodes.RETURN);
  }

  static boolean isBranch(AbstractInsnNode node) {
    return node instanceof JumpInsnNode
        ? node.getOpcode() != Opcodes.GOTO && node.getOpcode() != Opcodes.JSR
        : node instanceof TableSwitchInsnNode || node instanceof LookupSwitchInsnNode;
  }

  /** The first real instruction from a label on. */
  static AbstractInsnNode instructionAt(AbstractInsnNode node) {
    return node.getOpcode() >= 0 || node.getNext() == null ? node : instructionAt(node.getNext());
  }

  /** Whether JaCoCo counts the instruction. */
  boolean counts(AbstractInsnNode node) {
    return !ignored.contains(node) && !merged.containsKey(node);
  }

  /** The branches of an instruction, each with the edges of which any one covers it. */
  List<List<Edge>> branches(AbstractInsnNode node) {
    List<List<Edge>> branches = new ArrayList<>();
    Replacements replacements = replaced.get(node);
    if (replacements == null) {
      IntStream.range(0, successors(node).size())
          .forEach(i -> branches.add(copies(node, i).toList()));
    } else {
      replacements
          .values()
          .forEach(
              all ->
                  branches.add(
                      all.stream()
                          .flatMap(each -> copies(each.instruction, each.branch))
                          .toList()));
    }
    return branches;
  }

  /** An edge and its duplicates in the other copies of a {@code finally} block. */
  Stream<Edge> copies(AbstractInsnNode node, int position) {
    AbstractInsnNode kept = representative(node);
    return Stream.concat(
            Stream.of(kept),
            merged.keySet().stream().filter(each -> representative(each).equals(kept)))
        .map(each -> new Edge(each, position));
  }

  private AbstractInsnNode representative(AbstractInsnNode node) {
    AbstractInsnNode next = merged.get(node);
    return next == null ? node : representative(next);
  }

  private void probe(int position, int id) {
    probed.put(new Edge(Objects.requireNonNull(current), position), id);
  }

  @Override
  public void visitProbe(int id) {
    probe(0, id);
  }

  @Override
  public void visitInsnWithProbe(int opcode, int id) {
    probe(0, id);
  }

  @Override
  public void visitJumpInsnWithProbe(int opcode, Label label, int id, IFrame frame) {
    probe(opcode == Opcodes.GOTO ? 0 : 1, id);
  }

  @Override
  public void visitTableSwitchInsnWithProbes(
      int min, int max, Label fallback, Label[] labels, IFrame frame) {
    switchProbes();
  }

  @Override
  public void visitLookupSwitchInsnWithProbes(
      Label fallback, int[] keys, Label[] labels, IFrame frame) {
    switchProbes();
  }

  private void switchProbes() {
    List<AbstractInsnNode> targets = successors(Objects.requireNonNull(current));
    for (int i = 0; i < targets.size(); i++) {
      int id = LabelInfo.getProbeId(((LabelNode) targets.get(i)).getLabel());
      if (id != LabelInfo.NO_PROBE) {
        probe(i, id);
      }
    }
  }

  @Override
  public void ignore(AbstractInsnNode first, AbstractInsnNode last) {
    for (AbstractInsnNode each = first; !each.equals(last); each = each.getNext()) {
      ignored.add(each);
    }
    ignored.add(last);
  }

  @Override
  public void merge(AbstractInsnNode kept, AbstractInsnNode copy) {
    if (!representative(kept).equals(representative(copy))) {
      merged.put(representative(copy), representative(kept));
    }
  }

  @Override
  public void replaceBranches(AbstractInsnNode node, Replacements replacements) {
    replaced.put(node, replacements);
  }
}
