package org.farkas.search.portfolio;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.base.Activity;
import org.farkas.base.DebugLog;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.schedule.HeapWatch;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.TimeSliceScheduler;
import org.farkas.search.Effort;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.MeantInputs;
import org.farkas.search.examples.ExampleSearch;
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

  /** Whether a search has failed, so that the ledger may have proofs without a certificate. */
  private volatile boolean failed;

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
            task.ledger(), task.budget(), workers, heap, this::done, task.progress(), this::save);
    scheduler.expectPreparation(task.code().preparationMillis());
    this.factories = List.copyOf(factories);
    this.confirmer = Confirmer.of(task);
  }

  /** Runs until everything is decided, nothing is left to try, or the budget ends. */
  public StrategyResult run() {
    return run(Strategy.RandomUse.FIRST);
  }

  public StrategyResult run(Strategy.RandomUse use) {
    return run(use, (_, _) -> {});
  }

  StrategyResult run(Strategy.RandomUse use, BiConsumer<Confirmer, SolverStatistics> afterwards) {
    DebugLog.log("searches of %s start", task.function().name());
    try (var _ = Activity.SEARCH.start();
        scheduler) {
      Set<Target> provedBefore = proved(_ -> true);
      task.seeds().forEach(confirmer::keep);
      if (task.precondition().isPresent()) {
        MeantInputs.confirmFirst(task, confirmer, statistics);
      }
      UnitTask own = task.with(scheduler.budget());
      if (!task.known().examples().isEmpty() && !factories.isEmpty()) {
        optional(
            "the examples",
            () -> ExampleSearch.begin(own, confirmer, statistics).forEach(scheduler::add));
      }
      RandomInputs random = new RandomInputs(own, confirmer);
      if (use == Strategy.RandomUse.FIRST) {
        optional("a search", random::begin);
      }
      for (Search.Factory each : factories) {
        optional("a search", () -> scheduler.add(each.open(own, confirmer, statistics)));
      }
      boolean complete =
          scheduler.run(use == Strategy.RandomUse.NEVER ? List.of() : List.of(random));
      // Searches that lacked the time to start would have work in a longer pass.
      complete &= done() || task.code().affordsProof(task.budget());
      DebugLog.log(
          "searches of %s end%s", task.function().name(), complete ? "" : " with work left");
      if (scheduler.hasTimeToPrepare()) {
        scheduler.finish("the search for faults and preconditions", Search::answerSideQuestions);
      }
      if (complete) {
        continueWithoutSolvers();
      }
      afterwards.accept(confirmer, statistics);
      confirmer.creditReserve();
      explainOpenTargets();
      confirmer.explainOpenTargets();
      scheduler.explainLosses();
      OpenTexts.clarify(task.ledger(), !complete);
      scheduler.searches().forEach(search -> save(search, false));
      if (failed) {
        withdrawUncertified(provedBefore);
      }
      return result(complete).withoutDoubtfulProofs(task.ledger());
    }
  }

  private void optional(String step, Runnable work) {
    OptionalStep.run(step, task.progress(), work);
  }

  private void explainOpenTargets() {
    for (Search search : scheduler.searches()) {
      optional("the explanation of open targets", search::explainOpenTargets);
    }
  }

  private void save(Search search, boolean hasFailed) {
    Optional<List<Certificate>> saved =
        OptionalStep.get(
            "writing a certificate",
            task.progress(),
            hasFailed ? search::completedCertificates : search::certificates);
    saved.ifPresent(certificates::addAll);
    if (hasFailed || saved.isEmpty()) {
      failed = true;
    }
  }

  /** A proof that a failed search has left without its certificate is no proof. */
  private void withdrawUncertified(Set<Target> provedBefore) {
    Set<String> certified = certificates.stream().map(Certificate::id).collect(Collectors.toSet());
    Set<Target> uncertified = proved(id -> !certified.contains(id));
    uncertified.removeAll(provedBefore);
    task.ledger().withdrawProofs(uncertified::contains, TimeSliceScheduler.FAILED);
  }

  private Set<Target> proved(Predicate<String> certificate) {
    return task.ledger().targets().stream()
        .filter(
            target ->
                task.ledger().verdict(target) instanceof Verdict.Infeasible proof
                    && certificate.test(proof.certificate()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** A target that is open because no solver can follow its path may still be found by running. */
  private void continueWithoutSolvers() {
    Ledger ledger = task.ledger();
    if (ledger.undecided().isEmpty()
        || scheduler.searches().stream().noneMatch(Search::onlyAssists)) {
      return;
    }
    explainOpenTargets();
    Set<Target> left =
        ledger.undecided().stream()
            .filter(target -> !confirmer.holdsInReserve(target))
            .filter(
                target ->
                    ledger.verdict(target) instanceof Verdict.Open open
                        && (open.kind() == OpenReason.Kind.APPROXIMATION
                            || open.kind() == OpenReason.Kind.SOLVER_UNKNOWN))
            .collect(Collectors.toSet());
    scheduler.finish("a search", search -> search.continueWith(left::contains, scheduler.budget()));
  }

  private boolean done() {
    return task.ledger().undecided().isEmpty() && !task.countPaths();
  }

  private StrategyResult result(boolean complete) {
    List<Search> searches = scheduler.searches();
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
