package org.farkas.cli.searches;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.Sampled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search on branch distances, alone and in the portfolio. */
class EvolveStrategyTest extends CommandLineFixture {
  private static final String BAND =
      """
      #include <math.h>
      int f(double x) { double p = pow(x, 2); if (p > 100.0 && p < 101.0) return 1; return 0; }
      """;

  private static final String NEST =
      """
      int f(int x, int y, int z) {
        if (y == z) if (y > 1000) if (x == 3 * (y % 1000) + 20) return 1;
        return 0;
      }
      """;

  @Test
  void thePortfolioReachesABandThatNoSolverFollows() throws IOException {
    assertThat(notCoveredIn(BAND)).isEmpty();
  }

  @Test
  void theRangeOfSineIsANamedAssumptionThatCertifyKnows() throws IOException {
    assertThat(
            notCoveredIn(
                "#include <math.h>\n"
                    + "int f(double a) { double s = sin(a); if (s > 1.0) return 1; if (s != s)"
                    + " return 2; return s > 0.99 ? 3 : 0; }"))
        .containsExactly("f: s > 1.0 true infeasible");
    assertThat(said()).contains("sin is in [-1, 1] or NaN");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }

  @Test
  void aProgramsOwnSineHasNoKnownRange() throws IOException {
    assertThat(
            notCoveredIn(
                "static double sin(double a) { return a; }\n"
                    + "int f(double a) { if (sin(a) > 1.0) return 1; return 0; }"))
        .isEmpty();
  }

  @ParameterizedTest
  @Sampled(every = 4)
  @ValueSource(
      strings = {
        "--algorithm=egaf --hybrid=both",
        "--algorithm=annealing --hybrid=cpg",
        "--algorithm=ea --hybrid=cpg",
        "--algorithm=dcs-et --hybrid=cpg",
        "--algorithm=avm --fitness=al",
        "--algorithm=egaf --hybrid=ceo"
      })
  void everyAlgorithmAndHybridCoversANest(String options) throws IOException {
    assertThat(notCoveredIn(NEST, ("--strategy=evolve " + options).split(" "))).isEmpty();
  }

  @ParameterizedTest
  @Sampled(every = 2)
  @ValueSource(strings = {"egaf", "avm"})
  void theOuterConditionsOfANestGuideTheSearch(String algorithm) throws IOException {
    String text =
        """
        int f(int a, int b, int c, int d, int e) {
          if (a > b) if (c == a) if (d == b) if (e < d) if (b == 73519) if (e > 73000) return 1;
          return 0;
        }
        """;
    assertThat(notCoveredIn(text, "--strategy=evolve", "--algorithm", algorithm)).isEmpty();
  }

  @Test
  void itsOptionsNeedTheStrategy() throws IOException {
    assertThat(generate(NEST, "--all", "--fitness", "dl")).isEqualTo(2);
    assertThat(said()).contains("add --strategy evolve");
    assertThat(generate(NEST, "--all", "--strategy", "evolve", "--hybrid", "all")).isEqualTo(2);
    assertThat(said()).contains("take one of none, cpg, ceo, both");
    assertThat(generate(NEST, "--all", "--disable", "seeding")).isEqualTo(2);
    assertThat(said()).contains("--strategy portfolio has no part for --disable");
    assertThat(generate(NEST, "--all", "--strategy=evolve", "--disable=seeding,x")).isEqualTo(2);
    assertThat(said()).contains("--disable has no value 'x'");
  }
}
