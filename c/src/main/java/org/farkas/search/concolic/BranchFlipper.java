package org.farkas.search.concolic;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.criteria.Label;
import org.farkas.expr.Term;
import org.farkas.ir.CodePoint;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Solves for the branches that tests pass by (I. Yun et al., "QSYM", USENIX Security 2018). A test
 * runs symbolically, and each step of an undecided decision is negated in turn.
 */
@NullMarked
public final class BranchFlipper {
  /** Queries for one branch, on all paths together. */
  private static final int MAX_ATTEMPTS = 4;

  private static final long TEST_MILLIS = 150;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final Deque<InputVector> tests = new ArrayDeque<>();
  private final Map<CodePoint, Integer> attempts = new HashMap<>();

  public BranchFlipper(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
  }

  public void add(InputVector test) {
    tests.add(test);
  }

  public boolean hasTests() {
    return !tests.isEmpty();
  }

  /** Works on the latest test; returns whether that covered a target. */
  public boolean flipNext() {
    InputVector test = tests.removeLast();
    Budget budget = task.budget().slice(TEST_MILLIS);
    Set<Integer> open = new HashSet<>();
    SequencedSet<Label> labels = OpenLabels.of(task.ledger());
    labels.forEach(label -> OpenLabels.decision(task.source(), label).ifPresent(open::add));
    boolean switches = labels.stream().anyMatch(Label.SwitchCase.class::isInstance);
    boolean gained = false;
    try (ConcolicMachine machine = new ConcolicMachine(task, test.layout(), true, statistics)) {
      ConcolicPath path = machine.run(test, budget);
      for (int i = path.steps().size() - 1; i >= 0 && !budget.exhausted(); i--) {
        Step step = path.steps().get(i);
        boolean undecided = step.condition().filter(at -> open.contains(at.decision())).isPresent();
        for (Step.Way way : step.others()) {
          if ((undecided || (switches && way.switchCase()))
              && !budget.exhausted()
              && attempts.merge(way.target(), 1, Integer::sum) <= MAX_ATTEMPTS) {
            gained |= flip(machine, path, i, way, budget);
          }
        }
      }
    }
    return gained;
  }

  private boolean flip(
      ConcolicMachine machine, ConcolicPath path, int step, Step.Way way, Budget budget) {
    List<Term> constraints = path.before(step);
    constraints.add(way.constraint());
    return machine
        .solve(constraints, path.model(), budget)
        .map(model -> machine.run(model, task.budget()))
        .filter(this::covers)
        .map(other -> machine.repaired(other, this::covers, budget))
        .filter(other -> confirmer.confirm(other.inputs()))
        .isPresent();
  }

  private boolean covers(ConcolicPath path) {
    return !task.ledger().preview(path.trace()).newlyCovered().isEmpty();
  }
}
