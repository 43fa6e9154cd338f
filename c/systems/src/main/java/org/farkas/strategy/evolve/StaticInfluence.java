package org.farkas.strategy.evolve;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.farkas.base.Reachable;
import org.farkas.cfg.ControlDependence;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.Dominators;
import org.farkas.cfg.FunctionGraph;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Operands;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.search.UnitTask;
import org.farkas.testcase.DistanceRunner.OfCondition;
import org.farkas.testcase.DistanceRunner.OfSwitch;
import org.farkas.testcase.DistanceRunner.Outcome;
import org.jspecify.annotations.NullMarked;

/**
 * The influence matrix from the code (Sakti, 2014, chapter 7): a backward slice from each condition
 * to the unit's parameters. A variable also depends on the conditions that choose among its
 * definitions. The slice passes through calls, but not through memory.
 */
@NullMarked
final class StaticInfluence {
  private final UnitTask task;

  /** What each register, result and mark depends on. */
  private final Map<Node, List<Node>> sources = new HashMap<>();

  private sealed interface Node {}

  private record Operand(String function, Value value) implements Node {}

  private record Result(String function) implements Node {}

  private record Mark(MarkCall call) implements Node {}

  private record Memory() implements Node {}

  StaticInfluence(UnitTask task) {
    this.task = task;
    task.functions().stream()
        .map(task.module().functions()::get)
        .filter(function -> function != null && !function.declaration())
        .forEach(this::add);
  }

  /** The indices of the parameters that decide an outcome; empty if memory does so too. */
  Optional<Set<Integer>> parameters(Outcome outcome) {
    MarkCall mark =
        switch (outcome) {
          case OfCondition each -> new MarkCall(MarkCall.Kind.CONDITION, 2 * each.condition() + 1);
          case OfSwitch each -> new MarkCall(MarkCall.Kind.SWITCH, each.switchId());
        };
    Set<Node> slice =
        Reachable.fromAll(
            List.of(new Mark(mark)), node -> sources.getOrDefault(node, List.of()).stream());
    Function unit = task.module().functions().get(task.function().name());
    // A structure that is passed or returned by value shifts the parameters of the IR.
    if (unit == null
        || unit.parameters().size() != task.function().parameters().size()
        || slice.contains(new Memory())) {
      return Optional.empty();
    }
    Set<Integer> indices = new TreeSet<>();
    for (int i = 0; i < unit.parameters().size(); i++) {
      if (slice.contains(new Operand(unit.name(), unit.parameters().get(i)))) {
        indices.add(i);
      }
    }
    return Optional.of(indices);
  }

  private void add(Function function) {
    DirectedGraph graph = FunctionGraph.of(function);
    DirectedGraph predecessors = graph.reversed();
    ControlDependence dependence = ControlDependence.of(graph);
    Dominators dominators = Dominators.of(graph, FunctionGraph.ENTRY);
    for (Block block : function.blocks()) {
      for (Block.Phi phi : block.phis()) {
        Node result = new Operand(function.name(), phi.result());
        link(result, function, List.copyOf(phi.incoming().values()));
        int top = dominators.immediateDominator(block.index()).orElse(block.index());
        Set<Integer> choosers =
            Reachable.fromAll(
                phi.incoming().keySet(),
                from ->
                    dependence.edgesOf(from).stream()
                        .map(ControlDependence.Edge::source)
                        .filter(each -> dominators.dominates(top, each)));
        choosers.forEach(each -> linkToTest(result, function, each));
      }
      for (Instruction instruction : block.instructions()) {
        Optional<MarkCall> mark = MarkCall.of(instruction);
        if (mark.isEmpty()) {
          add(function, instruction);
        } else if (mark.get().kind() == MarkCall.Kind.SWITCH) {
          link(new Mark(mark.get()), function, Operands.of(instruction));
        } else {
          predecessors
              .successors(block.index())
              .forEach(each -> linkToTest(new Mark(mark.get()), function, each));
        }
      }
      if (block.terminator() instanceof Terminator.Return exit) {
        link(new Result(function.name()), function, exit.value().stream().toList());
      }
    }
  }

  private void add(Function function, Instruction instruction) {
    Optional<Node> result = instruction.defines().map(each -> new Operand(function.name(), each));
    Function callee =
        instruction instanceof Instruction.Call call
                && call.callee() instanceof Value.FunctionAddress address
            ? task.module().functions().get(address.name())
            : null;
    if (instruction instanceof Instruction.Call call && callee != null && !callee.declaration()) {
      for (int i = 0; i < Math.min(callee.parameters().size(), call.arguments().size()); i++) {
        link(
            new Operand(callee.name(), callee.parameters().get(i)),
            function,
            List.of(call.arguments().get(i)));
      }
      result.ifPresent(each -> sourcesOf(each).add(new Result(callee.name())));
    } else if (readsMemory(instruction)) {
      result.ifPresent(each -> sourcesOf(each).add(new Memory()));
    } else {
      result.ifPresent(each -> link(each, function, Operands.of(instruction)));
    }
  }

  /** A library function of numbers, such as {@code pow}, is taken to depend on those alone. */
  private static boolean readsMemory(Instruction instruction) {
    return instruction instanceof Instruction.Call call
        ? !(call.callee() instanceof Value.FunctionAddress)
            || call.arguments().isEmpty()
            || call.arguments().stream().anyMatch(each -> each.type() instanceof Type.Pointer)
        : instruction instanceof Instruction.Load || instruction instanceof Instruction.Unsupported;
  }

  private void linkToTest(Node node, Function function, int block) {
    link(node, function, Operands.of(function.blocks().get(block).terminator()));
  }

  private void link(Node node, Function function, List<Value> values) {
    values.forEach(each -> sourcesOf(node).add(new Operand(function.name(), each)));
  }

  private List<Node> sourcesOf(Node node) {
    return sources.computeIfAbsent(node, _ -> new ArrayList<>());
  }
}
