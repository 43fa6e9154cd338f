package org.farkas.schedule;

import java.util.function.BiConsumer;

/** Told of progress, at most some ten times a second; must be quick. */
@FunctionalInterface
public interface Progress {
  /** Shows nothing. */
  Progress NONE = (_, _, _, _) -> {};

  /**
   * @param tests number of candidates that were kept so far
   */
  void changed(int covered, int infeasible, int open, int tests);

  /**
   * An {@link OptionalStep} has failed, and the work goes on without it. If nobody {@linkplain
   * #withFailuresTo listens}, the failure is thrown, so that it never goes unnoticed.
   */
  default void failed(String step, Throwable failure) {
    throw failure instanceof RuntimeException thrown
        ? thrown
        : new IllegalStateException(step + " failed", failure);
  }

  /** The same, with a listener for failed steps. */
  default Progress withFailuresTo(BiConsumer<String, Throwable> listener) {
    Progress shown = this;
    return new Progress() {
      @Override
      public void changed(int covered, int infeasible, int open, int tests) {
        shown.changed(covered, infeasible, open, tests);
      }

      @Override
      public void failed(String step, Throwable failure) {
        listener.accept(step, failure);
      }
    };
  }
}
