package org.farkas.search.concolic;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.base.Budget;
import org.farkas.expr.Term;
import org.farkas.model.Decision;
import org.farkas.search.Candidate;
import org.farkas.search.UnitTask;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputLayout;
import org.farkas.trace.ConditionValue;
import org.jspecify.annotations.NullMarked;

/** Finds where confirmed tests evaluate a decision, and keeps the machines of their layouts. */
@NullMarked
public final class DecisionSites implements AutoCloseable {
  /** Tests that are replayed, and sites that are returned, for one decision. */
  private static final int MOST = 4;

  private final UnitTask task;
  private final SolverStatistics statistics;
  private final IdentityHashMap<InputLayout, ConcolicMachine> machines = new IdentityHashMap<>();

  public DecisionSites(UnitTask task, SolverStatistics statistics) {
    this.task = task;
    this.statistics = statistics;
  }

  /** A few sites with different paths to them; from the tests that evaluate most conditions. */
  public List<DecisionSite> of(Decision decision, List<Candidate> tests, Budget budget) {
    Map<List<Term>, DecisionSite> sites = new LinkedHashMap<>();
    List<Candidate> reaching =
        tests.reversed().stream()
            .filter(test -> test.inputs().layout().function().equals(task.function().name()))
            .map(test -> Map.entry(test, evaluated(test, decision)))
            .filter(each -> each.getValue() > 0)
            .sorted(Comparator.comparingLong(each -> -each.getValue()))
            .map(Map.Entry::getKey)
            .limit(MOST)
            .toList();
    for (Candidate test : reaching) {
      ConcolicMachine machine =
          machines.computeIfAbsent(
              test.inputs().layout(),
              layout -> new ConcolicMachine(task, layout, true, statistics));
      DecisionSite.on(machine, decision, machine.run(test.inputs(), budget), MOST / 2)
          .forEach(site -> sites.putIfAbsent(site.context(), site));
    }
    return sites.values().stream().limit(MOST).toList();
  }

  /** How many conditions of a decision a test evaluates. */
  private long evaluated(Candidate test, Decision decision) {
    return task.ledger().observations(test.number()).rows().stream()
        .filter(row -> row.decision() == decision.id())
        .mapToLong(row -> row.values().stream().filter(ConditionValue::evaluated).count())
        .max()
        .orElse(0);
  }

  @Override
  public void close() {
    machines.values().forEach(ConcolicMachine::close);
    machines.clear();
  }
}
