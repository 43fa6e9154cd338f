package org.farkas.search.portfolio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.BranchCriterion;
import org.farkas.schedule.Progress;
import org.farkas.search.SearchedUnit;
import org.farkas.search.UnitTask;
import org.farkas.search.spi.Search;
import org.farkas.strategy.explore.ExploreSearch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bug in one search costs neither the tests nor the proofs of the others. */
class FailingSearchTest {
  private static final String UNIT =
      """
      int unit(unsigned char x, unsigned y)
      {
          if (x > 255) return 1;
          if (y * 7 == 864199) return 2;
          return 0;
      }
      """;

  @TempDir Path scratch;

  private final List<String> warnings = new ArrayList<>();

  private SearchedUnit run(Search.Factory... searches) {
    Progress listening =
        Progress.NONE.withFailuresTo((step, e) -> warnings.add(step + ": " + e.getMessage()));
    return SearchedUnit.of(
        scratch,
        UNIT,
        new BranchCriterion(),
        5_000,
        false,
        task ->
            new Portfolio(
                    task.with(
                        new UnitTask.Tools(
                            task.runner(), task.testTimeoutMillis(), task.solvers(), listening)),
                    List.of(searches),
                    1)
                .run(Strategy.RandomUse.NEVER));
  }

  private static Search.Factory failingAfter(Consumer<UnitTask> work) {
    return (task, _, _) ->
        _ -> {
          work.accept(task);
          throw new IllegalStateException("on purpose");
        };
  }

  @Test
  void theOtherSearchesGoOn() {
    Search.Factory notOpened =
        (_, _, _) -> {
          throw new IllegalStateException("at the start");
        };
    Search.Factory failsLast =
        (_, _, _) ->
            new Search() {
              @Override
              public boolean advance(Budget budget) {
                return false;
              }

              @Override
              public void answerSideQuestions() {
                throw new IllegalStateException("at the end");
              }
            };

    SearchedUnit unit = run(notOpened, failingAfter(_ -> {}), failsLast, ExploreSearch::new);

    assertThat(unit.notCovered()).containsOnlyKeys("x > 255 true").containsValue("infeasible");
    assertThat(unit.result().certificates()).hasSize(1);
    assertThat(warnings)
        .containsExactly(
            "a search: at the start",
            "a search: on purpose",
            "the search for faults and preconditions: at the end");
  }

  @Test
  void aProofWithoutItsCertificateIsWithdrawn() {
    SearchedUnit unit =
        run(
            failingAfter(
                task ->
                    task.ledger()
                        .markInfeasible(task.ledger().undecided().getLast(), "half", List.of())));

    assertThat(unit.notCovered()).hasSize(4).doesNotContainValue("infeasible");
    assertThat(unit.result().complete()).isFalse();
  }

  @Test
  void aTestThatContradictsAProofStillFailsTheUnit() {
    Search.Factory wrong =
        failingAfter(
            task ->
                task.ledger().markInfeasible(task.ledger().undecided().get(1), "wrong", List.of()));

    assertThatThrownBy(() -> run(wrong, ExploreSearch::new))
        .isInstanceOf(DiagnosticException.class)
        .hasMessageContaining("is proved infeasible by certificate wrong");
  }
}
