package org.farkas.strategy.trees;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.reach.TargetReach;
import org.farkas.search.spi.Search;
import org.farkas.solve.Answer;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.ShapeGuess;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Solves the partial execution tree of each open target for k = 0, 1, 2 and so on. Guessed input
 * shapes grow between the rounds. If trees were too large to finish, all rounds start again with a
 * larger allowance. The search never marks a target infeasible.
 */
@NullMarked
public final class TreeSearch implements Search {
  private static final int FIRST_PARTS_PER_TREE = 3;

  /** A larger execution tree is dropped and expanded again, to bound the memory. */
  private static final long MAX_NODES = 40_000;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final TreeOptions options;
  private final TargetReach reach;
  private final FixedLoops loops;
  private final Optional<ProgramExport> export;
  private final Map<Target, Goal> goals = new HashMap<>();

  /** The targets of this round whose trees are still to be solved. */
  private final Deque<Target> waiting = new ArrayDeque<>();

  private ExecutionTree tree;
  private TreeSolver solver;
  private @Nullable Attempt attempt;
  private int k;

  /** Paths with fewer repeats were tried before with the same input shapes. */
  private int minRepeats;

  private long partsPerTree = FIRST_PARTS_PER_TREE;
  private boolean finished;
  private boolean released;
  private long droppedNodes;
  private long droppedInstructions;

  /** The tree that is being solved, with the number of parts that it has had. */
  private record Attempt(Goal goal, PathSelector selector, long parts) {}

  public TreeSearch(
      UnitTask task,
      Confirmer confirmer,
      SolverStatistics statistics,
      TreeOptions options,
      Optional<ProgramExport> export) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.options = options;
    reach = new TargetReach(task.module(), task.source());
    loops = new FixedLoops(task, reach.points(), options.loopCounts());
    this.export = export;
    tree = new ExecutionTree(task, statistics, loops, FirstGuess.of(task));
    solver = new TreeSolver(tree, options.backend(), task.budget(), statistics);
    waiting.addAll(task.ledger().undecided());
  }

  @Override
  public boolean advance(Budget budget) {
    while (!finished && !budget.exhausted() && !task.ledger().undecided().isEmpty()) {
      if (attempt != null) {
        solvePart(attempt);
      } else if (waiting.isEmpty()) {
        nextRound();
      } else {
        start(goal(waiting.remove()), minRepeats);
      }
    }
    return !finished;
  }

  private Goal goal(Target target) {
    return goals.computeIfAbsent(target, _ -> new Goal(target, reach));
  }

  private void start(Goal goal, int fewestRepeats) {
    goal.startTree();
    attempt = new Attempt(goal, new PathSelector(tree, goal, fewestRepeats, k), 0);
  }

  private void solvePart(Attempt current) {
    attempt = null;
    Goal goal = current.goal();
    if (!task.ledger().undecided().contains(goal.target())) {
      return;
    }
    PathSelector selector = current.selector();
    Optional<PartialTree> paths = selector.next(task.budget());
    if (paths.isPresent() && solve(goal, paths.get(), selector.finished())) {
      if (task.ledger().covered(goal.target())) {
        return;
      }
      if (!goal.needsCleanEnd()) {
        goal.requireCleanEnd();
        start(goal, 0);
        return;
      }
    }
    boolean full = tree.nodes() > MAX_NODES;
    if (!selector.finished()) {
      if (current.parts() + 1 < partsPerTree && !full) {
        attempt = new Attempt(goal, selector, current.parts() + 1);
      } else {
        goal.setMorePaths(true);
      }
    }
    if (full) {
      replaceTree(tree.guess());
    }
  }

  /** Returns whether the paths have a solution, which is then run as a test. */
  private boolean solve(Goal goal, PartialTree paths, boolean lastPart) {
    TreeSolver.Solution solution = solver.solve(paths);
    export.ifPresent(
        files ->
            solution
                .program()
                .ifPresent(
                    program -> files.write(goal.target(), k, paths, program, solution.answer())));
    task.ledger()
        .explain(goal.target(), new TreeOutline(task, goal.target()).of(paths, k, solution));
    switch (solution.answer()) {
      case Answer.Sat sat -> {
        confirmer.confirm(tree.inputs(sat.model()));
        if (!solution.guessed() || task.ledger().covered(goal.target())) {
          return true;
        }
        String cause =
            solution.nonLinear()
                ? "paths to it have non-linear conditions"
                : "floating-point rounding defeats the solution of its linear program";
        goal.note(
            new OpenReason.SolverUnknown(cause + "; try --tree-solver smt"), SourceSpan.UNKNOWN);
      }
      case Answer.Unsat _ -> {}
      case Answer.Unknown unknown ->
          goal.note(
              new OpenReason.SolverUnknown(
                  "the solver gave no answer for a tree: " + unknown.detail()),
              SourceSpan.UNKNOWN);
    }
    if (!lastPart) {
      solver.prune(paths);
    }
    return false;
  }

  private void nextRound() {
    List<Goal> open = task.ledger().undecided().stream().map(this::goal).toList();
    boolean deeper = k < options.maxRepeats() && open.stream().anyMatch(Goal::hasMoreRepeats);
    List<Assumption> blocking = new ArrayList<>();
    open.forEach(goal -> blocking.addAll(goal.bounds()));
    if (!deeper) {
      blocking.addAll(tree.entryGuesses());
    }
    Optional<ShapeGuess> grown = tree.grown(blocking);
    if (deeper || grown.isPresent()) {
      k += deeper ? 1 : 0;
      minRepeats = grown.isPresent() ? 0 : k;
      grown.ifPresent(this::replaceTree);
    } else if (open.stream().anyMatch(Goal::hasMorePaths)) {
      k = 0;
      minRepeats = 0;
      partsPerTree = Math.min(4 * partsPerTree, Integer.MAX_VALUE);
      open.forEach(goal -> goal.setMorePaths(false));
    } else {
      finished = true;
      return;
    }
    open.forEach(goal -> waiting.add(goal.target()));
  }

  private void replaceTree(ShapeGuess guess) {
    ExecutionTree next = new ExecutionTree(task, statistics, loops, guess);
    droppedNodes += tree.nodes();
    droppedInstructions += tree.instructions();
    tree.close();
    tree = next;
    solver = new TreeSolver(tree, options.backend(), task.budget(), statistics);
  }

  @Override
  public boolean release() {
    released = !finished;
    finished = true;
    attempt = null;
    tree.root().children = List.of();
    return released;
  }

  @Override
  public void explainOpenTargets() {
    Ledger ledger = task.ledger();
    Map<Target, String> mismatched = confirmer.mismatchedTargets();
    for (Target target : ledger.undecided()) {
      if (ledger.verdict(target) instanceof Verdict.Open open && open.lacksCause()) {
        Verdict.Open verdict = goal(target).verdict(k);
        String mismatch = mismatched.get(target);
        if (mismatch != null) {
          ledger.markOpen(target, new OpenReason.NativeMismatch(mismatch), SourceSpan.UNKNOWN);
        } else if ((finished && !released)
            || (!verdict.lacksCause() && verdict.kind() != OpenReason.Kind.BOUND)) {
          ledger.markOpen(target, verdict.reason(), verdict.where());
        } else {
          ledger.markOpen(
              target,
              new OpenReason.OutOfBudget("time ran out before all its trees were solved"),
              SourceSpan.UNKNOWN);
        }
      }
    }
  }

  @Override
  public long states() {
    return droppedNodes + tree.nodes();
  }

  @Override
  public long instructions() {
    return droppedInstructions + tree.instructions();
  }

  @Override
  public void close() {
    tree.close();
  }
}
