package org.farkas.search.concolic;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.PostDominators;
import org.farkas.exec.machine.InputModels;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathConstraint;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.State;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.model.Assumption;
import org.farkas.search.UnitTask;
import org.farkas.search.entry.UnitEntrance;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** A machine and a solver over one layout of the inputs. For one thread. */
@NullMarked
public final class ConcolicMachine implements AutoCloseable {
  private static final long QUERY_MILLIS = 500;

  /** Queries for a run that covers the same and does not fault. */
  private static final int REPAIR_QUERIES = 12;

  private final UnitTask task;
  private final TermContext terms = Simplifications.newContext();
  private final Map<String, PostDominators> postDominators = new HashMap<>();
  private final Set<Assumption> blocking = new LinkedHashSet<>();
  private final Machine machine;
  private final Solver solver;
  private final UnitEntrance entrance;
  private long runs;

  /**
   * Prepares the unit's entry.
   *
   * @param shared whether the layout lets pointers point into each other's objects
   */
  public ConcolicMachine(
      UnitTask task, InputLayout layout, boolean shared, SolverStatistics statistics) {
    this.task = task;
    this.machine = task.machine(terms);
    this.solver = task.solvers().open(terms, statistics);
    this.entrance = UnitEntrance.of(task, machine, layout, shared, terms, solver);
  }

  public SourceModel source() {
    return task.source();
  }

  public TermContext terms() {
    return terms;
  }

  /** Some valid inputs; mostly zeros. */
  public Optional<Assignment> firstModel(Budget budget) {
    State entry = entrance.at(Assignment.EMPTY);
    return solve(
        entry.pathCondition().stream().map(PathConstraint::term).toList(),
        Assignment.EMPTY,
        budget);
  }

  /** Runs a test of this layout. */
  public ConcolicPath run(InputVector inputs, Budget budget) {
    return run(InputModels.of(terms, inputs), budget);
  }

  /** Runs valid inputs. */
  public ConcolicPath run(Assignment model, Budget budget) {
    runs++;
    ConcolicPath path =
        new PathRecorder(task, machine, terms, this::postDominators)
            .record(entrance.at(model), budget);
    if (path.end().orElse(null) instanceof PathEnd.Bound bound) {
      blocking.add(bound.assumption());
    }
    return path;
  }

  /** Inputs that satisfy the constraints, and are as in {@code base} where those say nothing. */
  public Optional<Assignment> solve(List<Term> constraints, Assignment base, Budget budget) {
    List<Term> prefix = constraints.subList(0, Math.max(0, constraints.size() - 1));
    Optional<Assignment> prefixModel =
        Optional.of(base).filter(_ -> !prefix.isEmpty() && new Evaluator(base).holdAll(prefix));
    return switch (solver.check(new Query(constraints, prefixModel, budget.work(QUERY_MILLIS)))) {
      case Answer.Sat(Assignment model) -> Optional.of(base.overriddenBy(model));
      case Answer.Unsat(List<Term> core) -> {
        entrance.guessIn(entrance.at(Assignment.EMPTY), core).ifPresent(blocking::add);
        yield Optional.empty();
      }
      case Answer.Unknown _ -> Optional.empty();
    };
  }

  public Answer check(List<Term> constraints, Budget budget) {
    return solver.check(new Query(constraints, budget.work(QUERY_MILLIS)));
  }

  /**
   * A run without a fault that is still {@code wanted}, found by changing the last steps of a
   * faulty one. Returns the path itself if it is clean or none is found.
   */
  public ConcolicPath repaired(ConcolicPath path, Predicate<ConcolicPath> wanted, Budget budget) {
    ConcolicPath current = path;
    int step = path.steps().size() - 1;
    int lowest = 0;
    int queries = 0;
    while (!current.clean() && step >= lowest && queries < REPAIR_QUERIES && !budget.exhausted()) {
      int changed = step--;
      if (current.steps().get(changed).others().isEmpty()) {
        continue;
      }
      queries++;
      List<Term> constraints = current.before(changed);
      constraints.add(current.steps().get(changed).others().getFirst().constraint());
      Optional<ConcolicPath> other =
          solve(constraints, current.model(), budget)
              .map(model -> run(model, budget))
              .filter(wanted);
      if (other.isPresent()) {
        current = other.get();
        lowest = changed + 1;
        step = current.steps().size() - 1;
      }
    }
    return current.clean() ? current : path;
  }

  /** The guesses about the inputs that have ended a run or refuted a query. */
  public Set<Assumption> blockingGuesses() {
    return Collections.unmodifiableSet(blocking);
  }

  public long runs() {
    return runs;
  }

  private PostDominators postDominators(String function) {
    return postDominators.computeIfAbsent(
        function,
        name ->
            PostDominators.of(
                FunctionGraph.of(Objects.requireNonNull(task.module().functions().get(name)))));
  }

  @Override
  public void close() {
    solver.close();
  }
}
