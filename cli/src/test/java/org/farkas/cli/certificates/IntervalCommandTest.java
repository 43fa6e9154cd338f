package org.farkas.cli.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Proofs by intervals from the C file to the confirmed certificate, and edited ones. */
class IntervalCommandTest extends CertifyFixture {
  private static final String TEXT =
      """
      int f(int x, int y)
      {
          int r = x & 7;
          int odd = 1;
          if (r > 7) return 1;
          while (odd < y) {
              if (odd % 2 == 0) return 2;
              odd += 2;
          }
          return y > 3;
      }
      """;

  @Test
  void theReportAndTheCertificateSayHow() throws IOException {
    generated(TEXT, "f", "--criterion", "branch", "--range", "y=0..100");
    assertThat(said().toString()).contains("by interval analysis");
    assertThat(certify()).as(said().toString()).isZero();
    assertThat(said().toString()).contains("f/intervals-1: confirmed").contains("range of y");
  }

  @Test
  @InTier(Tier.ALL)
  void editedRangesAreNotBelieved() throws IOException {
    // So many iterations that the checker can't do without the ranges, by following them all.
    generated(TEXT, "f", "--criterion", "branch", "--range", "y=0..100000");
    edit(
        root ->
            root.get("intervals")
                .get("ranges")
                .forEach(
                    at ->
                        at.get("rows")
                            .forEach(
                                row ->
                                    row.forEach(
                                        range -> ((ObjectNode) range).put("remainder", 0)))));
    assertThat(certify()).as(said().toString()).isOne();
    edit(root -> ((ArrayNode) root.get("intervals").get("ranges")).removeAll());
    assertThat(certify()).as(said().toString()).isOne();
    edit(root -> ((ObjectNode) root.get("intervals")).put("ranges", "none"));
    assertThat(certify()).as(said().toString()).isEqualTo(2);
  }
}
