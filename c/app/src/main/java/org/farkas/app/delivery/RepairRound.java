package org.farkas.app.delivery;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * One trial of a suite, with what can be done about its result.
 *
 * @param repairs in their order; each returns whether it has changed the suite. None can do so
 *     without end.
 * @param verdict the outcome if no repair applies
 */
@NullMarked
record RepairRound(List<BooleanSupplier> repairs, Supplier<Attempt> verdict) {
  static RepairRound last(Attempt verdict) {
    return new RepairRound(List.of(), () -> verdict);
  }

  /** The suite has changed already, and must be written anew. */
  static RepairRound again() {
    return new RepairRound(
        List.of(() -> true),
        () -> {
          throw new IllegalStateException("the suite has changed");
        });
  }

  /** Tries a suite, applies the first repair that changes it, and starts again. */
  static Attempt repeat(BooleanSupplier hasTests, Supplier<RepairRound> trial) {
    while (hasTests.getAsBoolean()) {
      RepairRound round = trial.get();
      if (round.repairs.stream().noneMatch(BooleanSupplier::getAsBoolean)) {
        return round.verdict.get();
      }
    }
    return new Attempt.Passed(List.of());
  }
}
