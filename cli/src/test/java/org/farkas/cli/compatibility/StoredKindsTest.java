package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.api.Test;

/** Real runs store the kinds by which reports choose their words. */
class StoredKindsTest extends CommandLineFixture {
  @Test
  void aStubThatReturnsNullIsToldFromOtherFaults() throws IOException {
    generate(
        """
        int *next(void);
        int unit(void) { int *p = next(); int n = p ? 1 : 2; return n + (*p & 1); }
        """,
        "--function=unit",
        "--budget=1s");
    JsonNode result = result("unit");
    assertThat(result.findValuesAsText("faultKind")).containsExactly("NULL_FROM_STUB");
    assertThat(result.at("/requiredPreconditions/0/kind").asText()).isEqualTo("NOT_NULL");
    assertThat(explained(2)).contains("--with FILE if the real function never returns NULL");
  }

  @Test
  void aTargetThatNeedsMoreCallsSaysSo() throws IOException {
    generate(
        "int unit(void) { static unsigned n; return n++ == 900 ? 1 : 0; }\n",
        "--function=unit",
        "--calls=2",
        "--budget=1s");
    assertThat(result("unit").findValue("remedy").get("kind").asText()).isEqualTo("CALLS");
    assertThat(explained(1)).contains("Try: 'calls' for the function in farkas.yaml");
  }

  private String explained(int line) {
    assertThat(farkas("explain", results().toString(), "unit.c:" + line)).as(said()).isZero();
    return out.toString().replaceAll("\\s+", " ");
  }
}
