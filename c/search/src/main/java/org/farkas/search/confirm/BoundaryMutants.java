package org.farkas.search.confirm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.base.Budget;
import org.farkas.criteria.Label;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.Module;
import org.farkas.ir.MutantSwitch;
import org.farkas.plan.TestPlanner;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a test of a boundary would notice a wrong result of the comparison. It runs the
 * test in the machine, on the program and on its {@linkplain MutantSwitch mutant}. Not thread-safe.
 */
@NullMarked
public final class BoundaryMutants {
  private static final long MAX_INSTRUCTIONS = 200_000;

  private final Module module;
  private final SourceModel source;
  private final boolean wrap;
  private final Budget budget;
  private @Nullable TestPlanner planner;
  private final Map<Target, MutantRuns> mutants = new HashMap<>();
  private @Nullable MutantRuns unchanged;

  public BoundaryMutants(UnitTask task) {
    this(task.module(), task.source(), task.wrap(), task.budget());
  }

  public BoundaryMutants(Module module, SourceModel source, boolean wrap, Budget budget) {
    this.module = module;
    this.source = source;
    this.wrap = wrap;
    this.budget = budget;
  }

  /** Most criteria have no boundaries, and need none. */
  private TestPlanner planner() {
    if (planner == null) {
      planner = new TestPlanner(source, AssertedCalls.commandsOf(module, source), List.of());
    }
    return planner;
  }

  /** Tells a ledger which of its tests kill the mutants of its boundaries. */
  public void prefer(Ledger ledger, List<Candidate> tests) {
    for (Candidate test : tests) {
      List<Target> boundaries =
          ledger.coveredBy(test.number()).stream()
              .filter(each -> each.kind() == Target.Kind.BOUNDARY)
              .toList();
      if (test.clean() && !boundaries.isEmpty()) {
        MutantRuns.Original run = run(test.inputs());
        boundaries.stream()
            .filter(each -> killed(each, test.inputs(), run))
            .forEach(each -> ledger.prefer(each, test.number()));
      }
    }
  }

  /** Runs inputs on the unchanged program. */
  public MutantRuns.Original run(InputVector inputs) {
    if (unchanged == null) {
      unchanged = runs(module);
    }
    MutantRuns.Original original = unchanged.original(inputs, MAX_INSTRUCTIONS);
    spend(original.run().result());
    return original;
  }

  private void spend(ConcreteRun run) {
    budget.spend(run.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
  }

  /**
   * Whether a test of these inputs fails on the mutant of a boundary target.
   *
   * @param run of the inputs on the unchanged program
   */
  public boolean killed(Target target, InputVector inputs, MutantRuns.Original run) {
    MutantRuns.Run mutant =
        mutants
            .computeIfAbsent(target, this::mutant)
            .mutated(inputs, run.run(), MutantRuns.NO_MUTANT, MAX_INSTRUCTIONS);
    spend(mutant.result());
    // What a compiler makes of undefined behaviour is unknown, so no test may rely on it.
    return ends(run.run())
        && ends(mutant)
        && planner()
            .plan(inputs, new MachineOutcome(run.run()))
            .failsIn(new MachineOutcome(mutant));
  }

  private static boolean ends(MutantRuns.Run run) {
    return RunComparison.isClean(run.result().end())
        || run.result().end() instanceof PathEnd.Aborted;
  }

  private MutantRuns mutant(Target target) {
    int probe = ((Label.ConditionOutcome) target.label()).condition();
    return runs(MutantSwitch.mutant(module, target.function(), probe));
  }

  private MutantRuns runs(Module program) {
    return new MutantRuns(
        new Machine(
            program, source, Simplifications.newContext(), MachineOptions.DEFAULT.withWrap(wrap)));
  }
}
