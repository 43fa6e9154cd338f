package org.farkas.app.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Ledger;
import org.farkas.model.OpenReason;
import org.farkas.search.Candidate;
import org.farkas.search.SearchedUnit;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.testcase.ShapeOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoutesTest {
  private static final String TEXT =
      """
      int unit(int x) {
        if (x > 5) {
          if (x < 3) return 2;
          return 1;
        }
        return 0;
      }
      """;
  private static final Route.Next EXPLORE = task -> Strategies.named("explore").run(task, 1);

  /** Searches only the inputs from 0 to 4, for which {@code x > 5} is infeasible. */
  private static final Route SMALL_INPUTS =
      (task, next) -> {
        Gathered gathered = new Gathered(task.ledger());
        Ledger own = gathered.account();
        ShapeOptions small = task.options().withRange("x", new ShapeOptions.Range("0", "4"));
        StrategyResult found =
            next.search(task.with(task.code().with(small)).with(own, task.budget(), List.of()));
        assertThat(found.certificates()).isNotEmpty();
        gathered.addTests(
            found, own, UnaryOperator.identity(), new OpenReason.OtherBound("small inputs"));
        return gathered.result(false);
      };

  @TempDir Path scratch;

  @Test
  void theProofsOfAPartialSearchLeaveTargetsOpen() {
    SearchedUnit unit = searched(SMALL_INPUTS);

    assertThat(unit.notCovered())
        .isEqualTo(Map.of("x > 5 true", "bound", "x < 3 true", "bound", "x < 3 false", "bound"));
    assertThat(unit.result().certificates()).isEmpty();
  }

  @Test
  void aLaterSearchOfAllInputsAddsItsTestsAndProofs() {
    Route partThenAll =
        (task, next) -> {
          Gathered gathered = new Gathered(task.ledger());
          gathered.start(SMALL_INPUTS.search(task, next));
          Ledger own = gathered.account();
          assertThat(own.coveredCount()).isOne();
          StrategyResult found = next.search(task.with(own, task.budget(), List.of()));
          gathered.addTestsAndProofs(found, own, UnaryOperator.identity());
          return gathered.result(found.complete());
        };

    SearchedUnit unit = searched(partThenAll);

    assertThat(unit.notCovered()).isEqualTo(Map.of("x < 3 true", "infeasible"));
    assertThat(unit.result().certificates()).hasSize(1);
    assertThat(unit.result().candidates()).extracting(Candidate::number).startsWith(0, 1);
  }

  @Test
  void aTaskPassesInOrderThroughTheRoutesThatAcceptIt() {
    List<String> passed = new ArrayList<>();

    searched(
        new Logging("outer", true, passed),
        new Logging("other", false, passed),
        new Logging("inner", true, passed));

    assertThat(passed).containsExactly("outer", "inner");
  }

  private record Logging(String name, boolean accepting, List<String> log) implements Route {
    @Override
    public boolean accepts(UnitTask task) {
      return accepting;
    }

    @Override
    public StrategyResult search(UnitTask task, Next next) {
      log.add(name);
      return next.search(task);
    }
  }

  private SearchedUnit searched(Route... routes) {
    return SearchedUnit.of(
        scratch,
        TEXT,
        new BranchCriterion(),
        5_000,
        false,
        task -> new Routes(List.of(routes)).search(task, EXPLORE));
  }
}
