package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** MC/DC includes switch labels and function entries. */
class McdcStructureTest extends CertifyFixture {
  private static final String MODES =
      """
      static int base(void) { return 50; }
      int rate(int mode, int on)
      {
          if (!on) return 0;
          switch (mode) {
          case 1: return 100;
          case 7: return base();
          }
          return 1;
      }
      """;

  private List<String> items(String unit, String kind) throws IOException {
    return result(unit)
        .get("items")
        .valueStream()
        .filter(item -> item.get("kind").asText().equals(kind))
        .map(item -> item.get("text").asText() + ": " + item.get("verdict").asText())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"mcdc, conditions: 2 of 2", "mcdc-unique-cause, condition pairs: 1 of 1"})
  void everyLabelAndEveryFunctionHasATest(String criterion, String conditions) throws IOException {
    generated(MODES, "rate", "--criterion", criterion);

    assertThat(items("rate", "case"))
        .containsExactlyInAnyOrder(
            "case 1: covered", "case 7: covered", "no label of switch (mode) matches: covered");
    assertThat(items("rate", "entry")).containsExactly("base: covered", "rate: covered");
    assertThat(result("rate").get("tests")).hasSize(4);
    assertThat(said()).contains(conditions + ", switch labels: 3 of 3, function entries: 2 of 2");
  }

  @Test
  @Unstrengthened
  void aFunctionWithoutDecisionsGetsOneTestAndAComparisonGetsAHint() throws IOException {
    String text =
        """
        int same(unsigned a, unsigned b) { return a == b; }
        unsigned twice(unsigned a) { return 2 * a; }
        """;

    generated(text, "same");
    assertThat(said()).contains("1 of 1 target covered by 1 test", "--criterion values");
    assertThat(suite("same")).contains("same(0");

    generated(text, "twice");
    assertThat(said()).contains("1 of 1 target covered by 1 test").doesNotContain("values");
  }

  @Test
  @InTier(Tier.ALL)
  void theHintedCriterionMakesTheComparisonTrueAndFalse() throws IOException {
    generated("int same(int a, int b) { return a == b; }", "same", "--criterion", "mcdc,values");

    assertThat(items("same", "value")).containsExactly("a == b: covered", "a == b: covered");
    assertThat(said()).doesNotContain("--criterion values");
  }

  @ParameterizedTest
  @Sampled(every = 5)
  @ValueSource(strings = {"portfolio", "explore", "bounded", "refine", "invariants"})
  void deadLabelsAndEntriesAreProvedAndCertified(String strategy) throws IOException {
    String text =
        """
        static int never(void) { return 9; }
        int f(unsigned char x)
        {
            switch (x % 2) {
            case 0: return 1;
            case 1: return 2;
            default: return never();
            }
        }
        """;

    generated(text, "f", "--strategy", strategy);

    assertThat(notCovered(result("f")))
        .containsExactly("never entered infeasible", "default taken infeasible");
    assertThat(certify()).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void theEntryMarkLeavesUnusualBodiesIntact() throws IOException {
    String text =
        """
        #define DEFINE(name) static int name(void) { return 1; }
        DEFINE(made)
        static void empty(void) {}
        static int labelled(void) { __label__ out; goto out; out: return 2; }
        static double exact(double x) {
        #pragma STDC FP_CONTRACT OFF
            return x * x + 1;
        }
        int main(void) { empty(); (void)(made() + labelled() + exact(2)); }
        """;

    generated(text, "main");

    assertThat(items("main", "entry")).hasSize(5).allMatch(item -> item.endsWith(": covered"));
    assertThat(notInSuite(result("main"))).isEmpty();
  }
}
