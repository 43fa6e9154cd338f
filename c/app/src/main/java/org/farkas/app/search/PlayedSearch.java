package org.farkas.app.search;

import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.model.RunEnd;
import org.farkas.schedule.Progress;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.testcase.Played;
import org.jspecify.annotations.NullMarked;

/** Searches for what is still open with tests that {@linkplain Played play the surroundings}. */
@NullMarked
public final class PlayedSearch {
  /** For targets that no later pass takes up, because they are dead in plain surroundings. */
  private static final long LEAST_MILLIS = 1_500;

  private static final long WAITING_MILLIS = 400;
  private static final long MOST_MILLIS = 10_000;

  private PlayedSearch() {}

  /**
   * Returns the earlier result with the new tests appended.
   *
   * @param first the task whose proofs have been checked
   * @param millis the time that it had
   */
  public static StrategyResult run(
      UnitEngine engine, UnitEngine.Task first, StrategyResult earlier, long millis, Budget whole) {
    Ledger ledger = first.ledger();
    GenerateOptions options = first.options();
    boolean waits = earlier.candidates().stream().anyMatch(it -> it.inputs().stop().timer());

    if ((!waits && ledger.undecided().isEmpty()) || !applies(options) || whole.exhausted()) {
      return earlier;
    }
    Played played = engine.playable(first.function(), options);
    boolean conditional =
        ledger.undecided().stream()
            .anyMatch(
                it ->
                    ledger.verdict(it) instanceof Verdict.Open open
                        && open.reason() instanceof OpenReason.Conditional);
    long left = first.budget().remainingMillis();
    long time =
        conditional || played.reads() || !played.sentinels().isEmpty()
            ? Math.clamp(
                Math.max(left, millis / 2),
                conditional ? LEAST_MILLIS : waits ? WAITING_MILLIS : 0,
                MOST_MILLIS)
            : Math.min(left, LEAST_MILLIS);
    if (!played.any() || time <= 0 || (!played.reads() && ledger.undecided().isEmpty())) {
      return earlier;
    }
    // A test that waits and returns is better than one that is stopped while it waits.
    Ledger own =
        Gathered.credited(
            ledger.only(
                ledger.targets().stream()
                    .filter(it -> !(ledger.verdict(it) instanceof Verdict.Infeasible))
                    .toList()),
            earlier.candidates().stream()
                .filter(it -> it.inputs().stop().none() && !it.run().end().equals(RunEnd.TIMEOUT))
                .toList());
    UnitEngine.Task task =
        new UnitEngine.Task(
                first.function(),
                own,
                options.with(Strategies.PLAYING),
                options.work().deterministic() ? whole.ofWork(time) : whole.slice(time),
                Progress.NONE.withFailuresTo(first.progress()::failed))
            .then(
                new UnitEngine.Simplification(
                    found ->
                        found.candidates().stream()
                            .filter(Candidate::clean)
                            .map(Candidate::number)
                            .collect(Collectors.toSet()),
                    whole.ofWork(first.simplification().deferred() ? 0 : LEAST_MILLIS)));
    StrategyResult more = engine.search(task).result();
    DebugLog.log(
        "%s: played surroundings give %d tests", first.function(), more.candidates().size());
    return ReplacementSearch.appended(earlier, more, ledger);
  }

  private static boolean applies(GenerateOptions options) {
    return options.strategy().name().equals(Strategies.DEFAULT)
        && !Strategies.isReview(options.strategy())
        && mayPlay(options);
  }

  static boolean mayPlay(GenerateOptions options) {
    return options.paths().isEmpty() && !options.countPaths() && !options.testComp();
  }
}
