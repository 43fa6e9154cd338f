package org.farkas.search.confirm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.criteria.Label;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.exec.machine.PathEnd;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.MutantSwitch;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether a test of a boundary would notice a wrong result of the comparison. It runs the
 * test in the machine, on the program and on its {@linkplain MutantSwitch mutant}. Not thread-safe.
 */
@NullMarked
public final class BoundaryMutants {
  private static final long MAX_INSTRUCTIONS = 200_000;

  private final UnitTask task;
  private final Map<Target, Machine> machines = new HashMap<>();

  public BoundaryMutants(UnitTask task) {
    this.task = task;
  }

  /**
   * Whether the mutant of a boundary target has another result, end, final state or number of stub
   * calls.
   *
   * @param run of the inputs on the unchanged program
   */
  public boolean killed(Target target, InputVector inputs, ConcreteRun run) {
    ConcreteRun mutant =
        machines.computeIfAbsent(target, this::machine).runConcretely(inputs, MAX_INSTRUCTIONS);
    task.budget().spend(mutant.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    // What a compiler makes of undefined behaviour is unknown, so no test may rely on it.
    boolean ends = RunComparison.isClean(mutant.end()) || mutant.end() instanceof PathEnd.Aborted;
    return ends && !results(mutant).equals(results(run));
  }

  private static List<Object> results(ConcreteRun run) {
    return List.of(run.end(), run.returned(), run.after(), run.variables(), run.stubCalls());
  }

  private Machine machine(Target target) {
    int probe = ((Label.ConditionOutcome) target.label()).condition();
    return new Machine(
        MutantSwitch.mutant(task.module(), target.function(), probe),
        task.source(),
        Simplifications.newContext(),
        MachineOptions.DEFAULT.withWrap(task.wrap()));
  }
}
