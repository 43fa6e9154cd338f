package org.farkas.schedule;

import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.base.Category;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * Work that a unit's verdicts can do without: one of its searches, or a step that improves or
 * explains their results. If it fails because of a bug, {@link Progress#failed} is told, and the
 * caller goes on with what it has.
 */
@NullMarked
public final class OptionalStep {
  /** A test covers a target that was proved infeasible: no proof of the unit can be trusted. */
  private static final String CONTRADICTION = "verdict-contradiction";

  private OptionalStep() {}

  /**
   * The result of a step; empty if it has failed.
   *
   * @param step what it is, as the subject of a sentence
   * @throws DiagnosticException if the user's input or the machine is the cause, or if verdicts
   *     contradict each other
   */
  public static <T> Optional<T> get(String step, Progress progress, Supplier<T> work) {
    try {
      return Optional.of(work.get());
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() != Category.INTERNAL
          || e.diagnostic().code().equals(CONTRADICTION)) {
        throw e;
      }
      progress.failed(step, e);
    } catch (RuntimeException | StackOverflowError e) {
      DebugLog.failure(step + " failed", e);
      progress.failed(step, e);
    }
    return Optional.empty();
  }

  /** The same for a step without a result. */
  public static void run(String step, Progress progress, Runnable work) {
    var _ =
        get(
            step,
            progress,
            () -> {
              work.run();
              return true;
            });
  }
}
