package org.farkas.app.project.module;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.farkas.app.project.function.Stage;
import org.farkas.base.Budget;
import org.farkas.job.project.SearchTime;
import org.jspecify.annotations.NullMarked;

/** Divides the time of a module among its stages, in core milliseconds. */
@NullMarked
final class StageTimes {
  /** Of a total budget, searches leave this fraction for strengthening. */
  private static final int STRENGTHENING_DIVISOR = 5;

  private final boolean limited;
  private final Map<Stage, Long> shares = new EnumMap<>(Stage.class);

  /** What the stages so far have left of their shares; negative after an overrun. */
  private long unused;

  /**
   * Plans the shares.
   *
   * @param limited whether there is a total budget; without one, only the search has a limit
   */
  StageTimes(OpenModule module, long millis, boolean limited) {
    this.limited = limited;
    if (limited) {
      boolean strengthens = module.options.general().work().strengthen();
      shares.put(Stage.SEQUENCES, SequencePass.shareOf(millis, module));
      shares.put(Stage.PROOFS, AnyStatePass.shareOf(millis, module));
      shares.put(Stage.STRENGTHENING, strengthens ? millis / STRENGTHENING_DIVISOR : 0);
    }
    shares.put(Stage.SEARCH, millis - shares.values().stream().mapToLong(each -> each).sum());
  }

  long share(Stage stage) {
    return shares.getOrDefault(stage, 0L);
  }

  /** The share of a stage, with half of the unused time. Strengthening is last, and gets all. */
  long allowed(Stage stage) {
    if (!limited && stage != Stage.SEARCH) {
      return Long.MAX_VALUE;
    }
    return share(stage) + Math.max(0, unused) / (stage == Stage.STRENGTHENING ? 1 : 2);
  }

  void spent(Stage stage, long millis) {
    unused += share(stage) - millis;
  }

  /** What later modules get. */
  long unused() {
    return limited ? unused : 0;
  }

  /** Gives each function one budget, until the time of the stage is used. Returns what was used. */
  static long inTurn(
      List<FunctionSearch> searches,
      SearchTime time,
      long coreMillis,
      ToLongFunction<FunctionSearch> millis,
      BiConsumer<FunctionSearch, Budget> work) {
    AtomicLong used = new AtomicLong();
    time.forEach(
        searches,
        each -> {
          Budget budget = time.search(millis.applyAsLong(each));
          long start = budget.nowMillis();
          if (used.get() < coreMillis && !budget.exhausted()) {
            work.accept(each, budget);
            used.addAndGet(budget.nowMillis() - start);
          }
        });
    return used.get();
  }
}
