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
record RepairRound<S>(List<BooleanSupplier> repairs, Supplier<Attempt<S>> verdict) {
  static <S> RepairRound<S> last(Attempt<S> verdict) {
    return new RepairRound<>(List.of(), () -> verdict);
  }

  /** The suite has changed already, and must be written anew. */
  static <S> RepairRound<S> again() {
    return new RepairRound<>(
        List.of(() -> true),
        () -> {
          throw new IllegalStateException("the suite has changed");
        });
  }

  /**
   * Tries a suite, applies the first repair that changes it, and starts again.
   *
   * @param none stands for a suite that has lost all its tests
   */
  static <S> Attempt<S> repeat(BooleanSupplier hasTests, S none, Supplier<RepairRound<S>> trial) {
    while (hasTests.getAsBoolean()) {
      RepairRound<S> round = trial.get();
      if (round.repairs.stream().noneMatch(BooleanSupplier::getAsBoolean)) {
        return round.verdict.get();
      }
    }
    return new Attempt.Passed<>(none);
  }
}
