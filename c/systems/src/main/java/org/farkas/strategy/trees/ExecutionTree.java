package org.farkas.strategy.trees;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.Alternative;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathConstraint;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.State;
import org.farkas.exec.machine.StepResult;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.CodePoint;
import org.farkas.model.Assumption;
import org.farkas.search.Blocker;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.entry.GuessGrowth;
import org.farkas.search.entry.UnitEntrance;
import org.farkas.search.reach.ProofObstacles;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ShapeGuess;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/**
 * The execution tree of a unit over one layout of its inputs, expanded on demand. The partial trees
 * of all targets are parts of it, so the machine runs each path prefix once. No solver is asked
 * here: only conditions that fold to a constant cut paths off.
 */
@NullMarked
final class ExecutionTree implements AutoCloseable {
  private static final long MAX_PATH_INSTRUCTIONS = 2_000_000;
  private static final long SHORT_RUN_INSTRUCTIONS = 5_000;
  private static final int MAX_DEPTH = 2_000;
  private static final int REPORTED_DECISIONS = 6;

  private final UnitTask task;
  private final FixedLoops loops;
  private final ShapeGuess guess;
  private final TermContext terms = Simplifications.newContext();
  private final Machine machine;
  private final Solver solver;
  private final UnitEntrance entrance;
  private final TreeNode root;
  private final Map<Trace, List<Target>> targetsByEvent = new HashMap<>();
  private final Map<Branch, Branch> branches = new HashMap<>();

  /** What the node that is being expanded has satisfied. */
  private final Set<TreeNode.Hit> hits = new LinkedHashSet<>();

  private final List<Trace> decisions = new ArrayList<>();

  /** The fixed loops of that node; empty if it broke a count, or if no node is being expanded. */
  private Optional<FixedLoops.Progress> progress = Optional.empty();

  private long nodes;
  private long instructions;

  /** A branch instruction in its calling context, and in one iteration of each fixed loop. */
  private record Branch(List<CodePoint> context, Object iterations) {}

  ExecutionTree(UnitTask task, SolverStatistics statistics, FixedLoops loops, ShapeGuess guess) {
    this.task = task;
    this.loops = loops;
    this.guess = guess;
    machine = task.machine(terms);
    solver = task.solvers().open(terms, statistics);
    InputLayout layout = task.layout(guess);
    entrance = UnitEntrance.of(task, machine, layout, guess.sharing(), terms, solver);
    machine.followManyPaths(this::reached);
    State entry = entrance.at(Assignment.EMPTY);
    root =
        new TreeNode(
            null, entry.stack(), 0, new TreeNode.Start(() -> entry, FixedLoops.Progress.NONE));
  }

  TreeNode root() {
    return root;
  }

  TermContext terms() {
    return terms;
  }

  /** The SMT solver chain over {@link #terms}. */
  Solver solver() {
    return solver;
  }

  ShapeGuess guess() {
    return guess;
  }

  long nodes() {
    return nodes;
  }

  long instructions() {
    return instructions;
  }

  private void reached(State state, Trace event, Optional<Term> when) {
    progress = progress.flatMap(before -> loops.after(before, state, event));
    if (when.isEmpty() && decisions.size() < REPORTED_DECISIONS) {
      decisions.add(event);
    }
    if (progress.isPresent()) {
      targetsByEvent
          .computeIfAbsent(event, _ -> task.ledger().preview(event).newlyCovered())
          .forEach(target -> hits.add(new TreeNode.Hit(target, when)));
    }
  }

  /** Runs the code of a node, unless that was done before. */
  void expand(TreeNode node) {
    TreeNode.Start start = node.start;
    if (start == null) {
      return;
    }
    node.start = null;
    nodes++;
    hits.clear();
    decisions.clear();
    progress = Optional.of(start.loops());
    State state = start.state().get();
    StepResult result = node.depth < MAX_DEPTH ? run(state) : new StepResult.Paused();
    List<PathConstraint> path = state.pathCondition();
    node.pathLength = result instanceof StepResult.Forked ? path.size() - 1 : path.size();
    node.constraints =
        PathConstraint.terms(
            path.subList(node.parent == null ? 0 : node.parent.pathLength, node.pathLength));
    node.hits = List.copyOf(hits);
    node.decisions = List.copyOf(decisions);
    if (progress.isPresent()) {
      switch (result) {
        case StepResult.Forked forked -> fork(node, state, forked.alternatives(), progress.get());
        case StepResult.Ended ended -> {
          node.end = Optional.of(ended.end());
          if (ended.end() instanceof PathEnd.Bound bound) {
            node.bounds = List.of(bound.assumption());
          }
        }
        case StepResult.Paused _ ->
            node.end =
                Optional.of(
                    new PathEnd.Cut(
                        PathEnd.Limit.INSTRUCTIONS, "a path to it is too long", state.where()));
      }
    }
    progress = Optional.empty();
  }

