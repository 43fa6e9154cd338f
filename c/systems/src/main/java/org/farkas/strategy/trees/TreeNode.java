package org.farkas.strategy.trees;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.State;
import org.farkas.expr.Term;
import org.farkas.ir.CodePoint;
import org.farkas.model.Assumption;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A node of the execution tree: the code that runs from one fork on the inputs to the next. It
 * holds a machine state until {@link ExecutionTree#expand} has run that code.
 */
@NullMarked
final class TreeNode {
  final @Nullable TreeNode parent;
  final int depth;

  /** The call stack at the start of the node. */
  final List<CodePoint> stack;

  /** The most times that the path to this node has repeated one branch. */
  final int repeats;

  /** What the node adds to the path condition. */
  List<Term> constraints = List.of();

  List<Hit> hits = List.of();
  List<TreeNode> children = List.of();

  /** The first decisions that end in the node, for the report. */
  List<Trace> decisions = List.of();

  /** Guesses about the shape of the inputs that end paths at this node. */
  List<Assumption> bounds = List.of();

  Optional<PathEnd> end = Optional.empty();

  /** The branch at the end of the node, if it forks at one. */
  @Nullable Object branch;

  /** The start of the node; null after the expansion. */
  @Nullable Start start;

  /** The length of the path condition at the end of the node. */
  int pathLength;

  Feasibility feasibility = Feasibility.UNKNOWN;

  /** What the solver has said of the path to this node. */
  enum Feasibility {
    UNKNOWN,
    SOLVABLE,
    UNSOLVABLE
  }

  /** A target is satisfied in the node, if a further condition holds. */
  record Hit(Target target, Optional<Term> when) {}

  record Start(Supplier<State> state, FixedLoops.Progress loops) {}

  TreeNode(@Nullable TreeNode parent, List<CodePoint> stack, int repeats, Start start) {
    this.parent = parent;
    this.depth = parent == null ? 0 : parent.depth + 1;
    this.stack = stack;
    this.repeats = repeats;
    this.start = start;
  }

  /** The nodes from the root to this one. */
  List<TreeNode> path() {
    List<TreeNode> path = new ArrayList<>(depth + 1);
    for (TreeNode node = this; node != null; node = node.parent) {
      path.add(node);
    }
    return path.reversed();
  }

  /** Whether the solver has found no inputs for a prefix of the path to this node. */
  boolean unsolvable() {
    for (TreeNode node = this; node != null; node = node.parent) {
      if (node.feasibility == Feasibility.UNSOLVABLE) {
        return true;
      }
    }
    return false;
  }
}
