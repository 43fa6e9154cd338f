package org.farkas.search.portfolio;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.schedule.HeapWatch;
import org.farkas.schedule.TimeSliceScheduler;
import org.farkas.search.Effort;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.MeantInputs;
import org.farkas.search.random.RandomInputs;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;

/**
 * Boundary and random inputs, then one or several searches over one ledger. They take turns, as
 * many at a time as there are workers.
 */
public final class Portfolio {
  private final UnitTask task;

  private final List<Search.Factory> factories;
  private final SolverStatistics statistics = new SolverStatistics();
  private final Confirmer confirmer;

  private final List<Certificate> certificates = new ArrayList<>();

  private final TimeSliceScheduler<Search> scheduler;

  /**
   * @param workers threads that the searches may use, at least 1
   */
  public Portfolio(UnitTask task, List<Search.Factory> factories, int workers) {
    this(task, factories, workers, new HeapWatch());
  }

  Portfolio(UnitTask task, List<Search.Factory> factories, int workers, HeapWatch heap) {
    this.task = task;
    this.scheduler =
        new TimeSliceScheduler<>(
            task.ledger(),
            task.budget(),
            workers,
            heap,
            this::done,
            search -> certificates.addAll(search.certificates()));
    this.factories = List.copyOf(factories);
    this.confirmer = Confirmer.of(task);
  }

  /** Runs until everything is decided, nothing is left to try, or the budget ends. */
  public StrategyResult run() {
    return run(Strategy.RandomUse.FIRST);
  }

  /** The same, but random inputs are tried only when the searches stall. */
  public StrategyResult runSearchesFirst() {
    return run(Strategy.RandomUse.ON_STALL);
  }

  StrategyResult run(Strategy.RandomUse use) {
    return run(use, (_, _) -> {});
  }

  StrategyResult run(Strategy.RandomUse use, BiConsumer<Confirmer, SolverStatistics> afterwards) {
    try (scheduler) {
      task.seeds().forEach(confirmer::keep);
      if (task.precondition().isPresent()) {
        MeantInputs.confirmFirst(task, confirmer, statistics);
      }
      UnitTask own = task.with(scheduler.budget());
      RandomInputs random = new RandomInputs(own, confirmer);
      if (use == Strategy.RandomUse.FIRST) {
        random.begin();
      }
      factories.forEach(each -> scheduler.add(each.open(own, confirmer, statistics)));
      boolean complete =
          scheduler.run(use == Strategy.RandomUse.NEVER ? List.of() : List.of(random));
      scheduler.finish(Search::answerSideQuestions);
      if (complete) {
        continueWithoutSolvers();
      }
      afterwards.accept(confirmer, statistics);
      confirmer.creditReserve();
      scheduler.searches().forEach(Search::explainOpenTargets);
      confirmer.faults().addressRuns().explainOpenTargets();
      scheduler.explainLosses();
      OpenTexts.clarify(task.ledger(), !complete);
      return result(complete).withoutDoubtfulProofs(task.ledger());
    }
  }

  /** A target that is open because no solver can follow its path may still be found by running. */
  private void continueWithoutSolvers() {
    Ledger ledger = task.ledger();
    if (ledger.undecided().isEmpty()
        || scheduler.searches().stream().noneMatch(Search::onlyAssists)) {
      return;
    }
    scheduler.searches().forEach(Search::explainOpenTargets);
    Set<Target> left =
        ledger.undecided().stream()
            .filter(target -> !confirmer.holdsInReserve(target))
            .filter(
                target ->
                    ledger.verdict(target) instanceof Verdict.Open open
                        && (open.kind() == OpenReason.Kind.APPROXIMATION
                            || open.kind() == OpenReason.Kind.SOLVER_UNKNOWN))
            .collect(Collectors.toSet());
    scheduler.finish(search -> search.continueWith(left::contains, scheduler.budget()));
  }

  private boolean done() {
    return task.ledger().undecided().isEmpty() && !task.countPaths();
  }

  private StrategyResult result(boolean complete) {
    List<Search> searches = scheduler.searches();
    searches.forEach(search -> certificates.addAll(search.certificates()));

    Optional<StrategyResult.PathCounts> paths =
        searches.stream().flatMap(search -> search.pathCounts().stream()).findFirst();
    return new StrategyResult(
        confirmer.candidates(),
        confirmer.faults().findings(),
        confirmer.faults().requiredPreconditions(),
        confirmer.mismatches(),
        certificates,
        paths,
        searches.stream().flatMap(search -> search.refinement().stream()).findFirst(),
        complete,
        new Effort(
            statistics.queries(),
            statistics.millis(),
            confirmer.instructions() + searches.stream().mapToLong(Search::instructions).sum(),
            searches.stream().mapToLong(Search::states).sum(),
            confirmer.nativeRuns(),
            statistics.refutedByFallback()));
  }
}
