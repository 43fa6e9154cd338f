package org.farkas.strategy.evolve;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.Dominators;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.PostDominators;
import org.farkas.criteria.Label;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Terminator;
import org.farkas.ir.Value;
import org.farkas.model.Decision;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * The outcomes of decisions and switches that every path to a block of one function has.
 *
 * <p>After a mark, clang branches on its result, on a constant (in C++), or on a phi of those. The
 * graph here has only the edges that these known values allow. Then a mark dominates the code that
 * its outcome leads to.
 */
@NullMarked
final class ControllingMarks {
  private static final int NO_BLOCK = -1;

  private final Function function;
  private final SourceModel source;
  private final Dominators dominators;
  private final PostDominators postDominators;
  private final DirectedGraph predecessors;
  private final Map<Integer, Instruction> definitions;

  ControllingMarks(Function function, SourceModel source) {
    this.function = function;
    this.source = source;
    this.definitions = function.definitions();
    DirectedGraph graph = DirectedGraph.of(function.blocks().stream().map(this::next).toList());
    this.dominators = Dominators.of(graph, FunctionGraph.ENTRY);
    this.postDominators = PostDominators.of(graph);
    this.predecessors = graph.reversed();
  }

  /** The outcomes, outermost first, without those that all paths have, such as a loop's end. */
  List<Label> of(int block) {
    List<Label> labels = new ArrayList<>();
    for (int at = block; dominators.reached(at) && at != FunctionGraph.ENTRY; ) {
      int above = dominators.immediateDominator(at).orElseThrow();
      if (onlyFrom(above, at) && !postDominators.postDominates(at, above)) {
        if (function.blocks().get(above).terminator() instanceof Terminator.Switch choice) {
          selected(function.blocks().get(above), choice, at).ifPresent(labels::add);
        } else if (at != block) {
          marked(function.blocks().get(at)).ifPresent(labels::add);
        }
      }
      at = above;
    }
    return labels.reversed();
  }

  private List<Integer> next(Block block) {
    return decided(block, NO_BLOCK)
        .map(List::of)
        .orElseGet(
            () ->
                block.terminator().successors().stream()
                    .map(to -> threaded(block, function.blocks().get(to)))
                    .toList());
  }

  /** Skips a block that only tests a phi of marks. */
  private int threaded(Block from, Block to) {
    return to.instructions().stream().allMatch(Instruction::pure)
        ? decided(to, from.index()).orElse(to.index())
        : to.index();
  }

  /** The only successor of a block whose branch is decided, when it is entered from another. */
  private Optional<Integer> decided(Block block, int from) {
    return block.terminator() instanceof Terminator.Branch branch
        ? truth(branch.condition(), block, from)
            .map(outcome -> outcome ? branch.whenTrue() : branch.whenFalse())
        : Optional.empty();
  }

  private Optional<Boolean> truth(Value value, Block block, int from) {
    for (Block.Phi phi : block.phis()) {
      if (phi.result().equals(value)) {
        return Optional.ofNullable(phi.incoming().get(from))
            .flatMap(incoming -> truth(incoming, block, NO_BLOCK));
      }
    }
    if (value instanceof Value.IntConstant constant) {
      return Optional.of(constant.bits() != 0);
    }
    Instruction definition =
        value instanceof Value.Register register ? definitions.get(register.index()) : null;
    return definition instanceof Instruction.Compare compare
            && compare.predicate() == Instruction.Predicate.NE
            && compare.right() instanceof Value.IntConstant zero
            && zero.bits() == 0
        ? truth(compare.left(), block, from)
        : Optional.ofNullable(definition).flatMap(MarkCall::of).flatMap(MarkCall::value);
  }

  private boolean onlyFrom(int above, int block) {
    for (int predecessor : predecessors.successors(block)) {
      if (predecessor != above
          && dominators.reached(predecessor)
          && !dominators.dominates(block, predecessor)) {
        return false;
      }
    }
    return true;
  }

  private Optional<Label> selected(Block from, Terminator.Switch choice, int to) {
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

  /** The outcome whose mark a block starts with. */
  private Optional<Label> marked(Block block) {
    return block.instructions().stream()
        .findFirst()
        .flatMap(MarkCall::of)
        .flatMap(mark -> mark.value().flatMap(outcome -> label(mark, outcome)));
  }

  private Optional<Label> label(MarkCall mark, boolean outcome) {
    int id = mark.number() >> 1;
    if (mark.kind() == MarkCall.Kind.END) {
      return Optional.of(new Label.DecisionOutcome(id, outcome));
    }
    Decision decision = source.decisions().get(source.conditions().get(id).decision());
    return decision.counts()
        ? Optional.of(new Label.ConditionOutcome(id, outcome, false))
        : Optional.empty();
  }
}
