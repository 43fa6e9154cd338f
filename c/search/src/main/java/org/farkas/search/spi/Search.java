package org.farkas.search.spi;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Target;
import org.farkas.schedule.RefinementCounts;
import org.farkas.schedule.Schedulable;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.solve.chain.SolverStatistics;

/**
 * A way of deciding targets that can be advanced in slices. All searches of a unit share its
 * ledger.
 */
public interface Search extends Schedulable {
  /** Makes a search for a unit. */
  @FunctionalInterface
  interface Factory {
    Search open(UnitTask task, Confirmer confirmer, SolverStatistics statistics);
  }

  /** Goes on alone with targets that the solvers have given up. */
  default void continueWith(Predicate<Target> targets, Budget budget) {}

  /** Looks for what can go wrong elsewhere, once the targets are done or time is to spare. */
  default void answerSideQuestions() {}

  /** Gives targets that are open their reasons, where it knows better ones than they have. */
  default void explainOpenTargets() {}

  default List<Certificate> certificates() {
    return List.of();
  }

  /**
   * The certificates that can be trusted after {@link #advance} has failed: those that were
   * complete before. A search that builds them from its current state has none.
   */
  default List<Certificate> completedCertificates() {
    return List.of();
  }

  /** Number of states that were followed. */
  default long states() {
    return 0;
  }

  /** Instructions that were executed on the way. */
  default long instructions() {
    return 0;
  }

  /** How many paths there are, if they were to be counted. */
  default Optional<StrategyResult.PathCounts> pathCounts() {
    return Optional.empty();
  }

  /** What it did, if it refines a model. */
  default Optional<RefinementCounts> refinement() {
    return Optional.empty();
  }
}
