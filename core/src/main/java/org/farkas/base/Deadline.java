package org.farkas.base;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Applies a {@link Budget} to work that has no partial result, such as a compilation. When the
 * budget ends, the work's {@link ChildProcess} is killed, and the work is abandoned.
 */
@NullMarked
public final class Deadline {
  private static final ScopedValue<Optional<Budget>> CURRENT = ScopedValue.newInstance();

  private Deadline() {}

  /** An error, so that no fallback takes a killed compiler for one that has rejected the code. */
  public static final class Passed extends Error {
    private static final long serialVersionUID = 1;

    public Passed() {
      super("the budget has ended");
    }
  }

  /**
   * Does work within a budget of real time, which replaces that of the caller.
   *
   * @param budget empty for no limit
   * @throws Passed if the work is abandoned
   */
  public static <T> T within(Optional<Budget> budget, Supplier<T> work) {
    return ScopedValue.where(CURRENT, budget).call(work::get);
  }

  /** Gives the budget of this thread to work that another thread will do. */
  public static Runnable inherited(Runnable work) {
    ScopedValue.Carrier budget = ScopedValue.where(CURRENT, CURRENT.orElse(Optional.empty()));
    return () -> budget.run(work);
  }

  /** Abandons the work if its budget has ended. */
  public static void check() {
    if (remainingMillis() == 0) {
      throw new Passed();
    }
  }

  /** After an interrupt the work stops in its own way, which saves its results. */
  static long remainingMillis() {
    return CURRENT
        .orElse(Optional.empty())
        .filter(it -> !it.cancelled())
        .map(Budget::remainingMillis)
        .orElse(Long.MAX_VALUE);
  }
}
