package org.farkas.app.search;

import java.util.List;
import java.util.function.Function;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * Searches a unit whose inputs contain large arrays: first with {@link SparseInputs}, which is fast
 * and gives short tests, then with a variable for each cell. Only the second search gives proofs.
 */
@NullMarked
final class SparseSearch {
  private SparseSearch() {}

  /** Runs a strategy on a unit; twice, if it has such inputs and targets are left. */
  static StrategyResult run(UnitTask unit, Function<UnitTask, StrategyResult> strategy) {
    ShapeOptions sparse = unit.options().withSparseArrays();
    if (unit.countPaths() || sparseObjects(unit, sparse) == sparseObjects(unit, unit.options())) {
      return strategy.apply(unit);
    }
    Ledger ledger = unit.ledger();
    Gathered gathered = new Gathered(ledger);
    Ledger first = ledger.fresh();
    Budget part = unit.budget().slice(Math.max(1, unit.budget().remainingMillis() * 2 / 3));
    gathered.add(strategy.apply(task(unit, sparse, first, part, unit.seeds())));
    if (ledger.undecided().isEmpty()) {
      return gathered.result(true);
    }
    Ledger second = ledger.fresh();
    gathered.creditTo(second);
    for (Target target : ledger.targets()) {
      if (ledger.verdict(target) instanceof Verdict.Infeasible proof) {
        second.markInfeasible(target, proof.certificate(), proof.assumptions());
      }
    }
    StrategyResult found =
        strategy.apply(task(unit, unit.options(), second, unit.budget(), List.of()));
    gathered.add(found);
    found.certificates().forEach(gathered::add);
    for (Target target : ledger.targets()) {
      switch (second.verdict(target)) {
        case Verdict.Covered _ -> {}
        case Verdict.Infeasible proof ->
            ledger.markInfeasible(target, proof.certificate(), proof.assumptions());
        case Verdict.Open open -> ledger.markOpen(target, open.reason(), open.where());
      }
    }
    return gathered.result(found.complete());
  }

  private static long sparseObjects(UnitTask unit, ShapeOptions options) {
    return LayoutBuilder.build(
            unit.source(), unit.function(), unit.variables(), options, ShapeGuess.FIRST)
        .objects()
        .stream()
        .filter(InputObject::sparse)
        .count();
  }

  private static UnitTask task(
      UnitTask unit, ShapeOptions options, Ledger ledger, Budget budget, List<InputVector> seeds) {
    return new UnitTask(
        unit.module(),
        unit.source(),
        unit.function(),
        unit.functions(),
        unit.variables(),
        options,
        ledger,
        unit.runner(),
        unit.solvers(),
        budget,
        unit.seed(),
        unit.testTimeoutMillis(),
        unit.countPaths(),
        unit.wrap(),
        unit.progress(),
        unit.precondition(),
        seeds,
        unit.refused());
  }
}
