package org.farkas.search.concolic;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.farkas.base.Budget;
import org.farkas.cfg.PostDominators;
import org.farkas.exec.machine.Alternative;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathConstraint;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.State;
import org.farkas.exec.machine.StepResult;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.ir.Block;
import org.farkas.ir.CodePoint;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Terminator;
import org.farkas.model.Decision;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the machine block by block and records the steps of one path.
 *
 * <p>Dynamic control dependence is kept on a stack: a branch opens a region that ends at its
 * immediate post-dominator, or when its function returns (Xin and Zhang, ISSTA 2007). The branch
 * that follows a marked condition counts as that condition's, so decisions behave as nested ifs.
 */
@NullMarked
final class PathRecorder {
  private static final int MAX_STEPS = 2_000;
  private static final long MAX_INSTRUCTIONS = 400_000;

  /** One lookup in a table can make hundreds of terms, so a checksum makes millions. */
  private static final int MAX_NEW_TERMS = 100_000;

  /** Code that runs only because of a step: it ends at a block of the frame at a depth. */
  private record Region(int step, int depth, int endBlock) {
    boolean endsAt(List<CodePoint> stack) {
      return depth > stack.size() || (depth == stack.size() && endBlock == stack.getLast().block());
    }
  }

  private final UnitTask task;
  private final Machine machine;
  private final TermContext terms;
  private final Function<String, PostDominators> postDominators;
  private final List<Step> steps = new ArrayList<>();
  private final Deque<Region> regions = new ArrayDeque<>();

  /** By call depth and decision, the step of the latest condition. */
  private final Map<List<Integer>, Integer> latest = new HashMap<>();

  /** The step that decides the next branch of the current frame. */
  private int deciding = Step.NONE;

  PathRecorder(
      UnitTask task,
      Machine machine,
      TermContext terms,
      Function<String, PostDominators> postDominators) {
    this.task = task;
    this.machine = machine;
    this.terms = terms;
    this.postDominators = postDominators;
  }

  ConcolicPath record(State state, Budget budget) {
    List<Term> entry = state.pathCondition().stream().map(PathConstraint::term).toList();
    Optional<PathEnd> end = Optional.empty();
    List<CodePoint> before = state.stack();
    boolean branched = false;
    int termLimit = terms.size() + MAX_NEW_TERMS;
    while (end.isEmpty()
        && steps.size() < MAX_STEPS
        && state.instructions() < MAX_INSTRUCTIONS
        && terms.size() < termLimit
        && !budget.exhausted()) {
      switch (machine.runToBlock(state)) {
        case StepResult.Forked forked -> branched = fork(state, forked.alternatives());
        case StepResult.Ended ended -> end = Optional.of(ended.end());
        case StepResult.Paused _ -> {
          List<CodePoint> now = state.stack();
          if (now.size() == before.size() && now.getLast().instruction() == 0) {
            enter(state, before.getLast(), now, branched);
          } else {
            deciding = Step.NONE;
          }
          close(now);
          before = now;
          branched = false;
        }
      }
    }
    budget.spend(state.instructions() * Effort.INSTRUCTION_NANOS);
    Assignment model = state.model();
    return new ConcolicPath(
        model, state.inputs(model), entry, List.copyOf(steps), state.trace(), end);
  }

  /** Adds the step of a fork, and says whether that is the branch at the end of a block. */
  private boolean fork(State state, List<Alternative> alternatives) {
    CodePoint at = alternatives.getFirst().decision();
    boolean last = at.instruction() == block(at).instructions().size();
    boolean isSwitch = last && block(at).terminator() instanceof Terminator.Switch;
    List<Step.Way> others =
        alternatives.stream()
            .filter(each -> each.kind() == Alternative.Kind.BRANCH)
            .map(each -> new Step.Way(each.constraint(), each.target(), isSwitch))
            .toList();
    Term taken = state.pathCondition().getLast().term();
    steps.add(new Step(parent(), taken, others, state.traceLength(), Optional.empty()));
    return last && !others.isEmpty();
  }

  /** The run has gone from one block to another; {@code branched} if the last step decided that. */
  private void enter(State state, CodePoint from, List<CodePoint> stack, boolean branched) {
    Terminator terminator = block(from).terminator();
    CodePoint to = stack.getLast();
    Optional<MarkCall> mark =
        block(to).instructions().stream()
            .findFirst()
            .flatMap(MarkCall::of)
            .filter(each -> each.kind() == MarkCall.Kind.CONDITION);
    if (mark.isPresent() && terminator instanceof Terminator.Branch branch) {
      Term tested = machine.integer(state, branch.condition());
      Term taken = to.block() == branch.whenTrue() ? tested : terms.not(tested);
      if (branched && steps.getLast().taken().equals(taken)) {
        steps.removeLast();
      }
      int other = to.block() == branch.whenTrue() ? branch.whenFalse() : branch.whenTrue();
      condition(state, mark.get(), taken, new CodePoint(to.function(), other, 0), stack.size());
    } else if (branched || (deciding != Step.NONE && terminator instanceof Terminator.Branch)) {
      int endBlock = postDominators.apply(from.function()).immediatePostDominator(from.block());
      regions.push(new Region(branched ? steps.size() - 1 : deciding, stack.size(), endBlock));
    }
  }

  private void condition(State state, MarkCall mark, Term taken, CodePoint other, int depth) {
    int id = mark.number() >> 1;
    Decision decision =
        task.source().decisions().get(task.source().conditions().get(id).decision());
    // A loop with a fixed count adds no levels. A condition that a fork has settled keeps its step.
    boolean settled = taken.isConstant() && decision.conditions().size() == 1;
    deciding = settled ? Step.NONE : steps.size();
    if (settled && (steps.isEmpty() || steps.getLast().condition().isPresent())) {
      return;
    }
    int position = decision.conditions().indexOf(id);
    Integer earlier = latest.put(List.of(depth, decision.id()), steps.size());
    int previous =
        earlier != null && steps.get(earlier).condition().orElseThrow().position() < position
            ? earlier
            : Step.NONE;
    Step.Evaluated evaluated =
        new Step.Evaluated(decision.id(), position, mark.value().orElseThrow(), previous);
    List<Step.Way> others =
        taken.isConstant() ? List.of() : List.of(new Step.Way(terms.not(taken), other, false));
    steps.add(new Step(parent(), taken, others, state.traceLength(), Optional.of(evaluated)));
  }

  private void close(List<CodePoint> stack) {
    while (!regions.isEmpty() && regions.getFirst().endsAt(stack)) {
      regions.pop();
    }
  }

  private int parent() {
    return regions.isEmpty() ? Step.NONE : regions.getFirst().step();
  }

  private Block block(CodePoint at) {
    return Objects.requireNonNull(task.module().functions().get(at.function()))
        .blocks()
        .get(at.block());
  }
}
