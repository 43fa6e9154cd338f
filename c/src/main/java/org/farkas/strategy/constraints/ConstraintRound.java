package org.farkas.strategy.constraints;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.WorkLimit;
import org.farkas.criteria.Target;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.unrolled.DecisionGraphs;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.solve.cp.ConstraintModel;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/** Solves the open targets over one unrolling, with growing input domains. */
@NullMarked
final class ConstraintRound {
  /** A relaxed model may give inputs that miss the target, so a few paths are tried. */
  private static final int MAX_CANDIDATES = 4;

  private static final int FAILURES_PER_MILLI = 4;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final UnrolledUnit unit;
  private final long targetMillis;
  private final Map<Target, List<Integer>> edges = new HashMap<>();
  private final Deque<Target> waiting = new ArrayDeque<>();
  private ConstraintModel model;
  private boolean gaveUp;

  ConstraintRound(
      UnitTask task,
      Confirmer confirmer,
      SolverStatistics statistics,
      UnrolledUnit unit,
      long targetMillis) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.unit = unit;
    this.targetMillis = targetMillis;
    Map<Observations, Set<Target>> satisfied = new HashMap<>();
    for (int edge = 0; edge < unit.outcomes().size(); edge++) {
      Observations shown = unit.outcomes().get(edge).shown();
      for (Target target : satisfied.computeIfAbsent(shown, task.ledger()::satisfiedBy)) {
        edges.computeIfAbsent(target, _ -> new ArrayList<>()).add(edge);
      }
    }
    model = new ConstraintModel(DecisionGraphs.of(unit), task.budget());
    waiting.addAll(open());
  }

  /** Later targets come first, because their tests also cover earlier ones. */
  private List<Target> open() {
    return task.ledger().undecided().reversed().stream().filter(edges::containsKey).toList();
  }

  /** Solves one target or widens the domains; returns false if nothing is left to try. */
  boolean step() {
    if (!waiting.isEmpty()) {
      Target target = waiting.remove();
      solve(target, true);
      if (!confirmer.holdsInReserve(target)) {
        solve(target, false);
      }
      return true;
    }
    waiting.addAll(open());
    Optional<ConstraintModel> wider = waiting.isEmpty() ? Optional.empty() : model.wider();
    wider.ifPresent(next -> model = next);
    return wider.isPresent();
  }

  private void solve(Target target, boolean mustReturn) {
    WorkLimit limit = task.budget().work(targetMillis);
    int maxFailures = Math.toIntExact(FAILURES_PER_MILLI * targetMillis);
    Deque<Integer> left = new ArrayDeque<>(edges.getOrDefault(target, List.of()));
    int candidates = 0;
    while (!left.isEmpty() && candidates < MAX_CANDIDATES && !task.ledger().covered(target)) {
      int edge = left.remove();
      WorkLimit share = limit.atMostMillis(left.isEmpty() ? targetMillis : targetMillis / 3);
      Optional<ConstraintModel.Solution> found = model.solve(edge, mustReturn, maxFailures, share);
      statistics.query(share.spentNanos());
      gaveUp |= model.gaveUp();
      if (found.isPresent()) {
        confirmer.confirm(unit.inputs(found.get().inputs()));
        candidates++;
        left.add(edge);
      }
    }
  }

  /** Whether more work for each target might find more. */
  boolean gaveUp() {
    return gaveUp;
  }
}
