package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/**
 * What makes {@code generate} exit with 1, which it explains in its last line, and what does not.
 */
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

  private static final String SIGN = "int sign(int x) { return x < 0 ? -1 : 1; }\n";

  /** The machine cannot pass the assembly, so no target of the criterion branch gets a test. */
  private static final String UNREACHED =
      "int g(int a) { __asm__(\"cpuid\"); return a > 9 ? 2 : 0; }\n";

  private int generateBranches(String... options) {
    return run(
        Stream.concat(Stream.of("--criterion=branch", "--budget=500ms"), Stream.of(options))
            .toArray(String[]::new));
  }

  private String lastNote() {
    return errors.toString().lines().toList().getLast();
  }

  @Test
  void openTargetsFailOnlyARequirement() throws IOException {
    file("a.c", SOURCE);

    assertThat(generateBranches()).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(out.toString())
        .containsPattern(
            "\\d targets are open. To enforce a minimum, add --require branch=PERCENT");
    assertThat(said()).doesNotContain("exit code");

    assertThat(generateBranches("--require=branch=10")).as(said()).isZero();
    assertThat(generateBranches("--require=branch=100")).as(said()).isOne();
    assertThat(lastNote())
        .contains("exit code 1, because --require branch=100 is not met", "suites were written");
  }

  @Test
  void untestedCodeFailsOnlyARequirement() throws IOException {
    file("a.c", SIGN);
    file("unused.h", "static inline int twice(int x) { return 2 * x; }\n");

    assertThat(generateBranches()).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(out.toString()).containsSubsequence("unused.h", "Some code is not tested. To");

    assertThat(generateBranches("--require=branch=10")).as(said()).isOne();
    assertThat(lastNote()).contains("some code is not tested");
  }

  @Test
  void aRunFailsUntilSomeTestCoversATarget() throws IOException {
    file("a.c", UNREACHED);

    assertThat(generateBranches()).as(said()).isOne();
    assertThat(lastNote()).contains("exit code 1, because no test covers any target");

    file("b.c", SIGN);
    assertThat(generateBranches()).as(said()).isEqualTo(ZERO_WITH_GAPS);
  }

  @Test
  void codeThatHasNoTargetsOrIsJustifiedNeedsNoTest() throws IOException {
    file("a.c", "int one(void) { return 1; }\n");
    assertThat(generateBranches()).as(said()).isZero();

    file("b.c", "/* farkas: justify: runs only on the board */\n" + UNREACHED);
    assertThat(generateBranches()).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aFileWhoseTestsAreAllWithheldFailsEachRunWithoutARequirement() throws IOException {
    file("a.c", SIGN);
    file(
        "b.cpp",
        """
        #include <stdio.h>
        static const bool started = fopen("%s", "w") == NULL;
        int large(int x) { return x > 3 ? 1 : 0; }
        """
            .formatted(folder.resolve("outside.txt")));

    for (int again = 0; again < 2; again++) {
      assertThat(generateBranches("--framework=plain")).as(said()).isOne();
      assertThat(lastNote())
          .contains("all tests of b.cpp were lost or withheld", "The other suites were written.");
    }
    assertThat(project().findValuesAsText("cause")).containsOnly("withheld");
    assertThat(generateBranches("--require=branch=50")).as(said()).isZero();
  }
}
