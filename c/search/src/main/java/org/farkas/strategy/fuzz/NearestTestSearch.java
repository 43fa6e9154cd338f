package org.farkas.strategy.fuzz;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.criteria.Label;
import org.farkas.search.Candidate;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.BranchFlipper;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a solver continue the tests of earlier searches that come nearest to the open targets: for
 * each open decision, the shortest run that reaches it. It proves nothing.
 */
@NullMarked
public final class NearestTestSearch implements Search {
  private final UnitTask task;
  private final Confirmer confirmer;
  private final BranchFlipper flipper;

  /** The decisions and, as complements, the switches for which a test was continued. */
  private final Set<Integer> tried = new HashSet<>();

  public NearestTestSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
    this.flipper = BranchFlipper.lookingBack(task, confirmer, statistics);
  }

  @Override
  public boolean goesFirst() {
    return true;
  }

  /** It gets a quarter of the time that is left, and as much again after each gain. */
  @Override
  public boolean advance(Budget budget) {
    if (task.known().confirmed().isEmpty() || task.code().preparationMillis() > 0) {
      return false;
    }
    Budget patience = budget.slice(budget.remainingMillis() / 4);
    for (Optional<Candidate> test = next();
        test.isPresent() && !patience.exhausted();
        test = next()) {
      places(test.get()).forEach(tried::add);
      flipper.add(test.get().inputs());
      if (flipper.flipNext(patience)) {
        patience = budget.slice(budget.remainingMillis() / 4);
      }
    }
    return false;
  }

  private Optional<Candidate> next() {
    Set<Integer> open = new HashSet<>();
    for (Label label : OpenLabels.of(task.ledger())) {
      OpenLabels.decision(task.source(), label).ifPresent(open::add);
      if (label instanceof Label.SwitchCase each) {
        open.add(~each.switchId());
      }
    }
    open.removeAll(tried);
    return confirmer.candidates().stream()
        .filter(test -> test.clean() && !test.nativeOnly() && test.inputs().stop().none())
        .filter(test -> places(test).anyMatch(open::contains))
        .min(Comparator.comparingInt(test -> test.usable().size()));
  }

  private Stream<Integer> places(Candidate test) {
    Observations seen = task.ledger().observations(test.number());
    return Stream.concat(
        seen.rows().stream().map(DecisionRow::decision),
        seen.selections().stream().map(each -> ~each.switchId()));
  }
}
