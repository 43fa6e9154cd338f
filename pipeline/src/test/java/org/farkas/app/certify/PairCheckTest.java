package org.farkas.app.certify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PairCheckTest {
  @Test
  void anInfeasibleRowExcludesOnlyThePairsThatNeedIt() throws IOException {
    assertThat(excluded(1, "c1", "d0.row.TF")).isTrue();
    assertThat(excluded(1, "c0", "d0.row.TF")).isFalse();
    assertThat(excluded(1, "c1", "d1.row.TF")).isFalse();
  }

  @Test
  void anIncompleteTableNeedsAnInfeasibleMaskingTarget() throws IOException {
    assertThat(excluded(2, "c1", "d0.row.TF")).isFalse();
    assertThat(excluded(2, "c1", "c1.false")).isTrue();
  }

  /** Uses the table of {@code a && b}. */
  private static boolean excluded(int missing, String condition, String claim) throws IOException {
    String result =
        """
        {"decisions": [{"id": "d0", "conditions": ["c0", "c1"], "missingCount": %d,
          "rows": [{"values": "F-", "outcome": false}, {"values": "TT", "outcome": true}],
          "missing": [{"values": "TF", "outcome": false}]}]}
        """
            .formatted(missing);
    return PairCheck.excluded(
        new ObjectMapper().readTree(result), condition + ".unique-cause", Set.of(claim));
  }
}
