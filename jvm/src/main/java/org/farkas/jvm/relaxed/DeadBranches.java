package org.farkas.jvm.relaxed;

import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.LoopFact;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.classes.TypeHierarchy;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/**
 * Proves that no call takes some of a unit's branches. Goals are named by their numbers in the
 * unit. A branch that JaCoCo merges from several edges, as in the copies of a {@code finally}
 * block, is dead only if all of them are.
 */
@NullMarked
public final class DeadBranches {
  /** One query may take this part of the time that is left. */
  private static final int QUERY_SHARE = 4;

  private final List<Goal> goals;
  private final TypeHierarchy types;
  private final Progress progress;
  private final SortedMap<Integer, List<LoopFact>> proved = new TreeMap<>();
  private final BitSet decided = new BitSet();

  /**
   * Proves nothing yet.
   *
   * @param progress is told if the work on a method fails
   */
  public DeadBranches(ClassUnit unit, Progress progress) {
    this.goals = unit.goals();
    this.types = new TypeHierarchy(unit.classPath());
    this.progress = progress;
  }

  /** By dead branch, the loop facts that its proof uses. */
  public SortedMap<Integer, List<LoopFact>> proved() {
    return Collections.unmodifiableSortedMap(proved);
  }

  /** Tries the branches among these goals that no earlier call has decided. */
  public void prove(BitSet open, Budget budget) {
    examine(open, budget, (_, _) -> {});
  }

  /** The same; also returns arguments for the other branches, if they depend on any. */
  public Map<Integer, Arguments> proveOrSolve(BitSet open, Budget budget) {
    Map<Integer, Arguments> solved = new TreeMap<>();
    examine(
        open,
        budget,
        (prover, goal) ->
            prover.arguments(goals.get(goal)).ifPresent(each -> solved.put(goal, each)));
    return solved;
  }

  private void examine(BitSet open, Budget budget, BiConsumer<BranchProver, Integer> satisfiable) {
    Map<MethodFacts, List<Integer>> byMethod =
        open.stream()
            .filter(goal -> goal < goals.size() && !decided.get(goal))
            .filter(goal -> goals.get(goal).isProvable())
            .boxed()
            .collect(
                Collectors.groupingBy(
                    goal -> goals.get(goal).method(), LinkedHashMap::new, Collectors.toList()));
    int left = byMethod.size();
    for (Map.Entry<MethodFacts, List<Integer>> each : byMethod.entrySet()) {
      // Most methods need little time, so a hard one may take more than an equal share.
      Budget share = budget.slice(budget.remainingMillis() / Math.min(left--, 2));
      if (!share.exhausted()) {
        OptionalStep.run(
            "the proof of dead branches in " + each.getKey().title(),
            progress,
            () ->
                OverApproximation.of(each.getKey(), types, share)
                    .ifPresent(model -> examine(model, each.getValue(), share, satisfiable)));
      }
    }
    DebugLog.log("%d branches are dead; %d were decided", proved.size(), decided.cardinality());
  }

  private void examine(
      OverApproximation model,
      List<Integer> branches,
      Budget budget,
      BiConsumer<BranchProver, Integer> satisfiable) {
    BranchProver prover =
        new BranchProver(model, () -> budget.work(budget.remainingMillis() / QUERY_SHARE));
    for (int goal : branches) {
      switch (prover.decide(goals.get(goal))) {
        case BranchProver.Dead dead -> {
          decided.set(goal);
          proved.put(goal, dead.facts());
        }
        case BranchProver.Satisfiable _ -> {
          decided.set(goal);
          satisfiable.accept(prover, goal);
        }
        case BranchProver.Unknown _ -> {}
      }
    }
  }

  /**
   * Compares the proofs with the goals that runs have covered.
   *
   * @throws DiagnosticException category INTERNAL, if one of them is proved
   */
  public void checkAgainst(Set<Integer> covered) {
    for (int number : proved.keySet()) {
      if (covered.contains(number)) {
        Goal goal = goals.get(number);
        throw DiagnosticException.internal(
            "verdict-contradiction",
            "line %d of %s: `%s` %s is proved infeasible, but a run covers it"
                .formatted(goal.line(), goal.method().title(), goal.text(), goal.outcome()));
      }
    }
  }
}
