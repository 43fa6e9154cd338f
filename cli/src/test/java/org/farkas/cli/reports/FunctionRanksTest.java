package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.api.Test;

/** A run of named functions ranks its findings as a project run does. */
class FunctionRanksTest extends CommandLineFixture {
  @Test
  void aFaultThatNeedsAnInventedStateIsLessLikely() throws IOException {
    generate(
        """
        static int prices[4];
        static int items;
        void add(unsigned char price) { if (items < 4) prices[items++] = price; }
        int last(void) { return items == 0 ? -1 : prices[items - 1]; }
        """,
        "--function=last",
        "--budget=2s");

    assertThat(said()).contains("Less likely faults").doesNotContain("Faults found");
    assertThat(result("last").get("findings"))
        .isNotEmpty()
        .allSatisfy(each -> assertThat(each.path("rank").asInt()).isGreaterThan(1));
  }
}
