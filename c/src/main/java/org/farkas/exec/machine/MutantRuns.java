package org.farkas.exec.machine;

import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Concrete runs of a program that has a {@linkplain org.farkas.ir.MutantSwitch switch}. */
@NullMarked
public final class MutantRuns {
  private static final int NO_MUTANT = -1;

  private final Machine machine;
  private final Execution x;

  /**
   * A run without a mutant.
   *
   * @param reached the numbers of the mutants whose code it ran
   * @param accessed by object id, the bytes of the inputs that it read or wrote
   * @param planned the same inputs with a result of zero for each stub call that had none
   */
  public record Original(
      ConcreteRun run, BitSet reached, List<BitSet> accessed, InputVector planned) {}

  /** A run of a mutant. */
  public record Mutated(ConcreteRun run, BitSet reached) {}

  public MutantRuns(Machine machine) {
    this.machine = machine;
    this.x = machine.execution();
  }

  public Original original(InputVector inputs, long maxInstructions) {
    Map<MemoryObject, BitSet> accessed = new IdentityHashMap<>();
    x.accessed = accessed;
    try {
      Mutated run = mutated(inputs, NO_MUTANT, maxInstructions);
      InputState state = x.state.inputState();
      return new Original(
          run.run(),
          run.reached(),
          state.objects().stream().map(each -> accessed.getOrDefault(each, new BitSet())).toList(),
          state.unplanned().withResults(inputs));
    } finally {
      x.accessed = null;
    }
  }

  public Mutated mutated(InputVector inputs, int mutant, long maxInstructions) {
    BitSet reached = x.marks.select(mutant);
    return new Mutated(machine.runConcretely(inputs, maxInstructions), reached);
  }

  /** The machine, with one mutant switched on; with none for a negative number. */
  public Machine with(int mutant) {
    x.marks.select(mutant);
    return machine;
  }
}
