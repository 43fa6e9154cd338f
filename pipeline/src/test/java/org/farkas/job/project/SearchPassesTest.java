package org.farkas.job.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.farkas.base.Budget;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;

/** The lengths of a function's passes under the default total budget, in counted work. */
class SearchPassesTest {
  /** Uses all the time that it gets. */
  private record Greedy(int wanted, boolean progressed, List<Long> lengths)
      implements SearchPasses.Unit {
    @Override
    public boolean untried() {
      return lengths.isEmpty();
    }

    @Override
    public int passes() {
      return lengths.size();
    }

    @Override
    public OptionalLong fixedMillis() {
      return OptionalLong.empty();
    }

    @Override
    public void search(Budget budget) {
      lengths.add(budget.remainingMillis());
      budget.spend(budget.remainingMillis() * 1_000_000);
    }
  }

  private static List<Long> passes(int targets, boolean progresses, int modules) {
    ProjectOptions options =
        new ProjectOptions(
            Path.of("out"),
            "branch",
            OptionalLong.empty(),
            1,
            true,
            false,
            false,
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty());
    SearchTime time = new SearchTime(options, CountedWork.budget(1_000_000), modules);
    Greedy unit = new Greedy(targets, progresses, new ArrayList<>());
    new SearchPasses(time, time.takeForPasses(1, 1), false).run(List.of(List.of(unit)));
    return unit.lengths();
  }

  @Test
  void theOnlyFunctionOfAProjectGetsThirtySecondsWhileItMakesProgress() {
    assertThat(passes(5, true, 1)).containsExactly(800L, 2_400L, 7_200L, 19_600L);
    assertThat(passes(5, false, 1)).containsExactly(800L, 2_400L);
  }

  @Test
  void aModuleGetsHalfOfItsShareAlthoughTheTotalBudgetIsUsedUp() {
    ProjectOptions options =
        new ProjectOptions(
            Path.of("out"),
            "branch",
            OptionalLong.of(60_000),
            2,
            false,
            false,
            false,
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty());
    Budget whole = CountedWork.budget(1_000_000);
    SearchTime time = new SearchTime(options, whole, 10);
    whole.spend(70_000L * 1_000_000);

    assertThat(time.atLeastHalfOfShare(1, time.take(1, 1))).isZero();
    assertThat(time.atLeastHalfOfShare(5, time.take(5, 1))).isEqualTo(2 * 15_000);
    assertThat(time.search(20_000).remainingMillis()).isEqualTo(15_000);
  }

  @Test
  void oneOfManyFunctionsGetsThreeSeconds() {
    assertThat(passes(5, true, 50)).containsExactly(800L, 2_200L);
  }

  @Test
  void aFunctionWithManyTargetsGetsLongerPasses() {
    assertThat(passes(399, false, 1)).containsExactly(800L, 2_400L);
    assertThat(passes(500, false, 1)).containsExactly(5_000L, 15_000L);
  }
}
