package org.farkas.cli.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;

import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.base.ContentHash;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/** Runs {@code benchmarks/benchmark testcomp} on a task of our own. */
@InTier(value = Tier.ALL, rotates = false) // its budget is in real time
class TestCompBenchmarkTest extends ProjectFixture {
  @Test
  void testCompMeasuresAllThreeGeneratorsWithGcov() throws Exception {
    Tools.require("clang-19");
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
    Tools.require(
        shell("echo 'int main() {}' | g++ -m32 -xc++ -o ../probe -") == 0, "g++-multilib");
    Path manifest =
        Files.writeString(
            folder.resolve("tasks.json"),
            """
            [{"repository": "own/tasks", "path": "key.c", "sha256": "%s", "category": "own"}]
            """
                .formatted(ContentHash.ofFile(root().resolve("own/tasks/key.c"))));
    String command =
        "'%s/benchmarks/benchmark' testcomp --folder . --manifest '%s' --all"
            .formatted(CHECKOUT, manifest);

    assertThat(shell(command)).isZero();
    assertThat(folder.resolve("shell.txt"))
        .content()
        .containsPattern("\\| key \\| 8 \\| [\\d.]+ \\| 7 \\| 6 \\| 7 \\|  \\|");

    edit("own/tasks/key.c", "return 2", "return 3");
    assertThat(shell(command)).isEqualTo(2);
    assertThat(folder.resolve("shell.txt")).content().contains("key.c is missing, or is not that");
  }
}
