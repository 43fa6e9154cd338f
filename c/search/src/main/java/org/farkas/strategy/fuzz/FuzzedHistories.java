package org.farkas.strategy.fuzz;

import java.util.List;
import java.util.SequencedSet;
import org.farkas.criteria.Label;
import org.farkas.criteria.Target;
import org.farkas.model.RunEnd;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.shrink.CallShrinker;
import org.farkas.source.cpp.CallHistory;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.calls.HistoryInputs;
import org.jspecify.annotations.NullMarked;

/** What a {@link FuzzSearch} does with the {@link CallHistory call sequences} of a C++ entry. */
@NullMarked
final class FuzzedHistories {
  private final UnitTask task;
  private final Confirmer confirmer;
  private final List<CallHistory> histories;

  FuzzedHistories(UnitTask task, Confirmer confirmer) {
    this.task = task;
    this.confirmer = confirmer;
    this.histories = CallHistory.of(task.function());
  }

  boolean isEmpty() {
    return histories.isEmpty();
  }

  boolean makesCalls(InputVector test) {
    return histories.stream().anyMatch(each -> new HistoryInputs(each, test).size() > 0);
  }

  /** The open labels, and both outcomes of all conditions of their decisions. */
  SequencedSet<Label> goalsForStates() {
    SequencedSet<Label> goals = OpenLabels.of(task.ledger());
    for (Label label : List.copyOf(goals)) {
      OpenLabels.conditionOutcomes(task.source(), label).forEach(goals::add);
    }
    return goals;
  }

  /** The machine takes long to confirm thousands of calls, and the budget may end after that. */
  InputVector withFewerCalls(InputVector test) {
    if (!makesCalls(test)) {
      return test;
    }
    NativeRun run = confirmer.probe(test);
    List<Target> wanted = task.ledger().preview(run.trace()).newlyCovered();
    if (wanted.isEmpty() || run.end().kind() == RunEnd.Kind.TIMEOUT) {
      return test;
    }
    return CallShrinker.shortened(
        histories,
        test,
        shorter -> {
          NativeRun other = confirmer.probe(shorter);
          return other.end().equals(run.end())
              && other.undefinedOperations() <= run.undefinedOperations()
              && task.ledger().preview(other.trace()).newlyCovered().containsAll(wanted);
        });
  }
}
