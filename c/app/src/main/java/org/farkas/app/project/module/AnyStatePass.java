package org.farkas.app.project.module;

import java.util.Comparator;
import java.util.List;
import org.farkas.job.project.SearchTime;
import org.jspecify.annotations.NullMarked;

/** Tries to prove the open targets of C++ functions for any state of their objects. */
@NullMarked
final class AnyStatePass {
  private static final int DIVISOR = 12;
  private static final long LEAST_MILLIS = 150;
  private static final long MOST_MILLIS = 1_000;

  private AnyStatePass() {}

  /** What the other passes leave to it of a total budget. */
  static long shareOf(long millis, OpenModule module) {
    return module.functions.stream().anyMatch(module.engine::hasAnyState) ? millis / DIVISOR : 0;
  }

  /** Functions with few open targets go first. Returns the core time that the pass took. */
  static long run(List<FunctionSearch> searches, SearchTime time, long coreMillis) {
    List<FunctionSearch> wanting =
        searches.stream()
            .filter(each -> !each.wantedProofs().isEmpty())
            .sorted(Comparator.comparingInt(each -> each.wantedProofs().size()))
            .toList();
    long even = Math.clamp(coreMillis / Math.max(1, wanting.size()), LEAST_MILLIS, MOST_MILLIS);
    return StageTimes.inTurn(
        wanting, time, coreMillis, _ -> even, FunctionSearch::proveForAnyState);
  }
}
