package org.farkas.strategy.constraints;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.farkas.base.Budget;
import org.farkas.base.WorkLimit;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.unrolled.DecisionGraphs;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.solve.cp.ConstraintModel;
import org.farkas.solve.cp.DecisionGraph;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Solves the open targets over one unrolling, with growing input domains. A model holds all
 * decisions, but only the probes of one batch of targets. If there are several batches, the paths
 * are enumerated first: one path covers many probes, and its model needs none of them.
 */
@NullMarked
final class ConstraintRound {
  /** A relaxed model may give inputs that miss the target, so a few paths are tried. */
  private static final int MAX_CANDIDATES = 4;

  private static final int FAILURES_PER_MILLI = 4;
  private static final int PROBES_PER_BATCH = 200;

  /** The enumeration of paths gets the work of one target for each so many targets. */
  private static final int TARGETS_PER_SHARE = 16;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final UnrolledUnit unit;
  private final long targetMillis;
  private final Consumer<List<Target>> unsolved;
  private final Map<Target, List<Integer>> edges = new HashMap<>();

  /** The targets that were in no batch yet. */
  private final Deque<Target> later = new ArrayDeque<>();

  private final List<Target> batch = new ArrayList<>();

  /** The targets of the batch that the current model was not asked about yet. */
  private final Deque<Target> waiting = new ArrayDeque<>();

  private final Set<Target> solved = new HashSet<>();
  private @Nullable ConstraintModel model;
  private boolean enumerates;
  private boolean gaveUp;

  /**
   * Prepares the round.
   *
   * @param unsolved gets open targets for which a search has found no solution
   */
  ConstraintRound(
      UnitTask task,
      Confirmer confirmer,
      SolverStatistics statistics,
      UnrolledUnit unit,
      long targetMillis,
      Consumer<List<Target>> unsolved) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.unit = unit;
    this.targetMillis = targetMillis;
    this.unsolved = unsolved;
    Map<Observations, Set<Target>> satisfied = new HashMap<>();
    for (int edge = 0; edge < unit.outcomes().size(); edge++) {
      Observations shown = unit.outcomes().get(edge).shown();
      for (Target target : satisfied.computeIfAbsent(shown, task.ledger()::satisfiedBy)) {
        edges.computeIfAbsent(target, _ -> new ArrayList<>()).add(edge);
      }
    }
    // Later targets come first, because their tests also cover earlier ones.
    task.ledger().undecided().reversed().stream().filter(edges::containsKey).forEach(later::add);
    enumerates = later.stream().flatMap(each -> probes(each).stream()).count() > PROBES_PER_BATCH;
  }

  /** Does one search or builds one model; returns false if nothing is left to try. */
  boolean step() {
    if (enumerates) {
      enumerates = false;
      enumeratePaths();
    } else if (model == null) {
      return nextBatch();
    } else if (waiting.isEmpty()) {
      offerUnsolved();
      batch.stream().filter(this::open).forEach(waiting::add);
      model = waiting.isEmpty() ? null : model.wider().orElse(null);
    } else {
      Target target = waiting.remove();
      solve(model, target, true);
      if (!confirmer.holdsInReserve(target)) {
        solve(model, target, false);
      }
    }
    return true;
  }

  private void enumeratePaths() {
    Budget share = task.budget().slice(targetMillis * later.size() / TARGETS_PER_SHARE);
    ConstraintPaths.enumerate(
        DecisionGraphs.of(unit, _ -> false),
        false,
        share,
        each -> confirmer.confirm(unit.inputs(each)));
    unsolved.accept(task.ledger().undecided());
  }

  private boolean nextBatch() {
    batch.clear();
    Set<Integer> probes = new HashSet<>();
    while (!later.isEmpty() && probes.size() < PROBES_PER_BATCH) {
      Target target = later.remove();
      if (open(target)) {
        batch.add(target);
        probes.addAll(probes(target));
      }
    }
    if (batch.isEmpty()) {
      offerUnsolved();
      return false;
    }
    DecisionGraph graph = DecisionGraphs.of(unit, probes::contains);
    if (graph.size() <= ConstraintSearch.MAX_TERMS) {
      model = new ConstraintModel(graph, task.budget());
      waiting.clear();
      waiting.addAll(batch);
    }
    return true;
  }

  /** This includes the targets that the unrolling does not reach. */
  private void offerUnsolved() {
    Set<Target> unasked = Set.copyOf(later);
    unsolved.accept(
        task.ledger().undecided().stream()
            .filter(each -> !solved.contains(each) && !unasked.contains(each))
            .toList());
  }

  private boolean open(Target target) {
    return task.ledger().verdict(target) instanceof Verdict.Open;
  }

  private List<Integer> edges(Target target) {
    return edges.getOrDefault(target, List.of());
  }

  private List<Integer> probes(Target target) {
    return edges(target).stream().filter(unit::isProbe).toList();
  }

  private void solve(ConstraintModel program, Target target, boolean mustReturn) {
    WorkLimit limit = task.budget().work(targetMillis);
    int maxFailures = Math.toIntExact(FAILURES_PER_MILLI * targetMillis);
    Deque<Integer> left = new ArrayDeque<>(edges(target));
    int candidates = 0;
    while (!left.isEmpty() && candidates < MAX_CANDIDATES && open(target)) {
      int edge = left.remove();
      WorkLimit share = limit.atMostMillis(left.isEmpty() ? targetMillis : targetMillis / 3);
      Optional<ConstraintModel.Solution> found =
          program.solve(edge, mustReturn, maxFailures, share);
      statistics.query(share.spentNanos());
      gaveUp |= program.gaveUp();
      if (found.isPresent()) {
        confirmer.confirm(unit.inputs(found.get().inputs()));
        solved.add(target);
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
