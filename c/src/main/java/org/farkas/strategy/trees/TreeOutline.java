package org.farkas.strategy.trees;

import org.farkas.expr.Bits;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import org.farkas.ir.Block;
import org.farkas.ir.CodePoint;
import java.util.Deque;
import org.farkas.expr.eval.Evaluator;
import org.farkas.source.FunctionInfo;
import java.util.HashSet;
import java.util.List;
import org.farkas.ir.MarkCall;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.TargetTree;
import org.farkas.search.UnitTask;
import org.farkas.model.Condition;
import org.farkas.solve.Answer;
import org.jspecify.annotations.NullMarked;

/** Describes a partial tree by the conditions of the source. Forks inside libraries are left out. */
@NullMarked
final class TreeOutline {
  private static final int MAX_STEPS = 120;
  private static final int MAX_JUMPS = 4;

  private final UnitTask task;

  TreeOutline(UnitTask task) {
    this.task = task;
  }

  private record Visit(TreeNode node, int depth, boolean taken) {}

  TargetTree of(PartialTree paths, int k, TreeSolver.Solution solution) {
    Set<TreeNode> inside = new HashSet<>();
    paths.leaves().forEach(leaf -> inside.addAll(leaf.node().path()));
    Optional<Evaluator> model =
        solution.answer() instanceof Answer.Sat sat && !solution.guessed()
            ? Optional.of(new Evaluator(sat.model()))
            : Optional.empty();
    List<TargetTree.Step> steps = new ArrayList<>();
    Deque<Visit> pending = new ArrayDeque<>();
    pending.push(new Visit(paths.leaves().getFirst().node().path().getFirst(), 0, true));
    while (!pending.isEmpty()) {
      Visit visit = pending.pop();
      TreeNode node = visit.node();
      boolean taken =
          visit.taken() && model.filter(each -> each.holdAll(node.constraints)).isPresent();
      Optional<TargetTree.Step> step = step(node, visit.depth(), taken);
      step.ifPresent(steps::add);
      node.children.reversed().stream()
          .filter(inside::contains)
          .forEach(
              child -> pending.push(new Visit(child, visit.depth() + (step.isEmpty() ? 0 : 1), taken)));
    }
    int listed = Math.min(MAX_STEPS, steps.size());
    return new TargetTree(
        k,
        paths.leaves().size(),
        model.isPresent(),
        List.copyOf(steps.subList(0, listed)),
        steps.size() - listed);
  }

  /** Each side of a condition begins with its mark; a side of a switch has none. */
  private Optional<TargetTree.Step> step(TreeNode node, int depth, boolean taken) {
    CodePoint start = node.stack.getLast();
    if (node.parent == null
        || node.parent.branch == null
        || task.source().function(start.function()).filter(FunctionInfo::defined).isEmpty()) {
      return Optional.empty();
    }
    List<Block> blocks =
        Objects.requireNonNull(task.module().functions().get(start.function())).blocks();
    Optional<MarkCall> mark =
        Stream.iterate(
                blocks.get(start.block()),
                each -> each.terminator() instanceof Terminator.Jump it ? blocks.get(it.target()) : each)
            .limit(MAX_JUMPS)
            .flatMap(block -> block.instructions().stream())
            .flatMap(each -> MarkCall.of(each).stream())
            .findFirst()
            .filter(each -> each.kind() == MarkCall.Kind.CONDITION);
    if (mark.isEmpty()) {
      return blocks.stream()
          .flatMap(each -> each.terminator() instanceof Terminator.Switch it ? Stream.of(it) : null)
          .filter(each -> each.successors().contains(start.block()))
          .findFirst()
          .map(it -> new TargetTree.Step(depth, it.where().line(), label(it, start.block()), taken));
    }
    Condition condition = task.source().conditions().get(mark.get().number() >> 1);
    String text = "`%s` %b".formatted(condition.text(), (mark.get().number() & 1) == 1);
    return Optional.of(new TargetTree.Step(depth, condition.where().line(), text, taken));
  }

  private static String label(Terminator.Switch choice, int block) {
    int bits = ((Type.Int) choice.operand().type()).bits();
    return choice.defaultTarget() == block
        ? "default"
        : choice.cases().stream()
            .filter(each -> each.target() == block)
            .map(each -> Bits.signed(each.value(), bits).toString())
            .collect(Collectors.joining(", ", "case ", ""));
  }
}
