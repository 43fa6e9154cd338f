package org.farkas.search.unrolled;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.WorkLimit;
import org.farkas.cfg.ranges.RangeMemo;
import org.farkas.exec.guarded.GuardedEnd;
import org.farkas.exec.guarded.GuardedEvent;
import org.farkas.exec.guarded.GuardedExecution;
import org.farkas.exec.guarded.Question;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathConstraint;
import org.farkas.exec.machine.State;
import org.farkas.expr.Footprints;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.model.Assumption;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.entry.UnitEntrance;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.Slices;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.trace.Observations;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/**
 * A unit with its loops unrolled and its calls inlined: every evaluation of a decision, with the
 * formula of the inputs that lead to it. For one thread.
 */
@NullMarked
public final class UnrolledUnit implements AutoCloseable {
  private static final int MAX_STRANDS = 50_000;
  private static final long FEASIBILITY_MILLIS = 20;

  /** The event that comes before the first outcome of a path. */
  private static final int ENTRY = -1;

  /**
   * One outcome of one evaluation of a decision or switch.
   *
   * @param shown its row, or its switch label
   * @param after indices of the outcomes that come directly before it on some path
   * @param first whether it is the first outcome of some path
   */
  public record Outcome(
      Observations shown, Set<Integer> after, boolean first, Question.Bundle paths) {}

  private final TermContext terms = Simplifications.newContext();
  private final Footprints footprints = new Footprints();
  private final SourceModel source;
  private final TraceReader reader;
  private final Solver solver;
  private final GuardedExecution execution;
  private final State entry;
  private final Set<Term> atEntry = new LinkedHashSet<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private final Set<Assumption> blocking = new LinkedHashSet<>();
  private final UnitEntrance entrance;
  private Budget slice;

  /** Whether feasibility queries are answered quickly enough to go on asking them. */
  private boolean asksFeasibility = true;

  /**
   * Prepares the formula; {@link #build} makes it.
   *
   * @param shared whether the layout lets pointers point into each other's objects
   * @param iterations of each loop, and depth of recursion
   */
  public UnrolledUnit(
      UnitTask task,
      InputLayout layout,
      boolean shared,
      int iterations,
      SolverStatistics statistics) {
    this(task, layout, shared, iterations, false, statistics);
  }

  /**
   * The same, with a choice of the unrolling.
   *
   * @param openLoops whether a loop may go on after its iterations, with unknown values in all that
   *     it writes; the formula then allows more than the program does
   */
  public UnrolledUnit(
      UnitTask task,
      InputLayout layout,
      boolean shared,
      int iterations,
      boolean openLoops,
      SolverStatistics statistics) {
    terms.treatIndeterminateAsFree();
    Machine machine = task.machine(terms);
    this.source = task.source();
    this.reader = new TraceReader(source);
    this.solver = task.solvers().open(terms, statistics);
    this.slice = task.budget();
    this.entrance = UnitEntrance.of(task, machine, layout, shared, terms, solver);
    this.entry = entrance.at(Assignment.EMPTY);
    this.execution =
        new GuardedExecution(
            machine,
            task.module(),
            new GuardedExecution.Limits(iterations, iterations, MAX_STRANDS, openLoops),
            terms,
            this::possible,
            _ -> true,
            new HashSet<>(),
            new RangeMemo(),
            (_, _) -> Set.of());
    entry.pathCondition().forEach(each -> atEntry.add(each.term()));
    execution.keepReturns();
    execution.keepOrder();
    State start = entry.copy();
    start.passEvent(ENTRY);
    execution.start(start);
  }

  /** Goes on building the formula, and says whether it is finished. Not to be called after that. */
  public boolean build(Budget budget) {
    slice = budget;
    boolean finished =
        execution.advance(
            () -> {
              budget.spend(Effort.STRAND_NANOS);
              return budget.exhausted();
            });
    if (finished) {
      for (GuardedEvent event : execution.events()) {
        Set<Integer> after = new LinkedHashSet<>(event.paths().state().lastEvents());
        boolean first = after.remove(ENTRY);
        outcomes.add(new Outcome(reader.read(event.trace()), after, first, event.paths()));
      }
      execution.ends().forEach(end -> end.assumption().ifPresent(blocking::add));
    }
    return finished;
  }

