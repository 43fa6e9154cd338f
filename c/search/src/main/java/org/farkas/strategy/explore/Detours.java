package org.farkas.strategy.explore;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Other endings for a path that reaches an open target but gives no test, because it then faults or
 * depends on an address. They branch off after the target, so the search by distance would drop
 * them. The last branch is tried first: it is usually the check that failed.
 */
@NullMarked
final class Detours {
  /** There may be no such test, and the exploration must still end. */
  private static final int MAX_ATTEMPTS_PER_TARGET = 48;

  private static final int MAX_SIDES_PER_PATH = 8;

  private final Ledger ledger;
  private final List<Pending> ofPath = new ArrayList<>();
  private final Deque<Pending> waiting = new ArrayDeque<>();
  private final Map<Target, Integer> attempts = new HashMap<>();

  Detours(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Notes a branch that the current path has not taken. */
  void add(Pending side) {
    ofPath.add(side);
  }

  /**
   * Ends the current path.
   *
   * @param missed the targets that it has reached, and that are still open
   */
  void endPath(List<Target> missed) {
    if (missed.stream().anyMatch(this::mayTry)) {
      ofPath.reversed().stream()
          .filter(side -> !side.dependsOnAddress())
          .limit(MAX_SIDES_PER_PATH)
          .toList()
          .reversed()
          .forEach(waiting::push);
    }
    ofPath.clear();
  }

  /** The next side whose path has passed an open target. */
  Optional<Pending> next() {
    while (!waiting.isEmpty()) {
      Pending side = waiting.pop();
      List<Target> passed =
          side.taken()
              ? List.of()
              : ledger.preview(side.alternative().orElseThrow().trace()).newlyCovered();
      if (passed.stream().anyMatch(this::mayTry)) {
        passed.forEach(target -> attempts.merge(target, 1, Integer::sum));
        return Optional.of(side);
      }
    }
    return Optional.empty();
  }

  void clear() {
    waiting.clear();
  }

  private boolean mayTry(Target target) {
    return attempts.getOrDefault(target, 0) < MAX_ATTEMPTS_PER_TARGET;
  }
}
