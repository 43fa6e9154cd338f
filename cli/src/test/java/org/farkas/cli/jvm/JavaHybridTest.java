package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaHybridTest extends JavaFixture {
  /** The motivating unit of the thesis. Line 5 is dead, and so is {@code y == 0} in line 4. */
  private static final String FOO =
      """
      public class Foo {
        public static int foo(int x, int y) {
          if (x <= 0 || y <= 0) return 0;
          if (x < y / 2 || y == 0) return 1;
          if ((long) y > 3L * x) return 2;
          int z = fun(x, y);
          if (z > 8 && y == 10) {
            if (z == y) return 3;
          }
          return 4;
        }
        private static int fun(int x, int y) { return (int) (Math.pow(x, 2) / y); }
      }
      """;

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void theMotivatingUnitIsCoveredAndItsDeadBranchesAreProved() throws IOException {
    assertThat(generateFor(java("Foo", FOO), "--strategy", "evolve", "--budget", "1s"))
        .as(said())
        .isZero();

    JsonNode result = result("Foo");
    assertThat(result.get("strategy").asText()).isEqualTo("evolve");
    assertThat(reasons(result)).isEmpty();
    assertThat(result.at("/targets/infeasible").asInt()).isEqualTo(2);
    assertThat(tests("Foo", "Test")).contains("Foo.foo(10, 10)");
  }

  @Test
  @InTier(Tier.ALL)
  void theSolverCoversEquationsThatSearchAloneMisses() throws IOException {
    Path file =
        java(
            "Lock",
            """
            public class Lock {
              public static boolean opens(int x, int y, int z) {
                return 371 * x + 913 * y - 533 * z == 1_193_520
                    && 599 * x - 173 * y + 239 * z == 145_206
                    && 113 * x + 131 * y + 997 * z == -712_424;
              }
            }
            """);
    generateFor(file, "--strategy", "evolve", "--hybrid", "cpg", "--budget", "1s");
    assertThat(tests("Lock", "Test")).contains("assertTrue(Lock.opens(733, 505, -864))");

    generateAnew(file, "--strategy", "evolve", "--hybrid", "none", "--budget", "1s");
    assertThat(tests("Lock", "Test")).contains("assertFalse(").doesNotContain("assertTrue(Lock");
  }

  @ParameterizedTest
  @CsvSource({
    "evolve, --algorithm, egaf, chooses the algorithm",
    "evolve, --hybrid, all, has no value 'all'",
    "evolve, --fitness, best, has no value 'best'",
    "portfolio, --hybrid, cpg, add --strategy evolve",
    "evolve, --disable, seeding, has no part for --disable",
    "jtexpert, --disable, crossover, has no value 'crossover'"
  })
  void aWrongOptionIsRefused(String strategy, String option, String value, String message)
      throws IOException {
    assertThat(generateFor(java("Foo", FOO), "--strategy", strategy, option, value)).isEqualTo(2);
    assertThat(said()).contains(message);
  }
}
