package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

class CountPathsTest extends CommandLineFixture {
  /** All targets are covered at once; by counted work, the paths take several turns. */
  @Test
  @InTier(Tier.ALL)
  void countingGoesOnWhenNoTargetIsOpen() throws IOException {
    String text =
        """
        int ones(unsigned x) {
          int n = 0;
          for (int i = 0; i < 12; i++) if (x >> i & 1) n++;
          return n;
        }
        """;
    generate(text, "--all", "--count-paths", "--deterministic", "--budget", "60s");
    assertThat(out.toString()).containsPattern("paths of ones: 4,?096 feasible, .* all found");
  }

  @Test
  void aProjectRunCountsThePathsOfEachFunctionEveryTime() throws IOException {
    String text =
        """
        int sign(int x) { return x > 0 ? 1 : 0; }
        int both(int x, int y) { return (x > 3 ? 1 : 0) + (y > 5 ? 2 : 0); }
        """;
    for (int run = 0; run < 2; run++) {
      assertThat(generate(text, "--count-paths")).as(said()).isZero();
      assertThat(out.toString())
          .contains(
              "paths of sign: 2 feasible", "paths of both: 4 feasible, 0 infeasible, all found");
      assertThat(result("both").at("/paths/functions/1/feasible").asInt()).isEqualTo(4);
    }
  }
}
