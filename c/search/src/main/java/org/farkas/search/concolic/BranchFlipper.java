package org.farkas.search.concolic;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.criteria.Label;
import org.farkas.expr.Term;
import org.farkas.ir.CodePoint;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputVector;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceWord;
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

  private static final int STEPS_BACK = 4;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final Deque<InputVector> tests = new ArrayDeque<>();
  private final Map<CodePoint, Integer> attempts = new HashMap<>();

  /** By the trace word of an open decision and an earlier branch, how often that was negated. */
  private final Map<Map.Entry<Integer, CodePoint>, Integer> earlierAttempts = new HashMap<>();

  private int stepsBack;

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

  /**
   * A flipper that also negates the steps before a decision that stays open. They may have set a
   * flag, chosen a helper's result, or let an allocation succeed.
   */
  public static BranchFlipper lookingBack(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    BranchFlipper flipper = new BranchFlipper(task, confirmer, statistics);
    flipper.stepsBack = STEPS_BACK;
    return flipper;
  }

  /** Works on the latest test; returns whether that covered a target. */
  public boolean flipNext() {
    return flipNext(task.budget());
  }

  /** The same within a part of the task's budget. */
  public boolean flipNext(Budget within) {
    InputVector test = tests.removeLast();
    Budget budget = within.slice(TEST_MILLIS);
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
      gained |= stepsBack > 0 && flipEarlier(machine, path, within.slice(TEST_MILLIS));
    }
    return gained;
  }

  /** The nearest steps of all open decisions come first. */
  private boolean flipEarlier(ConcolicMachine machine, ConcolicPath path, Budget budget) {
    Map<Integer, Integer> places = openPlaces(path.trace());
    List<Integer> forks =
        IntStream.range(0, path.steps().size())
            .filter(i -> !path.steps().get(i).others().isEmpty())
            .boxed()
            .toList()
            .reversed();
    Set<Integer> flipped = new HashSet<>();
    boolean gained = false;
    for (int back = 0; back < stepsBack; back++) {
      for (Map.Entry<Integer, Integer> place : places.entrySet()) {
        Optional<Integer> step =
            forks.stream()
                .filter(i -> isBefore(path.steps().get(i), place.getValue()))
                .skip(back)
                .findFirst();
        if (step.isPresent() && !budget.exhausted() && flipped.add(step.get())) {
          Step.Way way = path.steps().get(step.get()).others().getFirst();
          gained |=
              earlierAttempts.merge(Map.entry(place.getKey(), way.target()), 1, Integer::sum)
                      <= MAX_ATTEMPTS / 2
                  && flip(machine, path, step.get(), way, budget);
        }
      }
    }
    return gained;
  }

  /** The step of a condition stands at the place of its own word. */
  private static boolean isBefore(Step step, int place) {
    return step.tracePosition() < place
        || (step.tracePosition() == place && step.condition().isEmpty());
  }

  /** By their words, where the open conditions and switches first stand in a trace. */
  private Map<Integer, Integer> openPlaces(Trace trace) {
    Set<Integer> words = new HashSet<>();
    for (Label label : OpenLabels.of(task.ledger())) {
      if (label instanceof Label.SwitchCase each) {
        words.add(TraceWord.switchOn(each.switchId()));
      }
      OpenLabels.conditionOutcomes(task.source(), label)
          .forEach(each -> words.add(TraceWord.condition(each.condition(), each.outcome())));
    }
    Map<Integer, Integer> places = new LinkedHashMap<>();
    for (int i = 0;
        i < trace.size();
        i += TraceWord.kind(trace.word(i)) == TraceWord.SWITCH ? 3 : 1) {
      if (words.contains(trace.word(i))) {
        places.putIfAbsent(trace.word(i), i);
      }
    }
    return places;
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