  private boolean possible(State state) {
    List<Term> conditions = state.conditions(0, state.pathCondition().size());
    if (conditions.isEmpty() || !asksFeasibility) {
      return true;
    }
    Answer answer =
        solver.check(
            new Query(Slices.ofLast(conditions, footprints), slice.work(FEASIBILITY_MILLIS)));
    asksFeasibility = !(answer instanceof Answer.Unknown);
    return !(answer instanceof Answer.Unsat);
  }

  public TermContext terms() {
    return terms;
  }

  public Solver solver() {
    return solver;
  }

  /** In an order in which each comes after those that precede it on a path. */
  public List<Outcome> outcomes() {
    return Collections.unmodifiableList(outcomes);
  }

  /** Whether an outcome is the mark of a probe, which observes a run and steers nothing. */
  public boolean isProbe(int outcome) {
    return outcomes.get(outcome).shown().rows().stream()
        .anyMatch(row -> source.decisions().get(row.decision()).probe().isPresent());
  }

  /** When a run has one of these outcomes. */
  public Term reaches(List<Outcome> some) {
    return terms.any(some.stream().map(each -> formula(each.paths())).toList());
  }

  /** When a run returns without a fault, within the unrolling. */
  public Term returns() {
    return terms.any(
        execution.returns().stream()
            .map(state -> formula(new Question.Bundle(state, Optional.empty())))
            .toList());
  }

  private Term formula(Question.Bundle paths) {
    Term all = terms.and(paths.state().condition(), paths.when().orElse(terms.bool(true)));
    for (PathConstraint guess : paths.state().guesses()) {
      if (guess.assumption().filter(Assumption::isApproximation).isEmpty()
          && !atEntry.contains(guess.term())) {
        all = terms.and(all, guess.term());
      }
    }
    return all;
  }

  /** What must hold of all inputs; every query starts with these. */
  public List<Term> entry() {
    return List.copyOf(atEntry);
  }

  /** Solves the entry constraints and some more. */
  public Optional<Assignment> solve(List<Term> more, WorkLimit limit) {
    List<Term> constraints = new ArrayList<>(atEntry);
    constraints.addAll(more);
    Answer answer = solver.check(new Query(constraints, limit));
    if (answer instanceof Answer.Unsat(List<Term> core)) {
      entrance.guessIn(entry, core).ifPresent(blocking::add);
    }
    return answer instanceof Answer.Sat(Assignment model) ? Optional.of(model) : Optional.empty();
  }

  /** The test of a model. The last state on its path knows which stubs the run calls. */
  public InputVector inputs(Assignment model) {
    Evaluator evaluator = new Evaluator(model);
    return Stream.concat(
            execution.returns().stream(),
            outcomes.reversed().stream().map(each -> each.paths().state()))
        .filter(state -> evaluator.holds(state.condition()))
        .findFirst()
        .orElse(entry)
        .inputs(model);
  }

  /** Where paths were left; empty if the formula has too many states to be built. */
  public Optional<List<GuardedEnd>> ends() {
    return Optional.of(execution.ends()).filter(_ -> execution.complete());
  }

  /** Whether more iterations would add paths. */
  public boolean cutByUnrolling() {
    return execution.complete()
        && execution.ends().stream().anyMatch(end -> end.kind() == GuardedEnd.Kind.UNROLLING);
  }

  /** The guesses about the inputs that have ended a path or refuted a query. */
  public Set<Assumption> blockingGuesses() {
    return Collections.unmodifiableSet(blocking);
  }

  /** The guesses that end no path but exclude inputs, such as the lengths of strings. */
  public List<Assumption> entryGuesses() {
    return entry.guesses().stream().flatMap(guess -> guess.assumption().stream()).toList();
  }

  public long states() {
    return execution.strands();
  }

  @Override
  public void close() {
    solver.close();
  }
}
