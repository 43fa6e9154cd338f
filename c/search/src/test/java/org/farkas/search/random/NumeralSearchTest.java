package org.farkas.search.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.farkas.criteria.BranchCriterion;
import org.farkas.search.SearchedUnit;
import org.farkas.search.portfolio.Portfolio;
import org.farkas.testing.Sampled;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several numbers in one text that must fit together. */
class NumeralSearchTest {
  @TempDir Path scratch;

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        int unit(const char *s) {
          unsigned a, b, c, d;
          if (sscanf(s, "%u.%u.%u.%u", &a, &b, &c, &d) != 4) return -1;
          return a == 192 && b == a - 24 && d == b + 87;
        }
        """,
        """
        int unit(const char *s) {
          int y, m;
          return sscanf(s, "%4d-%2d", &y, &m) == 2 && y > 1900 && y % 400 == 0 && m == y / 200;
        }
        """,
        """
        int unit(FILE *in) {
          int v, sum = 0;
          for (int n = 0; n < 3 && fscanf(in, "%d", &v) == 1 && v >= 0 && v < 1000; n++) sum += v;
          return sum == 2500 ? 1 : 0;
        }
        """,
        """
        int unit(void) {
          FILE *f = fopen("a.pgm", "r");
          int w, h;
          return f && fscanf(f, "P5 %d %d", &w, &h) == 2 && w > 600 && h == w - 160;
        }
        """,
      })
  @Sampled(every = 4)
  void everyBranchIsCovered(String text) {
    SearchedUnit unit =
        SearchedUnit.of(
            scratch,
            "#include <stdio.h>\n" + text,
            new BranchCriterion(),
            60_000,
            false,
            task -> new Portfolio(task, List.of(NumeralSearch::new), 1).run());
    assertThat(unit.ledger().undecided()).isEmpty();
  }
}
