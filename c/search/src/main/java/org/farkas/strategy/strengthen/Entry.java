package org.farkas.strategy.strengthen;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.stubs.StubFailures;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.Precondition;
import org.farkas.search.ReplayMismatch;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.shrink.PlainValues;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.cpp.CppObstacles;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Observations;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/** One entry function of a unit: which inputs it allows, what they cover, and their real runs. */
@NullMarked
final class Entry {
  private static final long RUN_NANOS = 30_000;

  /** What a run covers. A test whose course stays the same keeps its place in the ledger. */
  record Course(Set<DecisionRow> rows, Set<Observations.SwitchSelection> selections) {}

  final UnitTask task;
  final PlainValues plain;
  private final Machine machine;
  private final TraceReader reader;
  private final Confirmer confirmer;
  private final StubFailures failures;

  Entry(UnitTask unit) {
    this.task = unit.with(unit.ledger().fresh(), unit.budget(), List.of()).withoutProgress();
    this.plain = new PlainValues(task.options());
    this.machine = task.machine(Simplifications.newContext());
    this.reader = new TraceReader(task.source());
    this.failures = new StubFailures(task.module(), task.source());
    this.confirmer = new Confirmer(task, machine);
  }

  /** Whether the inputs keep to all that the user says of them. */
  boolean allows(InputVector inputs) {
    return ContractWalk.keeps(inputs, task.options()) && Precondition.meant(task, machine, inputs);
  }

  /** The calls of stubs that fail in the plan of some inputs. */
  List<StubCall> statedFailures(InputVector inputs) {
    return failures.planned(inputs);
  }

  /** Empty unless the inputs are allowed, and the machine is sure that the call returns. */
  Optional<Course> course(InputVector inputs) {
    if (!allows(inputs)) {
      return Optional.empty();
    }
    Machine.Course run = machine.course(inputs, Judge.MAX_INSTRUCTIONS);
    task.budget().spend(RUN_NANOS + run.trace().size() * 10L * Effort.CONCRETE_INSTRUCTION_NANOS);
    return run.end() instanceof PathEnd.Returned
            && run.vouchedWords() >= run.trace().size()
            && run.stubsWriteOutputs()
            && run.faithful()
        ? Optional.of(course(run.trace()))
        : Optional.empty();
  }

  Course course(Trace trace) {
    Observations seen = reader.read(trace);
    return new Course(Set.copyOf(seen.rows()), Set.copyOf(seen.selections()));
  }

  /** The inputs as a test, if the real program runs them as predicted and a suite can hold them. */
  Optional<Candidate> confirmed(InputVector inputs) {
    int known = confirmer.candidates().size();
    confirmer.keep(inputs);
    return confirmer.candidates().stream()
        .skip(known)
        .filter(test -> test.clean() && test.faithful() && test.run().undefinedOperations() == 0)
        .filter(
            test ->
                task.source().testsAbnormalRuns()
                    || CppObstacles.of(test.inputs(), test.run()).isEmpty())
        .findFirst();
  }

  List<ReplayMismatch> mismatches() {
    return confirmer.mismatches();
  }
}
