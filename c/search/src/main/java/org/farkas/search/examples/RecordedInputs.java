package org.farkas.search.examples;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.criteria.Label;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.search.Effort;
import org.farkas.search.Examples;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.ConcolicMachine;
import org.farkas.search.confirm.RunComparison;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.UsedMembers;
import org.farkas.testcase.recorded.RecordedCall;
import org.farkas.testcase.recorded.RecordedResults;
import org.farkas.testcase.recorded.RecordedVector;
import org.jspecify.annotations.NullMarked;

/**
 * The recorded calls of a function as examples. The next one is always the call that reaches most
 * of the open decisions which no earlier one has reached.
 */
@NullMarked
public record RecordedInputs(String function, List<RecordedCall> calls) implements Examples {
  private static final long MAX_INSTRUCTIONS = 400_000;

  /** Each round follows the recorded path beyond at least one more stub call. */
  private static final int MAX_STUB_ROUNDS = 8;

  private static final long STUB_MILLIS = 100;

  /** A call that needs a longer array makes slow queries, and a test that nobody can read. */
  private static final int MAX_ELEMENTS = 1_100;

  /** An open decision gets so many calls. */
  private static final int MAX_CALLS_PER_LINE = 3;

  /** The project's tests have covered what these calls cover. */
  @Override
  public boolean mayCover() {
    return false;
  }

  @Override
  public Stream<InputVector> of(UnitTask task, Function<InputVector, NativeRun> probe) {
    if (!task.function().name().equals(function)
        || task.source().pointerBytes() != calls.getFirst().memory().pointerBytes()) {
      return Stream.empty();
    }
    RecordedVector.Unit unit =
        new RecordedVector.Unit(
            task.source(),
            task.function(),
            task.layout(ShapeGuess.FIRST.withFaithfulStubs(true)),
            task.options(),
            task.precondition().isPresent()
                ? UsedMembers.ALL
                : UsedMembers.of(task.source(), task.functions()),
            name ->
                task.module().functions().containsKey(name)
                    || task.module().globals().containsKey(name));
    Machine machine = task.machine();
    List<RecordedCall> left = new ArrayList<>(calls);
    Map<Integer, Integer> tries = new HashMap<>();
    return Stream.generate(() -> takeNearest(task, left, tries))
        .takeWhile(Optional::isPresent)
        .map(call -> inputs(task, unit, machine, call.orElseThrow()))
        .filter(RecordedInputs::hasShortArrays);
  }

  private static boolean hasShortArrays(InputVector inputs) {
    return inputs.layout().objects().stream()
        .noneMatch(each -> each.guessedCount() && each.count() > MAX_ELEMENTS);
  }

  /** Of equally near calls, the first is the smallest. */
  private static Optional<RecordedCall> takeNearest(
      UnitTask task, List<RecordedCall> left, Map<Integer, Integer> tries) {
    Set<Integer> open = openLines(task);
    for (int most = 0; most < MAX_CALLS_PER_LINE; most++) {
      int limit = most;
      ToLongFunction<RecordedCall> nearness =
          call ->
              call.lines().stream()
                  .filter(line -> open.contains(line) && tries.getOrDefault(line, 0) <= limit)
                  .count();
      Optional<RecordedCall> best =
          left.stream()
              .max(Comparator.comparingLong(nearness))
              .filter(call -> nearness.applyAsLong(call) > 0);
      if (best.isPresent()) {
        left.remove(best.get());
        best.get().lines().forEach(line -> tries.merge(line, 1, Integer::sum));
        return best;
      }
    }
    return Optional.empty();
  }

  private static Set<Integer> openLines(UnitTask task) {
    Set<Integer> lines = new HashSet<>();
    for (Label label : OpenLabels.of(task.ledger())) {
      OpenLabels.decision(task.source(), label)
          .ifPresent(id -> lines.add(task.source().decisions().get(id).where().line()));
      if (label instanceof Label.SwitchCase each) {
        lines.add(task.source().switches().get(each.switchId()).where().line());
      }
    }
    return lines;
  }

  /** One reading of a recording, with its stub calls and its run. */
  private record Attempt(RecordedVector vector, InputVector inputs, MutantRuns.Original run) {
    ConcreteRun result() {
      return run.run().result();
    }
  }

  private static InputVector inputs(
      UnitTask task, RecordedVector.Unit unit, Machine machine, RecordedCall call) {
    Attempt best = attempt(task, machine, new RecordedVector(unit, call, false), call);
    if (!RunComparison.isClean(best.result().end())) {
      Attempt other = attempt(task, machine, new RecordedVector(unit, call, true), call);
      best = other.result().instructions() > best.result().instructions() ? other : best;
    }
    DebugLog.log("a recorded call of %s ends: %s", task.function().name(), best.result().end());
    return best.vector().trimmed(best.inputs(), best.run().accessed());
  }

  private static Attempt attempt(
      UnitTask task, Machine machine, RecordedVector vector, RecordedCall call) {
    Attempt plain = run(task, machine, vector, vector.inputs());
    return Collections.disjoint(plain.result().stubCalls().keySet(), call.results().keySet())
        ? plain
        : run(task, machine, vector, withResults(task, vector.inputs(), call));
  }

  private static Attempt run(
      UnitTask task, Machine machine, RecordedVector vector, InputVector inputs) {
    Attempt attempt =
        new Attempt(vector, inputs, new MutantRuns(machine).original(inputs, MAX_INSTRUCTIONS));
    task.budget().spend(attempt.result().instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    return attempt;
  }

  /** A symbolic run makes the objects of the stub calls, so that a solver can later change them. */
  private static InputVector withResults(UnitTask task, InputVector inputs, RecordedCall call) {
    InputVector planned = inputs;
    try (ConcolicMachine machine =
        new ConcolicMachine(task, inputs.layout(), true, new SolverStatistics())) {
      Budget budget = task.budget().slice(STUB_MILLIS);
      for (int round = 0; round < MAX_STUB_ROUNDS && !budget.exhausted(); round++) {
        InputVector made = machine.run(planned, task.budget()).inputs();
        planned = RecordedResults.filled(made, call);
        if (planned.values().equals(made.values())) {
          break;
        }
      }
    }
    return planned;
  }
}
