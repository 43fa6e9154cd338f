package org.farkas.cli.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code long double} is computed exactly, on concrete values and on inputs. */
class LongDoubleTest extends CommandLineFixture {
  @ParameterizedTest
  @ValueSource(strings = {"explore", "bounded"})
  @InTier(Tier.ALL)
  void whatOnlyItsPrecisionAndRangeReachIsCovered(String strategy) throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <math.h>
                struct total { int n; long double sum; };
                long double measure(void);
                int tenth(long double x) { if (x == 0.1L) return 1; return x > 1e400L && !isinf(x); }
                int odd(unsigned long long n) { return (long double)n == 9007199254740993.0L ? 1 : 0; }
                int lost(long double x) { return x > 1 && (double)x == 1; }
                int product(int a) { return a * 3.0L == 370368 ? 1 : 0; }
                long double functions(long double x) { return floorl(x) == -7 ? sqrtl(fabsl(x)) / 3 : -x; }
                void add(struct total *t, float v) { if (t->sum < measure()) t->sum += v; }
                """,
                "--strategy",
                strategy))
        .as(said())
        .isEmpty();
    assertThat(said()).doesNotContain("mismatch");
    assertThat(suite("tenth")).containsPattern("tenth\\w*\\(0\\.1L[,)]");
  }

  @Test
  @InTier(Tier.ALL)
  void proofsAreConfirmed() throws IOException {
    assertThat(
            notCoveredIn(
                """
                int f(int n, long double x) {
                  if ((long double)n > 1e12L) return 1;
                  if (x < -2.5L) return 2;
                  return x == -2.5L ? 3 : 0;
                }
                """,
                "--range",
                "x=-2.5..7"))
        .containsExactly(
            "f: (long double)n > 1e12L true infeasible", "f: x < -2.5L true infeasible");
    assertThat(farkas("certify", results().toString(), "--timeout", "10m")).as(said()).isZero();
  }

  @Test
  void aConversionThatDoesNotFitIsAFinding() throws IOException {
    notCoveredIn("int f(long double x) { return x > 1e10L ? (int)x : 0; }");
    assertThat(result("f").get("findings").toString()).contains("conversion of a long double");
  }
}
