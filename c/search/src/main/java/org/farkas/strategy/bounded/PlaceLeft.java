package org.farkas.strategy.bounded;

import java.util.Optional;
import org.farkas.exec.guarded.GuardedEnd;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.search.Blocker;

/** Places where paths were left, as what may stand in the way of proofs. */
final class PlaceLeft {
  private PlaceLeft() {}

  static Blocker blocker(GuardedEnd end) {
    return end.assumption()
        .map(assumption -> blocker(end, assumption))
        .orElseGet(
            () ->
                new Blocker(
                    end.stack(),
                    Optional.of(end.evaluated()),
                    end.reason(),
                    end.where(),
                    Optional.empty()));
  }

  static Blocker blocker(GuardedEnd end, Assumption guess) {
    return new Blocker(
        end.stack(),
        Optional.of(end.evaluated()),
        new OpenReason.InputBound(guess),
        end.where(),
        Optional.of(guess));
  }
}
