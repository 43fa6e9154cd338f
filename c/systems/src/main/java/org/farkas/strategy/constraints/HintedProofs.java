package org.farkas.strategy.constraints;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.search.Effort;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.portfolio.Strategy;
import org.farkas.solve.chain.SolverStatistics;
import org.jspecify.annotations.NullMarked;

/**
 * Hands the targets without a solution to provers. "No solution" is only a hint, because the model
 * has small domains and a bounded unrolling. The provers work on a ledger of their own, and only
 * their certificates are kept, so every test of the strategy comes from the constraint solver.
 */
@NullMarked
final class HintedProofs {
  private static final long MIN_MILLIS = 200;

  private static final OpenReason REACHABLE =
      new OpenReason.SolverUnknown(
          "an input reaches it, but the constraint search found none; try the default strategy");

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final List<Strategy> provers;
  private final long startMillis;

  /** The provers may take this much more time than the constraint search has taken. */
  private final long leadMillis;

  private final Set<Target> hints = new HashSet<>();
  private final Map<Target, OpenReason> reasons = new HashMap<>();
  private final List<Certificate> certificates = new ArrayList<>();
  private long spentMillis;

  /** The least time with which another run can prove more. */
  private long neededMillis = MIN_MILLIS;

  HintedProofs(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics, List<Strategy> provers) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.provers = provers;
    this.startMillis = task.budget().nowMillis();
    this.leadMillis = task.budget().remainingMillis() / 4;
  }

  /** Notes targets without a solution, and runs the provers if it is their turn. */
  void offer(List<Target> unsolved) {
    if (hints.addAll(unsolved.stream().filter(each -> !reasons.containsKey(each)).toList())) {
      neededMillis = MIN_MILLIS;
    }
    long searchMillis = task.budget().nowMillis() - startMillis - spentMillis;
    long millis = leadMillis + searchMillis - spentMillis;
    if (millis >= neededMillis) {
      prove(task.budget().slice(millis));
      neededMillis = 2 * millis;
    }
  }

  /**
   * Runs the provers on the hints that they have not finished. The groups do not run together,
   * because the unrolled unit is still in memory, and a search that lacks memory loses its work.
   */
  void prove(Budget budget) {
    boolean finished = true;
    for (int i = 0; i < provers.size(); i++) {
      boolean last = i == provers.size() - 1;
      Budget share = last ? budget : budget.slice(budget.remainingMillis() * 2 / 3);
      prove(provers.get(i), share, last && finished);
      finished &= !share.exhausted();
    }
  }

  private void prove(Strategy group, Budget budget, boolean lastChance) {
    List<Target> targets =
        task.ledger().undecided().stream()
            .filter(each -> hints.contains(each) && !confirmer.holdsInReserve(each))
            .toList();
    if (targets.isEmpty() || budget.exhausted()) {
      return;
    }
    long before = budget.nowMillis();
    Ledger own = task.ledger().only(targets);
    StrategyResult result = group.run(task.withoutProgress().with(own, budget, List.of()), 1);
    spentMillis += budget.nowMillis() - before;
    Effort effort = result.effort();
    statistics.add(effort.solverQueries(), effort.solverMillis(), effort.refutedByFallback());
    result.certificates().forEach(each -> adopt(each, own));
    for (Target target : targets) {
      if (own.covered(target)) {
        reasons.put(target, REACHABLE);
      } else if (lastChance
          && !budget.exhausted()
          && own.verdict(target) instanceof Verdict.Open open) {
        reasons.put(target, open.reason());
      }
    }
    hints.removeAll(reasons.keySet());
    DebugLog.log(
        "%d targets without a solution: %d are proved infeasible, %d are reachable",
        targets.size(), own.infeasibleCount(), own.coveredCount());
  }

  /** Each run numbers its certificates from 1, so they get new numbers. */
  private void adopt(Certificate found, Ledger own) {
    String id = found.id().replaceFirst("\\d+$", "") + (certificates.size() + 1);
    certificates.add(found.withId(id));
    for (Target target : own.targets()) {
      if (own.verdict(target) instanceof Verdict.Infeasible proof
          && proof.certificate().equals(found.id())) {
        task.ledger().markInfeasible(target, id, proof.assumptions());
      }
    }
  }

  /** Why the provers have finished without a proof. */
  Optional<OpenReason> reason(Target target) {
    return Optional.ofNullable(reasons.get(target));
  }

  List<Certificate> certificates() {
    return List.copyOf(certificates);
  }
}
