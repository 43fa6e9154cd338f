package org.farkas.search.confirm;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.shrink.InputPointer;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which suspect pointer a failing run used: it runs the inputs again with that pointer
 * set to NULL, and the pointer was used if the run ends differently.
 */
@NullMarked
final class PointerRelevance {
  private final UnitTask task;

  /** Pairs of a fault and a pointer that are known to be related; random inputs repeat faults. */
  private final Set<Use> known = new HashSet<>();

  private @Nullable Machine machine;

  PointerRelevance(UnitTask task) {
    this.task = task;
  }

  private record Use(String fault, String pointer) {}

  /**
   * The path of the first suspect that the run used.
   *
   * @param fault identifies what goes wrong in the run, and where
   */
  Optional<String> firstUsed(List<InputPointer> suspects, String fault, InputVector inputs) {
    Optional<String> earlier =
        suspects.stream()
            .map(suspect -> suspect.slot().path())
            .filter(path -> known.contains(new Use(fault, path)))
            .findFirst();
    if (earlier.isPresent() || suspects.isEmpty()) {
      return earlier;
    }
    Outcome original = outcome(inputs);
    for (InputPointer suspect : suspects) {

      if (!outcome(suspect.with(inputs, new PointerTarget.Null())).equals(original)) {
        known.add(new Use(fault, suspect.slot().path()));
        return Optional.of(suspect.slot().path());
      }
    }
    return Optional.empty();
  }

  private record Outcome(PathEnd end, long instructions) {}

  private Outcome outcome(InputVector inputs) {
    if (machine == null) {
      machine = task.machine();
    }
    ConcreteRun run = machine.runConcretely(inputs, Confirmer.MAX_INSTRUCTIONS);
    task.budget().spend(run.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    return new Outcome(run.end(), run.instructions());
  }
}
