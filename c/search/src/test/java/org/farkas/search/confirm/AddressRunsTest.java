package org.farkas.search.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Verdict;
import org.farkas.search.Candidate;
import org.farkas.search.SearchedUnit;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.explore.ExploreSearch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run in which an address decides is no test, and earns nothing from there on. */
class AddressRunsTest {
  private static final String HEAD =
      """
      #include <stdint.h>
      #include <stdio.h>
      #include <stdlib.h>
      #include <string.h>
      static int one(void) { return 1; }
      """;

  @TempDir Path scratch;

  private SearchedUnit explored(String text) {
    Strategy explore =
        new Strategy("explore", List.of(ExploreSearch::new), Strategy.RandomUse.NEVER);
    return SearchedUnit.of(
        scratch, HEAD + text, new BranchCriterion(), 3_000, false, task -> explore.run(task, 1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "struct { int (*f)(void); } s = {one}; void *v = &s; if (*(unsigned *)v == 3) r = 1;",
        "struct { unsigned char d[8]; int *p; } t = {{0}, &r}; int i = 9; if (t.d[i] == 7) r = 1;",
        "if ((uintptr_t)&r % 100003 == 5) r = 1;",
        "if ((uintptr_t)&r < (uintptr_t)&n) r = 1;",
        "int *p = &r, *q = &n; if (memcmp(&p, &q, sizeof p) < 0) r = 1;",
        "char slots[64] = {0}; slots[(uintptr_t)&r >> 12 & 63] = 1;",
        "char text[40]; snprintf(text, sizeof text, \"%p\", (void *)&r);"
      })
  void nothingIsCoveredAfterAnAddressDecides(String use) {
    SearchedUnit unit =
        explored("int unit(int n) { int r = 0; " + use + " if (n > 3) return r; return 2; }");

    assertThat(unit.result().candidates()).noneMatch(Candidate::clean);
    assertThat(unit.result().mismatches()).isEmpty();
    assertThat(unit.ledger().targets())
        .filteredOn(target -> target.text().equals("n > 3"))
        .hasSize(2)
        .allSatisfy(
            target ->
                assertThat(unit.ledger().verdict(target))
                    .isInstanceOfSatisfying(
                        Verdict.Open.class,
                        open -> assertThat(open.text()).contains("numeric address")));
  }

  @Test
  void usesThatAreTheSameAtEveryAddressKeepTheirTests() {
    SearchedUnit unit =
        explored(
            """
            int unit(int *p) {
              int *q;
              memcpy(&q, &p, sizeof q);
              uintptr_t n = (uintptr_t)q;
              if (!n || memcmp(&p, &q, sizeof p) || (n * 3) % _Alignof(int) != 0) return 0;
              if ((intptr_t)n < 0 || n == 0xdeadbee0 || (uintptr_t)(p + 1) - n != 4) return 1;
              if (*(int *)n == 3) return 2;
              return 3;
            }
            """);

    assertThat(unit.result().candidates()).hasSize(3).allMatch(Candidate::clean);
    assertThat(unit.notCovered()).doesNotContainKeys("*(int *)n == 3 true", "*(int *)n == 3 false");
  }

  @Test
  void theSearchLooksForATestThatAvoidsTheAddress() {
    SearchedUnit unit =
        explored(
            """
            int unit(unsigned a, unsigned mode) {
              int r = 0;
              uintptr_t where = (uintptr_t)&r;
              if (a * 7 == 864199) r = 1;
              r += where & (mode * 3 == 370371 ? 0 : 4096) ? 2 : 0;
              return r;
            }
            """);

    assertThat(unit.ledger().targets())
        .filteredOn(target -> target.text().startsWith("a * 7"))
        .hasSize(2)
        .allSatisfy(
            target ->
                assertThat(((Verdict.Covered) unit.ledger().verdict(target)).tests())
                    .anyMatch(test -> unit.result().candidates().get(test).clean()));
  }

  @Test
  void resultsThatAnAddressDecidesAreNotCompared() {
    SearchedUnit unit =
        explored(
            """
            static char slots[64];
            struct halves { unsigned low : 20, high : 12; unsigned rest; } copy;
            char *unit(int n) {
              int *p = &n;
              memcpy(&copy, &p, sizeof copy);
              if (n > 3) n = 0;
              return slots + ((uintptr_t)p >> 12 & 63);
            }
            """);

    assertThat(unit.result().candidates())
        .hasSize(2)
        .allSatisfy(
            test -> {
              assertThat(test.clean()).isTrue();
              assertThat(test.unknown().returned().cardinality()).isEqualTo(8);
              assertThat(test.unknown().variables().get("copy").cardinality()).isEqualTo(8);
            });
  }
}
