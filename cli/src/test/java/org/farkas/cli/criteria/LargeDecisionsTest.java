package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unique-cause pairs of decisions with too many rows to be listed. */
class LargeDecisionsTest extends CommandLineFixture {
  /**
   * Tests for single conditions satisfy the other alternatives now in one way, now in the other.
   */
  private static final String TIED =
      """
      int tied(const int v[12], int x, int y)
      {
          return (x == 7 || y == 4711) && (v[0] || v[1] == 1) && (v[2] || v[3] == 3) && (v[4] || v[5] == 5)
              && (v[6] || v[7] == 7) && (v[8] || v[9] == 9) && (v[10] || v[11] == 11) && x * 3u < 100;
      }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"bounded", "portfolio"})
  void bothRowsOfAPairAreAskedForAtOnce(String strategy) throws IOException {
    assertThat(
            generate(
                TIED,
                "--function",
                "tied",
                "--criterion",
                "mcdc-unique-cause",
                "--strategy",
                strategy))
        .as(said())
        .isZero();
    assertThat(said()).contains("condition pairs: 15 of 15");
  }
}
