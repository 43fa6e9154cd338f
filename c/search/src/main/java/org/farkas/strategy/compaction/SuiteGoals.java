package org.farkas.strategy.compaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.base.Budget;
import org.farkas.criteria.ExactChoice;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.model.Decision;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/**
 * What the tests of a small suite have to show: for each decision the fewest rows that cover its
 * targets and keep its unique-cause pairs, and the switch labels that are targets.
 */
@NullMarked
final class SuiteGoals {
  private static final long ROWS_MILLIS = 20;

  private final Ledger ledger;
  private final Set<Target> items;
  private final Set<String> functions = new HashSet<>();
  private final Map<Integer, List<DecisionRow>> rows = new TreeMap<>();
  private final Set<Observations.SwitchSelection> selections = new LinkedHashSet<>();

  /** Takes the goals from what these tests show. */
  SuiteGoals(Ledger ledger, Collection<Observations> tests) {
    this.ledger = ledger;
    this.items = new HashSet<>(ledger.items());
    ledger.targets().forEach(target -> functions.add(target.function()));
    tests.stream()
        .flatMap(test -> test.rows().stream())
        .distinct()
        .forEach(row -> rows.computeIfAbsent(row.decision(), _ -> new ArrayList<>()).add(row));
    tests.forEach(test -> selections.addAll(test.selections()));
  }

  /** By decision, the fewest rows that do what all its rows do. */
  SortedMap<Integer, List<DecisionRow>> rows(Budget budget) {
    SortedMap<Integer, List<DecisionRow>> result = new TreeMap<>();
    rows.forEach(
        (id, seen) -> {
          Decision decision = ledger.source().decisions().get(id);
          ExactChoice<DecisionRow> problem =
              new ExactChoice<>(seen, row -> covered(List.of(row), List.of()), List::of);
          if (decision.counts() && functions.contains(decision.function())) {
            problem.requirePairs(decision);
          }
          result.put(id, problem.solve(seen, budget.ofWork(ROWS_MILLIS)).chosen());
        });
    return result;
  }

  List<Observations.SwitchSelection> selections() {
    return selections.stream()
        .filter(each -> !covered(List.of(), List.of(each)).isEmpty())
        .toList();
  }

  private List<Target> covered(
      List<DecisionRow> someRows, List<Observations.SwitchSelection> someLabels) {
    Observations shown =
        new Observations(new LinkedHashSet<>(someRows), new LinkedHashSet<>(someLabels));
    return ledger.satisfiedBy(shown).stream().filter(items::contains).toList();
  }
}
