package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.Programs.CHECKOUT;

import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.base.ContentHash;
import org.farkas.base.Executables;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** The benchmarks that take public code, on code of our own. */
@InTier(value = Tier.ALL, rotates = false) // their budgets are in real time
class ScaleBenchmarksTest extends ProjectFixture {
  @Test
  void testCompMeasuresAllThreeGeneratorsWithGcov() throws Exception {
    Assumptions.assumeTrue(Executables.find("clang-19").isPresent());
    // One branch of eight is dead unless a run sees the variable of an earlier one.
    file(
        "own/tasks/key.c",
        """
        extern int __VERIFIER_nondet_int(void);
        extern void abort(void);
        int runs;
        int main(void) {
          if (++runs > 1) return 2;
          int x = __VERIFIER_nondet_int();
          if (x < 0) abort();
          if (x == 123456789) return 1;
          if (x == 1) return 7 / (x - 1);
          return 0;
        }
        """);
    Assumptions.assumeTrue(shell("echo 'int main() {}' | g++ -m32 -xc++ -o ../probe -") == 0);
    Path manifest =
        Files.writeString(
            folder.resolve("tasks.json"),
            """
            [{"repository": "own/tasks", "path": "key.c", "sha256": "%s", "category": "own"}]
            """
                .formatted(ContentHash.ofFile(root().resolve("own/tasks/key.c"))));
    String command =
        "'%s/benchmarks/testcomp' --folder . --manifest '%s' --all".formatted(CHECKOUT, manifest);

    assertThat(shell(command)).isZero();
    assertThat(folder.resolve("shell.txt"))
        .content()
        .containsPattern("\\| key \\| 8 \\| [\\d.]+ \\| 7 \\| 6 \\| 7 \\|  \\|");

    edit("own/tasks/key.c", "return 2", "return 3");
    assertThat(shell(command)).isEqualTo(2);
    assertThat(folder.resolve("shell.txt")).content().contains("key.c is missing, or is not that");
  }

  @Test
  void aLibraryRunRecordsItsVerdictsItsPeakAndItsModuleTimes() throws Exception {
    file("a.c", "int a(unsigned char x) { return x > 300 ? 1 : 0; }\n");
    String command =
        "'%s/benchmarks/library' --project . --keep ../run --time 2m".formatted(CHECKOUT);

    assertThat(shell(command)).isZero();
    assertThat(folder.resolve("run/figures.md"))
        .content()
        .containsPattern("\\| 1 \\| 0 \\| 3 \\| 2 \\| 1 \\| 100.0 % \\| [1-9]\\d+ \\| 0 \\| 0 \\|");
    assertThat(folder.resolve("run/log.txt")).content().contains("opened a.c", "finished a.c");
    assertThat(shell(command)).isEqualTo(2);
  }
}
