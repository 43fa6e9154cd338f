package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.junit.jupiter.api.Test;

/** A run that ends with exit code 1 says why in its last line. */
@WithoutLibrarySearch
class ExitCausesTest extends ProjectFixture {
  private static final String SOURCE =
      """
      int f(int a) {
        if (a > 3) {
          __asm__("cpuid");
          if (a > 9) return 2;
        }
        return 0;
      }
      """;

  @Test
  void openTargetsNameTheOptionThatAllowsThem() throws IOException {
    file("a.c", SOURCE);

    assertThat(run("--criterion=branch", "--budget=500ms")).as(said()).isOne();
    assertThat(errors.toString().lines().toList().getLast())
        .matches("farkas: note: exit code 1, because \\d targets? (is|are) open\\..*")
        .contains("The suites were written.", "--require branch=PERCENT");

    assertThat(run("--criterion=branch", "--budget=500ms", "--require=branch=10")).isZero();
    assertThat(said()).doesNotContain("exit code 1");
  }
}
