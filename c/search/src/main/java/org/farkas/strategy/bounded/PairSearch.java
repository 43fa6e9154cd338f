package org.farkas.strategy.bounded;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.cfg.ranges.RangeMemo;
import org.farkas.criteria.PairTarget;
import org.farkas.exec.guarded.GuardedEnd;
import org.farkas.exec.guarded.GuardedEvent;
import org.farkas.exec.guarded.GuardedExecution;
import org.farkas.exec.machine.Machine;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.entry.UnitEntrance;
import org.farkas.search.spi.Search;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputLayout;
import org.farkas.trace.TraceReader;

/**
 * Looks for unique-cause pairs of decisions that have too many rows for each to be a target, where
 * the tests for single conditions have not shown one: one {@link PairQuestion} for each. Finds
 * tests only.
 */
public final class PairSearch implements Search {
  private static final long JOINS_AFTER_MILLIS = 1_000;
  private static final long QUERY_MILLIS = 4_000;
  private static final int MAX_STRANDS = 200_000;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final Deque<Integer> unrollings = new ArrayDeque<>(List.of(4, 16));
  private Optional<Round> current = Optional.empty();

  public PairSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
  }

  @Override
  public long joinsAfterMillis() {
    return JOINS_AFTER_MILLIS;
  }

  private List<PairTarget> open() {
    return task.ledger().openPairs().stream().filter(pair -> !pair.listed()).toList();
  }

  @Override
  public boolean advance(Budget budget) {
    while (!unrollings.isEmpty() && !open().isEmpty()) {
      current = current.or(() -> Optional.of(new Round(unrollings.element())));
      if (!current.get().advance(budget)) {
        return true;
      }
      unrollings.remove();
      if (current.get().execution.ends().stream()
          .noneMatch(end -> end.kind() == GuardedEnd.Kind.UNROLLING)) {
        unrollings.clear();
      }
      close();
    }
    return false;
  }

  /** Pairs are no targets: all of those may be decided before it has had a turn. */
  @Override
  public void answerSideQuestions() {
    if (!task.budget().exhausted()) {
      advance(task.budget());
    }
  }

  @Override
  public void close() {
    current.ifPresent(round -> round.questions.close());
    current = Optional.empty();
  }

  /** The unit as one formula, for one limit on loops. */
  private final class Round {
    private final TermContext terms = Simplifications.newContext();
    private final TraceReader reader = new TraceReader(task.source());
    private final Deque<PairTarget> waiting = new ArrayDeque<>(open());
    private final Set<Integer> decisions =
        waiting.stream().map(PairTarget::decision).collect(Collectors.toSet());
    private final Map<Integer, PairQuestion> byDecision = new HashMap<>();
    private final PathQuestions questions;
    private final GuardedExecution execution;

    Round(int iterations) {
      terms.treatIndeterminateAsFree();
      Machine machine = task.machine(terms);
      Solver solver = task.solvers().open(terms, statistics);
      questions = new PathQuestions(terms, solver, task.budget(), QUERY_MILLIS);
      execution =
          new GuardedExecution(
              machine,
              task.module(),
              new GuardedExecution.Limits(iterations, iterations, MAX_STRANDS, false),
              terms,
              state -> questions.possible(state, task.budget()),
              trace ->
                  reader.read(trace).rows().stream()
                      .anyMatch(row -> decisions.contains(row.decision())),
              new HashSet<>(),
              new RangeMemo(),
              questions::holding);
      InputLayout layout = task.layout(FirstGuess.of(task).withFaithfulStubs(false));
      execution.start(
          UnitEntrance.of(task, machine, layout, false, terms, solver).at(Assignment.EMPTY));
    }

    /** Goes on; whether all pairs were asked about. */
    boolean advance(Budget budget) {
      boolean built = execution.advance(() -> BoundedRound.overAfterStrand(budget));
      while (built && !waiting.isEmpty() && !budget.exhausted()) {
        PairTarget pair = waiting.remove();
        if (open().contains(pair)) {
          byDecision
              .computeIfAbsent(pair.decision(), this::question)
              .inputs(pair.position())
              .forEach(confirmer::confirm);
        }
      }
      return waiting.isEmpty();
    }

    private PairQuestion question(int decision) {
      List<PairQuestion.Evaluation> evaluations = new ArrayList<>();
      for (GuardedEvent event : execution.events()) {
        reader.read(event.trace()).rows().stream()
            .filter(row -> row.decision() == decision)
            .forEach(row -> evaluations.add(new PairQuestion.Evaluation(row, event.paths())));
      }
      return new PairQuestion(
          terms, questions, task.source().decisions().get(decision), evaluations);
    }
  }
}
