package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** A query that the end of the budget cuts is asked again by {@code --resume}. */
class ResumeAfterBudgetTest extends CommandLineFixture {
  private static final String BITS =
      """
      int bits(unsigned x)
      {
          int count = 0;
          for (int i = 0; i < 8; i++)
              if (x >> i & 1) count++;
          return count;
      }
      """;

  private int enumerate(String budget) throws IOException {
    return generate(
        BITS,
        "--function",
        "bits",
        "--criterion",
        "paths",
        "--kept-tests",
        "1",
        "--deterministic",
        "--resume",
        "--budget",
        budget);
  }

  @Test
  @InTier(Tier.ALL)
  void noPathIsLost() throws IOException {
    for (String budget : List.of("10ms", "20ms", "30ms")) {
      assertThat(enumerate(budget)).as(said()).isEqualTo(ZERO_WITH_GAPS);
    }

    assertThat(enumerate("30s")).as(said()).isZero();

    assertThat(result("bits").at("/paths/feasible").intValue()).isEqualTo(256);
  }
}
