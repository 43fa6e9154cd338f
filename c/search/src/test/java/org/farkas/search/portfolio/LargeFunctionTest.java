package org.farkas.search.portfolio;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.criteria.BranchCriterion;
import org.farkas.search.SearchedUnit;
import org.farkas.search.spi.Search;
import org.farkas.strategy.bounded.BoundedSearch;
import org.farkas.strategy.explore.ExploreSearch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches of a function whose frames are so large that waiting states keep them in pages. */
class LargeFunctionTest {
  /** Each step leaves values in registers, which a call that forks must not disturb. */
  private static final String UNIT =
      """
      static int is(int x, int wanted) { if (x == wanted) return 1; return 0; }
      int unit(int a, int b)
      {
          unsigned sum = 0, wide = 0;
          if (a == 77) sum += 1;
          if (is(b, 1234)) sum += 2;
      %s
          if (is(a, 78)) sum += 4;
          if (sum == 3) return 1;
          if (sum == 5) return 2;
          if (sum == 6) return 3;
          return wide;
      }
      """
          .formatted(
              IntStream.range(0, 300)
                  .mapToObj(i -> "wide += %du;".formatted(1_000 + i))
                  .collect(Collectors.joining("\n")));

  @TempDir Path scratch;

  @Test
  void explorationResumesItsStatesWithTheirOwnRegisters() {
    decides(ExploreSearch::new);
  }

  @Test
  void unrollingMergesTheRegistersOfWaitingStates() {
    decides(BoundedSearch::new);
  }

  private void decides(Search.Factory search) {
    SearchedUnit unit =
        SearchedUnit.of(
            scratch,
            UNIT,
            new BranchCriterion(),
            20_000,
            false,
            task -> new Portfolio(task, List.of(search), 1).run(Strategy.RandomUse.NEVER));

    assertThat(unit.notCovered()).isEqualTo(Map.of("sum == 5 true", "infeasible"));
    assertThat(unit.result().mismatches()).isEmpty();
  }
}
