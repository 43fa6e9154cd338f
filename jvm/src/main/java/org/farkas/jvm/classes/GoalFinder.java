package org.farkas.jvm.classes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.cfg.ControlDependence;
import org.farkas.cfg.DirectedGraph;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Finds the goals of one method. */
@NullMarked
final class GoalFinder {
  private final MethodNode method;
  private final MethodFacts facts;
  private final ProbeFlow flow;
  private final Expressions expressions;
  private final int firstProbe;
  private final Map<AbstractInsnNode, Integer> firstEdges;
  private final ControlDependence dependence;
  private final BitSet reachable = new BitSet();
  private final List<Goal> goals = new ArrayList<>();

  GoalFinder(MethodFacts facts, ProbeFlow flow, Expressions expressions, int firstProbe) {
    this.method = facts.code().node();
    this.facts = facts;
    this.flow = flow;
    this.expressions = expressions;
    this.firstProbe = firstProbe;
    this.firstEdges = facts.code().firstEdges();
    DirectedGraph graph = facts.code().graph();
    this.dependence = ControlDependence.of(graph);
    Deque<Integer> pending = new ArrayDeque<>(List.of(0));
    while (!pending.isEmpty()) {
      int node = pending.pop();
      if (!reachable.get(node)) {
        reachable.set(node);
        pending.addAll(graph.successors(node));
      }
    }
  }

  List<Goal> goals() {
    boolean mayThrow = false;
    for (AbstractInsnNode each : method.instructions) {
      if (!flow.counts(each)) {
        continue;
      }
      mayThrow |= mayThrow(each);
      if (ProbeFlow.isBranch(each)) {
        branches(each);
      } else if (ProbeFlow.isExit(each) && !isRethrow(each)) {
        boolean raises = each.getOpcode() == Opcodes.ATHROW;
        add(
            raises ? Goal.Kind.THROW : Goal.Kind.RETURN,
            each,
            line(each),
            raises ? "throw" : "return",
            "",
            flow.copies(each, 0).toList());
      }
    }
    // A method that makes an exception for its caller is in the stack trace, but returns normally.
    if (mayThrow
        && !facts.lines().isEmpty()
        && !method.name.equals("<clinit>")
        && !method.desc.matches(".*(Exception|Error|Throwable);")) {
      add(
          Goal.Kind.ESCAPE,
          method.instructions.getFirst(),
          facts.lines().first(),
          facts.title(),
          "",
          List.of());
    }
    return goals;
  }

  private static boolean isRethrow(AbstractInsnNode exit) {
    return exit.getOpcode() == Opcodes.ATHROW && exit.getPrevious().getOpcode() == Opcodes.ALOAD;
  }

  private static boolean mayThrow(AbstractInsnNode node) {
    int opcode = node.getOpcode();
    return switch (node) {
      case MethodInsnNode call ->
          !call.owner.equals("java/lang/Object") || !call.name.equals("<init>");
      case FieldInsnNode _ ->
          opcode == Opcodes.GETFIELD
              && !(node.getPrevious() instanceof VarInsnNode self && self.var == 0);
      default ->
          (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD)
              || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)
              || (opcode >= Opcodes.NEWARRAY && opcode <= Opcodes.CHECKCAST)
              || List.of(Opcodes.IDIV, Opcodes.LDIV, Opcodes.IREM, Opcodes.LREM).contains(opcode);
    };
  }

  private void branches(AbstractInsnNode node) {
    List<List<ProbeFlow.Edge>> branches = flow.branches(node);
    for (int i = 0; i < branches.size() && branches.size() > 1; i++) {
      List<ProbeFlow.Edge> edges = branches.get(i);
      if (node instanceof JumpInsnNode && branches.size() == 2) {
        add(
            Goal.Kind.JUMP,
            node,
            line(node),
            expressions.condition(node),
            Boolean.toString(i == 0),
            edges);
      } else {
        ProbeFlow.Edge edge = edges.getFirst();
        int line =
            line(ProbeFlow.instructionAt(ProbeFlow.successors(edge.from()).get(edge.position())));
        add(Goal.Kind.CASE, node, line, expressions.selector(node), label(edge, line), edges);
      }
    }
  }

  private String label(ProbeFlow.Edge edge, int line) {
    if (edge.position() == 0) {
      return "default";
    }
    List<String> keys = new ArrayList<>();
    keys(edge.from())
        .forEach(
            (key, position) -> {
              if (position == edge.position()) {
                expressions.label(edge.from(), key).ifPresent(keys::add);
              }
            });
    return keys.isEmpty() ? "case at line " + line : "case " + String.join(", ", keys);
  }

  /** For each key of a switch, the position of its edge. */
  static SequencedMap<Integer, Integer> keys(AbstractInsnNode node) {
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

  private void add(
      Goal.Kind kind,
      AbstractInsnNode node,
      int line,
      String text,
      String outcome,
      List<ProbeFlow.Edge> edges) {
    BitSet probes = new BitSet();
    edges.forEach(
        edge -> flow.probes(edge).stream().forEach(probe -> probes.set(firstProbe + probe)));
    int index = method.instructions.indexOf(node);
    List<Integer> guards =
        dependence.edgesOf(index).stream()
            .filter(each -> each.source() != index)
            .flatMap(each -> number(method.instructions.get(each.source()), each.position()))
            .toList();
    goals.add(
        new Goal(
            kind,
            facts,
            firstEdges.getOrDefault(node, -1),
            line,
            text,
            outcome,
            probes,
            edges.stream().flatMap(each -> number(each.from(), each.position())).toList(),
            guards,
            !reachable.get(index)));
  }

  private Stream<Integer> number(AbstractInsnNode node, int position) {
    return Stream.ofNullable(firstEdges.get(node))
        .filter(_ -> position < ProbeFlow.successors(node).size())
        .map(first -> first + position);
  }

  private static int line(AbstractInsnNode node) {
    for (AbstractInsnNode each = node; each != null; each = each.getPrevious()) {
      if (each instanceof LineNumberNode number) {
        return number.line;
      }
    }
    return 0;
  }
}
