package org.farkas.strategy.evolve;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.farkas.criteria.Label;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.search.SearchedUnit;
import org.farkas.search.UnitTask;
import org.farkas.testcase.DistanceRunner.OfCondition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chains of branches and the influence matrix, as the code gives them. */
class BranchAnalysisTest {
  private static UnitTask task;

  @BeforeAll
  static void load(@TempDir Path scratch) {
    String text =
        """
        int stored;
        static int twice(int v) { if (v == 40) return 0; return 2 * v; }
        int unit(int i, int j, int k, int l) {
          int x = 0;
          if (i > 0) x = j;
          if (x > 0 && k > 0) { if (l > 0) return 1; }
          else if (twice(k) == 12) return 2;
          for (int n = 0; n < 3; n++) x++;
          while (j > 7) { if (j == 99) break; j /= 2; }
          switch (l) { case 5: return i < -3 ? (stored == 4 ? 3 : 4) : 5; default: return 0; }
        }
        """;
    AtomicReference<UnitTask> given = new AtomicReference<>();
    SearchedUnit.of(
        scratch,
        text,
        Criteria.named("branch").orElseThrow(),
        1,
        false,
        each -> {
          given.set(each);
          return null;
        });
    task = given.get();
  }

  private static int condition(String text) {
    return task.source().conditions().stream()
        .filter(each -> each.text().equals(text))
        .findFirst()
        .orElseThrow()
        .id();
  }

  private static List<String> chain(String text) {
    return new BranchChains(task, new SplittableRandom(1))
        .to(new Label.ConditionOutcome(condition(text), true, false)).stream()
            .map(
                each ->
                    each instanceof OfCondition(int id, boolean value)
                        ? (value ? "" : "not ") + task.source().conditions().get(id).text()
                        : "case")
            .toList();
  }

  private static Optional<Set<Integer>> influence(String text) {
    return new StaticInfluence(task).parameters(new OfCondition(condition(text), true));
  }

  @Test
  void aChainHasTheEnclosingOutcomesOfEveryKindOfStatement() {
    assertThat(chain("l > 0")).containsExactly("x > 0", "k > 0", "l > 0");
    assertThat(chain("j == 99")).containsExactly("j > 7", "j == 99");
    assertThat(chain("stored == 4")).containsExactly("case", "i < -3", "stored == 4");
    assertThat(chain("v == 40")).endsWith("v == 40").containsAnyOf("not x > 0", "not k > 0");
  }

  @Test
  void theMatrixOfTheThesisHasTheIndirectInfluence() {
    assertThat(influence("i > 0")).contains(Set.of(0));
    assertThat(influence("x > 0")).contains(Set.of(0, 1));
    assertThat(influence("k > 0")).contains(Set.of(2));
    assertThat(influence("l > 0")).contains(Set.of(3));
  }

  @Test
  void influencePassesThroughCallsButNotThroughMemory() {
    assertThat(influence("v == 40")).contains(Set.of(2));
    assertThat(influence("twice(k) == 12")).contains(Set.of(2));
    assertThat(influence("stored == 4")).isEmpty();
  }
}
