package org.farkas.exec.machine;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.observe.Observation;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/** Concrete runs of a program that has a {@linkplain org.farkas.ir.MutantSwitch switch}. */
@NullMarked
public final class MutantRuns {
  /** Leaves every switch off. */
  public static final int NO_MUTANT = -1;

  private final Machine machine;
  private final Execution x;

  /**
   * What a run did.
   *
   * @param reached the numbers of the mutants whose code it ran
   * @param calls of stubs, without those of the set-up
   * @param printed empty if not known
   * @param end only if the result shows too little: it has inexact numbers, or points elsewhere
   */
  public record Run(
      ConcreteRun result,
      BitSet reached,
      List<ObservedCall> calls,
      Optional<String> printed,
      Optional<Observation.End> end) {}

  /**
   * A run without a mutant.
   *
   * @param accessed by object id, the bytes of the inputs that it read or wrote
   * @param planned the same inputs with a result of zero for each stub call that had none
   */
  public record Original(
      Run run, List<BitSet> accessed, List<BitSet> readFirst, InputVector planned) {}

  public MutantRuns(Machine machine) {
    this.machine = machine;
    this.x = machine.execution();
  }

  public Original original(InputVector inputs, long maxInstructions) {
    return original(inputs, maxInstructions, MutantRuns::showsTooLittle);
  }

  /** The same with a choice of the runs whose {@linkplain Run#end end} is read. */
  public Original original(
      InputVector inputs, long maxInstructions, Predicate<ConcreteRun> needsEnd) {
    Map<MemoryObject, BitSet> accessed = new HashMap<>();
    x.accessed = accessed;
    try {
      Run run = run(inputs, NO_MUTANT, maxInstructions, needsEnd);
      InputState state = x.state.inputState();
      return new Original(
          run,
          state.objects().stream().map(each -> accessed.getOrDefault(each, new BitSet())).toList(),
          state.objects().stream()
              .map(each -> x.readFirst.getOrDefault(each, new BitSet()))
              .toList(),
          state.unplanned().withResults(inputs));
    } finally {
      x.accessed = null;
      x.readFirst.clear();
    }
  }

  /** Runs a mutant on the inputs of an earlier run, and reads the same of it. */
  public Run mutated(InputVector inputs, Run original, int mutant, long maxInstructions) {
    return run(inputs, mutant, maxInstructions, _ -> original.end().isPresent());
  }

  private Run run(
      InputVector inputs, int mutant, long maxInstructions, Predicate<ConcreteRun> needsEnd) {
    BitSet reached = x.marks.select(mutant);
    Machine.Watched watched = machine.watch(inputs, maxInstructions, false);
    ConcreteRun result = watched.run().get();
    return new Run(
        result,
        reached,
        watched.calls().stream().filter(call -> !call.setUp()).toList(),
        watched.printed(),
        needsEnd.test(result) || x.state.inputState().observed().orElseThrow().accesses.hasEffects()
            ? watched.end().get()
            : Optional.empty());
  }

  private static boolean showsTooLittle(ConcreteRun run) {
    return Stream.concat(run.returned().stream(), run.after().stream())
        .anyMatch(
            each ->
                !each.unknownBytes().isEmpty()
                    || each.value().pointers().containsValue(new PointerTarget.Elsewhere()));
  }
}
