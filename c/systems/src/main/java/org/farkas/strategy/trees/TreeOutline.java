package org.farkas.strategy.trees;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Target;
import org.farkas.criteria.TargetTree;
import org.farkas.expr.Bits;
import org.farkas.expr.eval.Evaluator;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Function;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.model.Decision;
import org.farkas.search.UnitTask;
import org.farkas.solve.Answer;
import org.farkas.source.FunctionInfo;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Observations;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/** Describes a partial tree by the decisions and switches of the source. */
@NullMarked
final class TreeOutline {
  private static final int MAX_STEPS = 120;

  private final UnitTask task;
  private final Target target;
  private final TraceReader reader;

  TreeOutline(UnitTask task, Target target) {
    this.task = task;
    this.target = target;
    this.reader = new TraceReader(task.source());
  }

  private record Visit(TreeNode node, int depth, boolean taken) {}

  private record Place(SourceSpan where, String text) {}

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
      int depth = visit.depth();
      for (Place place : places(node)) {
        steps.add(new TargetTree.Step(depth++, place.where().line(), place.text(), taken));
      }
      for (TreeNode child : node.children.reversed()) {
        if (inside.contains(child)) {
          pending.push(new Visit(child, depth, taken));
        }
      }
    }
    int listed = Math.min(MAX_STEPS, steps.size());
    return new TargetTree(
        k,
        paths.leaves().size(),
        model.isPresent(),
        List.copyOf(steps.subList(0, listed)),
        steps.size() - listed);
  }

  /** What happens in a node; in a leaf, up to the target. */
  private List<Place> places(TreeNode node) {
    List<Place> places = new ArrayList<>(chosenCase(node).stream().toList());
    for (Trace event : node.decisions) {
      Observations seen = reader.read(event);
      for (DecisionRow row : seen.rows()) {
        Decision decision = task.source().decisions().get(row.decision());
        String values = decision.conditions().size() > 1 ? " (" + row.pattern() + ")" : "";
        String text = "`%s` %b%s".formatted(decision.text(), row.outcome(), values);
        if (decision.counts()) {
          places.add(new Place(decision.where(), text));
        }
      }
      if (task.ledger().satisfiedBy(seen).contains(target)) {
        break;
      }
    }
    return places;
  }

  /** The first side of a fork still stands at the switch, and takes the case that no other does. */
  private Optional<Place> chosenCase(TreeNode node) {
    if (node.parent == null || node.parent.branch == null) {
      return Optional.empty();
    }
    List<TreeNode> sides = node.parent.children;
    CodePoint fork = sides.getFirst().stack.getLast();
    Function function = Objects.requireNonNull(task.module().functions().get(fork.function()));
    if (!(function.blocks().get(fork.block()).terminator() instanceof Terminator.Switch choice)
        || task.source().function(fork.function()).filter(FunctionInfo::defined).isEmpty()) {
      return Optional.empty();
    }
    Set<Integer> left = new LinkedHashSet<>(choice.successors());
    sides.stream().skip(1).forEach(side -> left.remove(side.stack.getLast().block()));
    return (node == sides.getFirst() ? left.stream() : Stream.of(node.stack.getLast().block()))
        .findFirst()
        .map(block -> new Place(choice.where(), label(choice, block)));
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
