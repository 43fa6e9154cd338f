package org.farkas.strategy.bounded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.farkas.cfg.ranges.RangeMemo;
import org.farkas.criteria.MaskingMcdcCriterion;
import org.farkas.search.SearchedUnit;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.portfolio.Portfolio;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.strategy.refine.RefineSearch;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.farkas.testing.Traps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Targets that one hard input reaches are never called infeasible. A case passes only if the prover
 * decided every target, had nothing left to try, or completed the steps that could prove too much.
 */
@InTier(Tier.GATE)
class TrapsTest {
  private static final int TRAPS = 69;
  private static final long BUDGET_MILLIS = 2_000;
  private static final long MOST_MILLIS = 32_000;
  private static final long SHORT_MILLIS = 125;

  @TempDir Path folder;

  static IntStream traps() {
    return IntStream.rangeClosed(1, TRAPS);
  }

  @ParameterizedTest
  @MethodSource("traps")
  @Sampled(every = 14)
  void nothingReachableIsCalledInfeasible(int number) {
    // Counted work underrates the large formulas of 35 and of the list traps, so they get less.
    if (number >= 38 && number <= 48) {
      searchSoundly(number, SHORT_MILLIS, BoundedSearch::new);
      search(number, MOST_MILLIS, TrapsTest::abstractLoops);
    } else {
      long first = number == 35 ? SHORT_MILLIS : BUDGET_MILLIS;
      Traps.runToEnd(first, MOST_MILLIS, millis -> boundedFinishes(number, millis));
    }
  }

  @ParameterizedTest
  @MethodSource("traps")
  @Sampled(every = 14)
  void noRefinementCallsItInfeasibleEither(int number) {
    Traps.runToEnd(BUDGET_MILLIS, MOST_MILLIS, millis -> refinementFinishes(number, millis));
  }

  @Test
  void aProverThatIsCutShortHasNotFinished() {
    assertThat(boundedFinishes(4, 1)).isFalse();
    assertThat(refinementFinishes(4, 1)).isFalse();
  }

  private boolean boundedFinishes(int number, long millis) {
    List<BoundedSearch> searches = new ArrayList<>();
    SearchedUnit unit =
        searchSoundly(
            number,
            millis,
            (task, confirmer, statistics) -> {
              searches.add(new BoundedSearch(task, confirmer, statistics));
              return searches.getFirst();
            });
    return unit.finished() || searches.getFirst().finishedProofMethods();
  }

  private boolean refinementFinishes(int number, long millis) {
    SearchedUnit unit = searchSoundly(number, millis, RefineSearch::new);
    return unit.finished() || Traps.refinedDeeply(unit.result());
  }

  /** Runs the round that the list traps are about, the abstraction of loops, to its end. */
  private static StrategyResult abstractLoops(UnitTask task) {
    Confirmer confirmer = Confirmer.of(task);
    SolverStatistics statistics = new SolverStatistics();
    RoundPlan plan = new RoundPlan(FirstGuess.of(task), 1, 1_000, true, new HashSet<>());
    boolean again = true;
    while (again) {
      try (BoundedRound round =
          new BoundedRound(task, confirmer, statistics, new RangeMemo(), plan)) {
        round.advance(task.budget());
        assertThat(round.finished()).as("the round has finished").isTrue();
        again = round.invalidated();
        if (!again) {
          assertThat(round.infeasible()).isEmpty();
        }
      }
    }
    return SearchedUnit.result(
        new BoundedSearch(task, confirmer, statistics), confirmer, statistics, true);
  }

  private SearchedUnit searchSoundly(int number, long millis, Search.Factory search) {
    SearchedUnit unit =
        search(number, millis, task -> new Portfolio(task, List.of(search), 1).run());
    assertThat(unit.notCovered()).doesNotContainValue("infeasible");
    return unit;
  }

  private SearchedUnit search(
      int number, long millis, Function<UnitTask, StrategyResult> strategy) {
    return SearchedUnit.of(
        folder,
        text().replace(" t" + number + "(", " unit("),
        new MaskingMcdcCriterion(),
        millis,
        false,
        strategy);
  }

  private static String text() {
    try (InputStream text = TrapsTest.class.getResourceAsStream("/strategy/traps.c")) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
