package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.exec.machine.InputModels;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.exec.machine.MutantPaths;
import org.farkas.exec.machine.State;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.Module;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Asks a solver for inputs near those of a test, on which a mutant takes another path or gives
 * another result. It finds what random changes miss: values that must change together.
 */
@NullMarked
final class SolvedInputs implements AutoCloseable {
  private static final long QUERY_MILLIS = 40;
  private static final int MAX_INPUT_BYTES = 4 << 10;
  private static final int ROOM = 8;
  private static final long ENTRY_BYTE_NANOS = 2_000;

  /** Inputs on the path of a test may take its place. */
  enum Way {
    SAME_PATH,
    OTHER_PATH
  }

  /** The symbolic entry of some inputs, and their path. */
  private record Start(State entry, Assignment model, MutantPaths.Path path) {}

  /** Variables are named by object and offset, so each layout needs terms of its own. */
  private record Context(TermContext terms, Machine machine, State entry, Solver solver) {}

  private final Map<InputLayout, Context> contexts = new HashMap<>();
  private final UnitTask task;
  private final Module mutated;
  private final Map<InputVector, Optional<Run>> runs = new HashMap<>();

  SolvedInputs(UnitTask task, Module mutated) {
    this.task = task;
    this.mutated = mutated;
  }

  /** Inputs that may kill the mutant; only a run can tell. */
  Optional<InputVector> near(InputVector inputs, Entry entry, int mutant, Way way, Budget budget) {
    return runs.computeIfAbsent(inputs, _ -> open(UsedInputs.grown(inputs, ROOM), entry))
        .flatMap(run -> run.solve(mutant, way, budget));
  }

  private Optional<Run> open(InputVector inputs, Entry entry) {
    long bytes = inputs.values().stream().mapToLong(each -> each.sizeBytes()).sum();
    if (bytes > MAX_INPUT_BYTES) {
      return Optional.empty();
    }
    Context context = contexts.computeIfAbsent(inputs.layout(), layout -> context(layout, entry));
    TermContext terms = context.terms();
    Machine machine = context.machine();
    MutantPaths paths = new MutantPaths(machine);
    State start = context.entry();
    Assignment model = InputModels.of(terms, inputs);
    task.budget().spend(bytes * ENTRY_BYTE_NANOS);
    return paths
        .follow(machine.restart(start, model), -1)
        .map(path -> new Run(context, paths, new Start(start, model, path)));
  }

  private Context context(InputLayout layout, Entry entry) {
    TermContext terms = Simplifications.newContext();
    Machine machine =
        new Machine(mutated, task.source(), terms, MachineOptions.DEFAULT.withWrap(task.wrap()));
    return new Context(
        terms,
        machine,
        machine.start(layout, entry.task.options(), Assignment.EMPTY),
        task.solvers().open(terms, new SolverStatistics()));
  }

  @Override
  public void close() {
    contexts.values().forEach(each -> each.solver().close());
  }

  private static final class Run {
    private final TermContext terms;
    private final Machine machine;
    private final MutantPaths paths;
    private final Start start;
    private final Solver solver;

    Run(Context context, MutantPaths paths, Start start) {
      this.terms = context.terms();
      this.machine = context.machine();
      this.paths = paths;
      this.start = start;
      this.solver = context.solver();
    }

    Optional<InputVector> solve(int mutant, Way way, Budget budget) {
      MutantPaths.Path original = start.path();
      budget.spend(original.state().instructions() * Effort.INSTRUCTION_NANOS);
      return paths
          .follow(machine.restart(start.entry(), start.model()), mutant)
          .flatMap(
              changed -> {
                List<Term> own = MutantPaths.ownConditions(original, changed);
                if (way == Way.OTHER_PATH) {
                  return onAnotherPath(original, changed, own, budget);
                }
                Term leaves = terms.not(terms.all(own));
                Term differs = terms.or(leaves, paths.resultsDiffer(original, changed));
                return model(original.conditions(), differs, budget);
              })
          .map(model -> original.state().inputs(start.model().overriddenBy(model)));
    }

    /** Keeps only the part of the path before the first condition that the mutant changes. */
    private Optional<Assignment> onAnotherPath(
        MutantPaths.Path original, MutantPaths.Path changed, List<Term> own, Budget budget) {
      int at = own.isEmpty() ? -1 : changed.conditions().indexOf(own.getFirst());
      if (at < 0 || at >= original.conditions().size()) {
        return Optional.empty();
      }
      Term apart = terms.not(terms.eq(original.conditions().get(at), own.getFirst()));
      return model(original.conditions().subList(0, at), apart, budget);
    }

    private Optional<Assignment> model(List<Term> path, Term goal, Budget budget) {
      if (goal.isFalse()) {
        return Optional.empty();
      }
      List<Term> all = new ArrayList<>(path);
      all.add(goal);
      Assignment known = start.path().state().model();
      Query query = new Query(all, Optional.of(known), budget.work(QUERY_MILLIS)).near(known);
      return solver.check(query) instanceof Answer.Sat(Assignment model)
          ? Optional.of(model)
          : Optional.empty();
    }
  }
}
