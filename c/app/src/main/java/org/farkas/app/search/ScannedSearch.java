package org.farkas.app.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.expr.Simplifier;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.scanned.ScannedUnit;
import org.farkas.strategy.simplify.SuiteSimplifier;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Searches a unit that calls {@code scanf}: first as a {@link ScannedUnit}, in which each
 * conversion is one input. Its tests, as text, are the seeds of the search over characters, which
 * confirms them, covers what needs malformed input, and alone gives proofs.
 */
@NullMarked
final class ScannedSearch implements Route {
  /** What is read depends on the entry, so every unit has this route. */
  static Optional<Route> open(UnitEntries unit) {
    return unit.options().countPaths() ? Optional.empty() : Optional.of(new ScannedSearch());
  }

  @Override
  public boolean accepts(UnitTask task) {
    return true;
  }

  @Override
  public StrategyResult search(UnitTask task, Next next) {
    Optional<ScannedUnit> scanned = ScannedUnit.of(task);
    if (scanned.isEmpty() || task.ledger().undecided().isEmpty()) {
      return next.search(task);
    }
    ScannedUnit unit = scanned.get();
    UnitTask values = unit.task(task.ledger().fresh(), Route.share(task.budget(), 2, 3));
    StrategyResult found = next.search(values);
    // Numbers are simplified while they are numbers: short ones are also cheaper to confirm.
    Set<Integer> all =
        found.candidates().stream().map(Candidate::number).collect(Collectors.toSet());
    List<InputVector> plain =
        SuiteSimplifier.simplified(values, found, all, Route.share(task.budget(), 1, 2))
            .inputs()
            .toList();
    List<InputVector> seeds = new ArrayList<>(task.seeds());
    plain.stream().map(unit::printed).forEach(seeds::add);
    // An input that ends at once shows the use of a value that a failed scanf has not assigned.
    plain.stream().limit(1).forEach(each -> seeds.add(ScannedUnit.withText(each, "")));
    return next.search(task.with(task.ledger(), task.budget(), seeds)).after(found);
  }

  /** Printed tests are simple already, and would lose the blanks between their numbers. */
  @Override
  public StrategyResult simplify(UnitTask task, StrategyResult found, Simplifier next) {
    return next.simplify(task, found, each -> !ScannedUnit.isPrinted(each));
  }
}
