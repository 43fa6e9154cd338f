package org.farkas.strategy.evolve;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.Dominators;
import org.farkas.cfg.FunctionGraph;
import org.farkas.criteria.Label;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Terminator;
import org.farkas.ir.Value;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/** The outcomes of decisions and switches that every path to a block of one function has. */
@NullMarked
final class ControllingMarks {
  private final Function function;
  private final SourceModel source;
  private final Dominators dominators;
  private final DirectedGraph predecessors;
  private final Map<Value, Instruction> instructions = new HashMap<>();
  private final Map<Value, Block.Phi> phis = new HashMap<>();

  ControllingMarks(Function function, SourceModel source) {
    this.function = function;
    this.source = source;
    DirectedGraph graph = FunctionGraph.of(function);
    this.dominators = Dominators.of(graph, FunctionGraph.ENTRY);
    this.predecessors = graph.reversed();
    for (Block block : function.blocks()) {
      block.phis().forEach(phi -> phis.put(phi.result(), phi));
      block
          .instructions()
          .forEach(each -> each.defines().ifPresent(result -> instructions.put(result, each)));
    }
  }

  /** The outcomes, outermost first. */
  List<Label> of(int block) {
    List<Label> labels = new ArrayList<>();
    for (int at = block; dominators.reached(at) && at != FunctionGraph.ENTRY; ) {
      int above = dominators.immediateDominator(at).orElseThrow();
      if (onlyFrom(above, at)) {
        edge(function.blocks().get(above), at).ifPresent(labels::add);
      }
      at = above;
    }
    return labels.reversed();
  }

  private boolean onlyFrom(int above, int block) {
    for (int predecessor : predecessors.successors(block)) {
      if (predecessor != above && !dominators.dominates(block, predecessor)) {
        return false;
      }
    }
    return true;
  }

  private Optional<Label> edge(Block from, int to) {
    if (from.terminator() instanceof Terminator.Branch branch) {
      return label(branch.condition(), branch.whenTrue() == to);
    }
    if (!(from.terminator() instanceof Terminator.Switch choice)) {
      return Optional.empty();
    }
    Optional<Long> value =
        choice.cases().stream()
            .filter(each -> each.target() == to)
            .map(each -> each.value().longValue())
            .findFirst();
    return from.instructions().reversed().stream()
        .flatMap(each -> MarkCall.of(each).stream())
        .filter(mark -> mark.kind() == MarkCall.Kind.SWITCH)
        .findFirst()
        .map(mark -> source.switches().get(mark.number()))
        .flatMap(
            info ->
                value
                    .or(info::valueOfNoLabel)
                    .map(each -> new Label.SwitchCase(info.id(), info.select(each))));
  }

  /** A branch tests the result of a mark: {@code (c ? mark(true) : mark(false)) != 0}. */
  private Optional<Label> label(Value tested, boolean outcome) {
    if (!(instructions.get(tested) instanceof Instruction.Compare compare
        && compare.predicate() == Instruction.Predicate.NE)) {
      return Optional.empty();
    }
    return Optional.ofNullable(phis.get(compare.left())).stream()
        .flatMap(phi -> phi.incoming().values().stream())
        .flatMap(value -> Stream.ofNullable(instructions.get(value)))
        .flatMap(each -> MarkCall.of(each).stream())
        .findFirst()
        .map(
            mark ->
                mark.kind() == MarkCall.Kind.END
                    ? new Label.DecisionOutcome(mark.number() >> 1, outcome)
                    : new Label.ConditionOutcome(mark.number() >> 1, outcome, false));
  }
}