  private StepResult run(State state) {
    long before = state.instructions();
    StepResult result = machine.run(state, SHORT_RUN_INSTRUCTIONS);
    if (result instanceof StepResult.Paused) {
      // Contradictory conditions often make a loop endless, and no solver has ruled them out.
      result = machine.lookForRepetition(state);
    }
    if (result instanceof StepResult.Paused) {
      result = machine.run(state, Math.max(1, MAX_PATH_INSTRUCTIONS - state.instructions()));
    }
    long executed = state.instructions() - before;
    instructions += executed;
    task.budget().spend(Effort.STRAND_NANOS + executed * Effort.INSTRUCTION_NANOS);
    return result;
  }

  private void fork(
      TreeNode node, State state, List<Alternative> alternatives, FixedLoops.Progress iterations) {
    int repeats = node.repeats;
    Alternative first = alternatives.getFirst();
    // A fork inside an instruction, such as an overflow check, is no branch of the program.
    if (!first.target().equals(first.decision())) {
      Branch branch =
          branches.computeIfAbsent(
              new Branch(withoutRecursion(state.stack()), iterations.key()), key -> key);
      repeats =
          Math.max(
              repeats,
              (int) node.path().stream().filter(each -> branch.equals(each.branch)).count());
      node.branch = branch;
    }
    List<TreeNode> children = new ArrayList<>();
    List<Assumption> bounds = new ArrayList<>();
    children.add(
        new TreeNode(node, state.stack(), repeats, new TreeNode.Start(() -> state, iterations)));
    for (Alternative side : alternatives) {
      switch (side.kind()) {
        case BRANCH ->
            children.add(
                new TreeNode(
                    node,
                    side.stack(),
                    repeats,
                    new TreeNode.Start(() -> side.resume(Assignment.EMPTY), iterations)));
        case BOUND -> side.assumption().ifPresent(bounds::add);
        case UNDEFINED -> {}
      }
    }
    node.children = List.copyOf(children);
    node.bounds = List.copyOf(bounds);
  }

  /** The stack with its cycles cut out, so that a branch in a recursive call is a repeat. */
  private static List<CodePoint> withoutRecursion(List<CodePoint> stack) {
    List<CodePoint> context = new ArrayList<>();
    for (CodePoint frame : stack) {
      int earlier = context.stream().map(CodePoint::function).toList().indexOf(frame.function());
      if (earlier >= 0) {
        context.subList(earlier, context.size()).clear();
      }
      context.add(frame);
    }
    return context;
  }

  /** The test for a model. The unit is run to its end, because stubs add inputs when called. */
  InputVector inputs(Assignment model) {
    State state = entrance.at(model);
    int forks = 0;
    while (forks < 2 * MAX_DEPTH && run(state) instanceof StepResult.Forked) {
      forks++;
    }
    return state.inputs(model);
  }

  /** The guesses that cut no path off, but exclude inputs: string lengths and no aliasing. */
  List<Assumption> entryGuesses() {
    return Stream.concat(
            entrance.at(Assignment.EMPTY).guesses().stream().map(PathConstraint::assumption),
            ProofObstacles.sharing(machine, guess.sharing()).stream().map(Blocker::assumption))
        .flatMap(Optional::stream)
        .toList();
  }

  /** A guess that lifts these assumptions by one step; empty if none can be lifted. */
  Optional<ShapeGuess> grown(Collection<Assumption> blocking) {
    return GuessGrowth.grown(
        guess, entrance.layout(), blocking.stream().filter(each -> !each.fixedByUser()).toList());
  }

  @Override
  public void close() {
    solver.close();
  }
}
