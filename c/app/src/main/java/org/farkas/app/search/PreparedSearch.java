package org.farkas.app.search;

import java.util.List;
import java.util.Optional;
import org.farkas.expr.Simplifier;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.source.entries.Preparation;
import org.jspecify.annotations.NullMarked;

/**
 * Searches a unit through its prepared entries, the shortest first, and directly. The entries are
 * bounds: they give tests, never proofs. The direct search gives the proofs. It also gives tests,
 * such as those with a NULL handle, unless every test has to call a setup function.
 */
@NullMarked
record PreparedSearch(UnitEntries unit, List<Preparation> entries) implements Route {
  static Optional<Route> open(UnitEntries unit) {
    List<Preparation> entries = unit.preparations();
    return entries.isEmpty() ? Optional.empty() : Optional.of(new PreparedSearch(unit, entries));
  }

  @Override
  public StrategyResult search(UnitTask task, Next next) {
    return new PreparedRounds(unit, task, next).run(entries);
  }

  @Override
  public StrategyResult simplify(UnitTask task, StrategyResult found, Simplifier next) {
    List<Preparation> used =
        entries.stream()
            .filter(entry -> found.inputs().anyMatch(inputs -> PreparedRounds.runs(inputs, entry)))
            .toList();
    StrategyResult result = found;
    for (int i = 0; i < used.size(); i++) {
      Preparation entry = used.get(i);
      UnitTask own =
          task.with(unit.prepared(entry, UnitEntries.withValues(task)))
              .with(Route.share(task.budget(), 1, used.size() - i + 1));
      result = next.simplify(own, result, inputs -> PreparedRounds.runs(inputs, entry));
    }
    return next.simplify(task, result, inputs -> !inputs.kind().isPrepared());
  }
}
