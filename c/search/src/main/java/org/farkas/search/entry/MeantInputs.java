package org.farkas.search.entry;

import java.util.List;
import org.farkas.base.DiagnosticException;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathConstraint;
import org.farkas.exec.machine.State;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.source.EntryKind;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.ShapeGuess;

/** Whether the precondition allows anything at all, before a search begins. */
public final class MeantInputs {
  private static final long MILLIS = 10_000;

  private MeantInputs() {}

  /**
   * Tries the first input that is meant.
   *
   * @throws DiagnosticException if there is none, or if the precondition can't be turned into a
   *     formula
   */
  public static void confirmFirst(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    TermContext terms = Simplifications.newContext();
    InputLayout layout = task.layout(ShapeGuess.FIRST);
    Machine machine = task.machine(terms);
    try (Solver solver = task.solvers().open(terms, statistics)) {
      UnitEntrance entrance = UnitEntrance.of(task, machine, layout, false, terms, solver);
      entrance.check();
      State state = entrance.at(Assignment.EMPTY);
      List<Term> all = state.pathCondition().stream().map(PathConstraint::term).toList();
      switch (solver.check(new Query(all, task.budget().work(MILLIS)))) {
        case Answer.Sat sat -> confirmer.confirm(entrance.at(sat.model()).inputs(sat.model()));
        case Answer.Unsat _ -> {
          Query asked = new Query(entrance.asked(state), task.budget().work(MILLIS));
          if (entrance.blockers().isEmpty() && solver.check(asked) instanceof Answer.Unsat) {
            throw nothing(task);
          }
        }
        case Answer.Unknown _ -> {}
      }
    }
  }

  private static DiagnosticException nothing(UnitTask task) {
    String name = task.precondition().orElseThrow().givenName();
    return DiagnosticException.user(
        "nothing-to-test",
        "no input of '%s' satisfies '%s': there is nothing to test"
            .formatted(EntryKind.of(task.function().name()).unit(), name),
        "check '%s' and the given ranges and lengths".formatted(name));
  }
}
