package org.farkas.strategy.simplify;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.stubs.StubFailures;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.confirm.RunComparison;
import org.farkas.search.shrink.UnplannedObjects;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.Played;
import org.farkas.testcase.StubCall;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/** Keeps the stubs of a test from failing by accident, and states the failures that it needs. */
@NullMarked
public final class SucceedingStubs {
  private static final long MAX_INSTRUCTIONS = 200_000;

  /** A call that succeeds may lead to further calls. */
  private static final int MAX_ROUNDS = 8;

  private final UnitTask task;
  private final Machine machine;
  private final StubFailures failures;

  SucceedingStubs(UnitTask task, Machine machine) {
    this.task = task;
    this.machine = machine;
    this.failures = new StubFailures(task.module(), task.source());
  }

  /**
   * Adds tests without failures for what only tests with failures reach. The choice of the suite
   * then keeps a failure only for its own error path.
   */
  public static void addTests(UnitTask task, Confirmer confirmer) {
    SucceedingStubs stubs = new SucceedingStubs(task, task.machine());
    TraceReader reader = new TraceReader(task.source());
    List<Candidate> tests =
        confirmer.candidates().stream().filter(it -> it.clean() && !it.nativeOnly()).toList();
    Set<Object> shown = new HashSet<>();
    tests.stream()
        .filter(it -> !stubs.hasFailure(it))
        .forEach(it -> shown.addAll(reader.read(it.usable()).all()));
    for (Candidate test : tests) {
      if (stubs.hasFailure(test)
          && !task.budget().exhausted()
          && !shown.containsAll(reader.read(test.usable()).all())) {
        stubs
            .withoutFailures(test.inputs())
            .filter(it -> shown.addAll(reader.read(stubs.run(it).trace()).all()))
            .ifPresent(confirmer::keep);
      }
    }
  }

  private boolean hasFailure(Candidate test) {
    return failures.count(test.inputs(), test.run().stubCalls()) > 0
        && !Played.isIn(test.inputs(), task.source());
  }

  private Optional<InputVector> withoutFailures(InputVector start) {
    InputVector inputs = start.withFailingAllocations(List.of());
    for (int round = 0; round < MAX_ROUNDS; round++) {
      ConcreteRun run = run(inputs);
      if (failures.count(inputs, run.stubCalls()) == 0) {
        return Optional.of(run.completed().orElse(inputs))
            .filter(_ -> RunComparison.isClean(run.end()));
      }
      InputVector planned = machine.withCalls(inputs, MAX_INSTRUCTIONS);
      for (StubCall call : failures.planned(planned)) {
        planned = failures.succeeding(call, planned);
      }
      if (planned.equals(inputs)) {
        break;
      }
      inputs = planned;
    }
    return Optional.empty();
  }

  /** The inputs with a plan for each call that fails, and with success wherever that will do. */
  InputVector stated(InputVector start, Predicate<InputVector> holds) {
    InputVector inputs = start;
    for (int round = 0; round < MAX_ROUNDS; round++) {
      boolean unplanned = failures.unplanned(inputs, run(inputs).stubCalls()) > 0;
      InputVector best = unplanned ? withFailingCalls(inputs) : inputs;
      for (StubCall call : failures.planned(best)) {
        InputVector better = failures.succeeding(call, best);
        best = !better.equals(best) && holds.test(better) ? better : best;
      }
      if (best.equals(inputs)) {
        break;
      }
      inputs = best;
    }
    return inputs;
  }

  /** Plans the calls of the stubs that fail, and of no others. */
  private InputVector withFailingCalls(InputVector inputs) {
    InputVector all = machine.withCalls(inputs, MAX_INSTRUCTIONS);
    List<String> failing = failures.planned(all).stream().map(StubCall::function).toList();
    return UnplannedObjects.removed(
        all.withStubCalls(
            all.stubCalls().stream()
                .filter(it -> failing.contains(it.function()) || inputs.stubCalls().contains(it))
                .toList()));
  }

  private ConcreteRun run(InputVector inputs) {
    ConcreteRun run = machine.runConcretely(inputs, MAX_INSTRUCTIONS);
    task.budget().spend(run.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    return run;
  }
}
