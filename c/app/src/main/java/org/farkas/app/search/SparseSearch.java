package org.farkas.app.search;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.farkas.criteria.Ledger;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ShapeGuess;
import org.jspecify.annotations.NullMarked;

/**
 * Searches a unit whose inputs contain large arrays: first with {@link SparseInputs}, which is fast
 * and gives short tests, then with a variable for each cell. Only the second search gives proofs.
 */
@NullMarked
final class SparseSearch implements Route {
  /** Whether the sparse search is all, as in a sweep. */
  private final boolean only;

  private SparseSearch(boolean only) {
    this.only = only;
  }

  /** Whether there are large arrays depends on the entry, so every unit has this route. */
  static Optional<Route> open(UnitEntries unit) {
    return unit.options().countPaths()
        ? Optional.empty()
        : Optional.of(new SparseSearch(Strategies.isSweep(unit.options().strategy())));
  }

  @Override
  public boolean accepts(UnitTask task) {
    return true;
  }

  @Override
  public StrategyResult search(UnitTask task, Next next) {
    UnitCode sparse = task.code().with(task.options().withSparseArrays());
    if (sparseObjects(sparse) == sparseObjects(task.code())) {
      return next.search(task);
    }
    Ledger ledger = task.ledger();
    Gathered gathered = new Gathered(ledger);
    UnitTask first =
        task.with(
            ledger.fresh(), only ? task.budget() : Route.share(task.budget(), 2, 3), task.seeds());
    gathered.add(next.search(first.with(sparse)));
    if (only || ledger.undecided().isEmpty()) {
      return gathered.result(!only);
    }
    Ledger own = gathered.account();
    StrategyResult found = next.search(task.with(own, task.budget(), List.of()));
    gathered.addTestsAndProofs(found, own, UnaryOperator.identity());
    return gathered.result(found.complete());
  }

  private static long sparseObjects(UnitCode code) {
    return code.layout(ShapeGuess.FIRST).objects().stream().filter(InputObject::sparse).count();
  }
}
