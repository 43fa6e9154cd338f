package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.api.Test;

/** Which comparison functions have targets where a file has several. */
class ComparisonScopeTest extends CommandLineFixture {
  @Test
  void onlyThoseThatAUnitMayPassHaveTargets() throws IOException {
    String text =
        """
        #include <stdlib.h>
        static int up(const void *a, const void *b) { return *(int *)a < *(int *)b ? -1 : 1; }
        static int down(const void *a, const void *b) { return *(int *)a > *(int *)b ? -1 : 1; }
        void named(int v[2]) { qsort(v, 2, sizeof *v, up); }
        void chosen(int v[2], int rising) { qsort(v, 2, sizeof *v, rising ? up : down); }
        """;

    assertThat(coveredConditions(text, "named")).hasSize(2);
    assertThat(coveredConditions(text, "chosen")).hasSize(6);
  }

  private List<JsonNode> coveredConditions(String text, String function) throws IOException {
    assertThat(generate(text, "--function", function, "--format=none")).as(said()).isZero();
    JsonNode result = result(function);
    assertThat(notCovered(result)).isEmpty();
    assertThat(result.get("tests").findValuesAsText("program")).isSubsetOf("compared", "finding");
    return conditionItems(result);
  }
}
