package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.cfg.ControlDependence;
import org.farkas.cfg.DirectedGraph;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the goals of one method. */
@NullMarked
final class GoalFinder {
  private static final int MAX_NAMED = 2;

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
    Reachable.from(0, graph::successors).forEach(reachable::set);
  }

  /** Where an instruction lies: the edges that lead to it, and the start of its handler or -1. */
  private record Branch(Set<Integer> guards, int handler) {}

  /** Operations that read alike in one line of a branch, as in {@code a[i]++}, count as one. */
  private record Failure(Fault fault, int line, String text) {}

  List<Goal> goals(FaultEdges faults) {
    Set<Branch> throwing = new HashSet<>();
    for (AbstractInsnNode each : method.instructions) {
      if (!flow.counts(each)) {
        continue;
      }
      if (ProbeFlow.isBranch(each)) {
        branches(each);
      } else if (ProbeFlow.isExit(each) && !isRethrow(each)) {
        boolean raises = each.getOpcode() == Opcodes.ATHROW;
        if (raises) {
          throwing.add(branchOf(each));
        }
        add(
            raises ? Goal.Kind.THROW : Goal.Kind.RETURN,
            each,
            MethodCode.line(each),
            raises ? "throw" : "return",
            "",
            flow.copies(each, 0).toList());
      }
    }
    Stream.of(method.instructions.toArray())
        .filter(each -> flow.counts(each) && !faults.of(each).isEmpty())
        .collect(Collectors.groupingBy(this::branchOf, LinkedHashMap::new, Collectors.toList()))
        .forEach((branch, sites) -> failures(sites, faults, !throwing.contains(branch)));
    return goals;
  }

  /**
   * Adds the goals for the operations of one branch.
   *
   * @param escape false if a {@code throw} statement is the branch's exceptional exit
   */
  private void failures(List<AbstractInsnNode> sites, FaultEdges faults, boolean escape) {
    SequencedMap<Failure, List<Integer>> edges = new LinkedHashMap<>();
    for (AbstractInsnNode site : sites) {
      String text = expressions.operation(site);
      faults
          .of(site)
          .forEach(
              (fault, edge) ->
                  edges
                      .computeIfAbsent(
                          new Failure(fault, MethodCode.line(site), text), _ -> new ArrayList<>())
                      .add(edge));
    }
    AbstractInsnNode first = sites.getFirst();
    edges.forEach(
        (each, own) ->
            add(
                Goal.Kind.FAULT,
                first,
                each.line(),
                each.text(),
                each.fault().cause(),
                new BitSet(),
                own));
    if (escape) {
      List<String> texts = edges.keySet().stream().map(Failure::text).distinct().toList();
      add(
          Goal.Kind.ESCAPE,
          first,
          MethodCode.line(first),
          texts.stream().limit(MAX_NAMED).collect(Collectors.joining("; "))
              + (texts.size() > MAX_NAMED ? "; ..." : ""),
          "",
          new BitSet(),
          edges.values().stream().flatMap(List::stream).toList());
    }
  }

  private Branch branchOf(AbstractInsnNode node) {
    int index = method.instructions.indexOf(node);
    return new Branch(
        Set.copyOf(guards(index)),
        method.tryCatchBlocks.stream()
            .mapToInt(each -> method.instructions.indexOf(each.handler))
            .filter(start -> start <= index && !reachable.get(index))
            .max()
            .orElse(-1));
  }

  private static boolean isRethrow(AbstractInsnNode exit) {
    return exit.getOpcode() == Opcodes.ATHROW && exit.getPrevious().getOpcode() == Opcodes.ALOAD;
  }

  private void branches(AbstractInsnNode node) {
    List<List<ProbeFlow.Edge>> branches = flow.branches(node);
    for (int i = 0; i < branches.size() && branches.size() > 1; i++) {
      List<ProbeFlow.Edge> edges = branches.get(i);
      if (node instanceof JumpInsnNode && branches.size() == 2) {
        add(
            Goal.Kind.JUMP,
            node,
            MethodCode.line(node),
            expressions.condition(node),
            Boolean.toString(i == 0),
            edges);
      } else {
        ProbeFlow.Edge edge = edges.getFirst();
        int line =
            MethodCode.line(
                ProbeFlow.instructionAt(ProbeFlow.successors(edge.from()).get(edge.position())));
        add(Goal.Kind.CASE, node, line, expressions.selector(node), label(edge, line), edges);
      }
    }
  }

  private String label(ProbeFlow.Edge edge, int line) {
    if (edge.position() == 0) {
      return "default";
    }
    List<String> keys = new ArrayList<>();
    MethodCode.keys(edge.from())
        .forEach(
            (key, position) -> {
              if (position == edge.position()) {
                expressions.label(edge.from(), key).ifPresent(keys::add);
              }
            });
    return keys.isEmpty() ? "case at line " + line : "case " + String.join(", ", keys);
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
    add(
        kind,
        node,
        line,
        text,
        outcome,
        probes,
        edges.stream().flatMap(each -> number(each.from(), each.position())).toList());
  }

  private void add(
      Goal.Kind kind,
      AbstractInsnNode node,
      int line,
      String text,
      String outcome,
      BitSet probes,
      List<Integer> edges) {
    int index = method.instructions.indexOf(node);
    goals.add(
        new Goal(
            kind,
            facts,
            firstEdges.getOrDefault(node, -1),
            line,
            text,
            outcome,
            probes,
            edges,
            List.of(List.of(edges)),
            guards(index),
            !reachable.get(index)));
  }

  private List<Integer> guards(int index) {
    return dependence.edgesOf(index).stream()
        .filter(each -> each.source() != index)
        .flatMap(each -> number(method.instructions.get(each.source()), each.position()))
        .toList();
  }

  private Stream<Integer> number(AbstractInsnNode node, int position) {
    return Stream.ofNullable(firstEdges.get(node))
        .filter(_ -> position < ProbeFlow.successors(node).size())
        .map(first -> first + position);
  }
}
