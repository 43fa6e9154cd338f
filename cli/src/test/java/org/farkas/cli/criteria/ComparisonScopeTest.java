package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.api.Test;

/** Which comparison functions have targets where a file has several. */
class ComparisonScopeTest extends CommandLineFixture {
  @Test
  void onlyThoseThatAUnitMayPassHaveTargets() throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <stdlib.h>
                static int up(const void *a, const void *b) { return *(int *)a < *(int *)b ? -1 : 1; }
                static int down(const void *a, const void *b) { return *(int *)a > *(int *)b ? -1 : 1; }
                void named(int v[2]) { qsort(v, 2, sizeof *v, up); }
                void chosen(int v[2], int rising) { qsort(v, 2, sizeof *v, rising ? up : down); }
                """))
        .isEmpty();
    assertThat(conditionItems(result("named"))).hasSize(2);
    assertThat(conditionItems(result("chosen"))).hasSize(6);
  }
}
