package org.farkas.app.search;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.UnitEngine;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.random.RandomCalls;
import org.farkas.source.FunctionInfo;
import org.farkas.source.Preparation;
import org.farkas.source.PreparedEntry;
import org.farkas.source.SourceModel;
import org.farkas.strategy.simplify.SuiteSimplifier;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The searches of a unit that has prepared entries; see {@link PreparedSearch}. */
@NullMarked
record PreparedSearches(
    List<Preparation> entries,
    ReadSearch.Searches direct,
    UnitEngine.Task task,
    Tasks tasks,
    Function<UnitTask, StrategyResult> strategy,
    Predicate<SourceSpan> inUnit)
    implements ReadSearch.Searches {

  /** Makes the task of searching one entry. */
  @FunctionalInterface
  interface Tasks {
    UnitTask of(
        Preparation entry, boolean withValues, Ledger own, Budget part, List<InputVector> seeds);
  }

  /** Tells whether a place is in one of these functions of the tested file or its headers. */
  static Predicate<SourceSpan> within(Set<String> functions, SourceModel source) {
    return where ->
        source.functions().stream()
            .filter(each -> each.defined() && each.where().file().equals(where.file()))
            .filter(each -> each.where().line() <= where.line())
            .max(Comparator.comparing(FunctionInfo::where))
            .filter(each -> functions.contains(each.name()))
            .isPresent();
  }

  @Override
  public StrategyResult run(
      boolean withValues, Ledger ledger, Budget budget, List<InputVector> stored) {
    PreparedSearch.Searches searches =
        new PreparedSearch.Searches() {
          @Override
          public StrategyResult direct(Ledger own, Budget part, List<InputVector> seeds) {
            return direct.run(withValues, own, part, seeds);
          }

          @Override
          public StrategyResult prepared(
              Preparation entry, Ledger own, Budget part, List<InputVector> seeds) {
            return strategy.apply(tasks.of(entry, withValues, own, part, seeds));
          }

          @Override
          public List<Candidate> random(
              Preparation entry, Ledger own, Budget part, List<InputVector> known) {
            if (task.options().strategy().random() == Strategy.RandomUse.NEVER
                || own.undecided().isEmpty()) {
              return List.of();
            }
            UnitTask unit = tasks.of(entry, withValues, own, part, List.of());
            Confirmer confirmer = Confirmer.of(unit);
            RandomCalls.run(
                unit.with(own, part, unit.options().withSparseArrays()), confirmer, known);
            return confirmer.candidates();
          }

          @Override
          public boolean inUnit(SourceSpan where) {
            return inUnit.test(where);
          }
        };
    return new PreparedSearch(entries, ledger, budget, searches).run(stored);
  }

  @Override
  public StrategyResult simplified(
      boolean withValues, StrategyResult found, Set<Integer> kept, Budget time) {
    List<Preparation> used =
        entries.stream()
            .filter(
                entry ->
                    Stream.concat(
                            found.candidates().stream().map(Candidate::inputs),
                            found.findings().stream().map(Finding::inputs))
                        .anyMatch(inputs -> PreparedSearch.runs(inputs, entry)))
            .toList();
    StrategyResult result = found;
    for (int i = 0; i < used.size(); i++) {
      Preparation entry = used.get(i);
      UnitTask unit = tasks.of(entry, withValues, task.ledger(), task.budget(), List.of());
      Budget part = time.slice(Math.max(1, time.remainingMillis() / (used.size() - i + 1)));
      result =
          Gathered.replaced(
              result,
              inputs -> PreparedSearch.runs(inputs, entry),
              tests -> SuiteSimplifier.simplified(unit, tests, kept, part));
    }
    return Gathered.replaced(
        result,
        inputs -> !PreparedEntry.isEntry(inputs.layout().function()),
        tests -> direct.simplified(withValues, tests, kept, time));
  }
}
