package org.farkas.app.project.module;

import java.util.Comparator;
import java.util.List;
import org.farkas.job.queue.QueuedFile;
import org.jspecify.annotations.NullMarked;

/** Tries to prove the open targets of C++ functions for any state of their objects. */
@NullMarked
final class AnyStatePass {

  private static final long LEAST_MILLIS = 150;
  private static final long MOST_MILLIS = 1_000;

  private AnyStatePass() {}

  /** Functions with few open targets go first. */
  static void run(List<FunctionSearch> searches, QueuedFile time, double part) {
    time.polish(
        part,
        searches.stream()
            .filter(each -> !each.wantedProofs().isEmpty())
            .sorted(Comparator.comparingInt(each -> each.wantedProofs().size()))
            .toList(),
        _ -> 1,
        (each, millis) ->
            millis <= 0
                ? 0
                : time.timed(
                    Math.clamp(millis, LEAST_MILLIS, MOST_MILLIS), each::proveForAnyState));
  }
}
