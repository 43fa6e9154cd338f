package org.farkas.cli.inputs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Parameters that are arrays of arrays whose length is another parameter's. */
class VariableRowsTest extends CommandLineFixture {
  VariableRowsTest() {
    super(300_000);
  }

  @Test
  @InTier(Tier.ALL)
  void theirElementsAreInputs() throws IOException {
    assertThat(
            notCoveredIn(
                """
                int trace(int n, int m[n][n]) {
                  int t = 0;
                  if (n < 1 || n > 3) return -1;
                  for (int i = 0; i < n; i++) t += m[i][i] & 7;
                  return t == 20;
                }
                int wide(int w, int h, const unsigned char img[static restrict h][2 * w + 1]) {
                  if (w != 2 || h != 3) return 0;
                  return img[h - 1][2 * w] == 200 && img[0][0] != 200;
                }
                int pages(int n, short c[n][n][4]) { return n == 2 && c[1][1][3] == 9; }
                int rows(int n, long (*p)[n]) { return p && n == 3 && p[1][2] == 5; }
                int old(n, m) int n; int m[4][n]; { return n == 2 && m[3][1] > 3; }
                """,
                "--criterion",
                "mcdc"))
        .as(said())
        .isEmpty();
    assertThat(suite("trace")).containsPattern("trace\\(\\d+, \\(void \\*\\)&?m\\)");
  }

  @Test
  void functionsWithoutSourceWriteAndReadThem() throws IOException {
    assertThat(
            notCoveredIn(
                """
                void fill(int n, double m[n][n]);
                extern int total(int rows, int cols, const int (*m)[cols]);
                int filled(int n) {
                  double m[4][4] = {{0}};
                  if (n != 4) return 0;
                  fill(n, m);
                  if (m[0][0] > 2.5) return 1;
                  return 0;
                }
                int totalled(int n, int m[n][n]) {
                  if (n != 2 || !m) return 0;
                  if (total(n, n, m) == 7) return 1;
                  return 0;
                }
                int given(int n, int (*f)(int n, int m[n][n]), int (*m)[n]) {
                  if (f && n == 2 && f(n, m) == 5) return 1;
                  return 0;
                }
                """,
                "--criterion", "mcdc"))
        .as(said())
        .isEmpty();
    assertThat(suiteAndHeader("filled"))
        .contains("void fill_stub(int n, double m[]) __asm__(\"fill\");");
  }

  @Test
  void theyMayBeginWithinWhatAnotherOneLeadsTo() throws IOException {
    assertThat(
            notCoveredIn(
                """
                int shift(int n, int (*p)[n], int (*q)[n]) {
                  if (n != 2 || !p || !q) return -1;
                  p[0][1] = 1;
                  q[0][0] = 2;
                  if (p[0][1] == 2) return 2;
                  return 0;
                }
                """,
                "--criterion",
                "branch"))
        .as(said())
        .isEmpty();
    assertThat(suite("shift"))
        .containsPattern("\\(void \\*\\)\\(\\w+ \\+ 1\\)")
        .doesNotContain("not compared");
  }

  /** C leaves lengths below 1 undefined, gcc warns of calls with them; programs check for them. */
  @Test
  void theirLengthsMayBeNegative() throws IOException {
    assertThat(
            notCoveredIn(
                """
                int f(int n, int m[n][n]) { if (n > 0) return m[0][0] > 3; if (n == -7) return 2; return 0; }
                """,
                "--criterion",
                "branch"))
        .as(said())
        .isEmpty();
    // A length that is not positive is undefined behaviour.
    assertThat(said()).contains("the length of an array is not positive");
    assertThat(notInSuite(result("f"))).hasSize(3);
  }
}
