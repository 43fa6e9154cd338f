package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Floating numbers and addresses as texts, written and read. */
class NumberTextsTest extends CommandLineFixture {
  NumberTextsTest() {
    super(300_000);
  }

  @Test
  @InTier(Tier.ALL)
  void numbersInTextsAreReadExactly() throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <stdio.h>
                #include <stdlib.h>
                int between(const char *s) {
                  double d = atof(s);
                  if (d > 2.5 && d < 2.75) return 1;
                  if (d < -1e3) return 2;
                  return 0;
                }
                int kilo(const char *s) {
                  char *end;
                  double v = strtod(s, &end);
                  if (end == s) return -1;
                  if (*end == 'k') v *= 1000;
                  else if (*end) return -2;
                  return v >= 1500.0 ? 1 : 0;
                }
                int point(const char *s, double *x) {
                  float f;
                  double d;
                  if (sscanf(s, "%f,%lf", &f, &d) != 2) return -1;
                  if (f == 0.5f) return 1;
                  *x = d;
                  return 0;
                }
                """))
        .isEmpty();
    assertThat(suiteAndHeader("between")).doesNotContain("atof_call");
  }
}
