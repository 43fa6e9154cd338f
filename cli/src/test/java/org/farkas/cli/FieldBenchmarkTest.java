package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.Programs.CHECKOUT;
import static org.farkas.cli.Programs.run;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code benchmarks/field} on a project whose figures can be counted by hand. */
@InTier(Tier.ALL)
class FieldBenchmarkTest {
  /** Five targets, four branches and three mutants; the second comparison is never true. */
  private static final String SOURCE =
      """
      int same(unsigned char a, unsigned char b) {
        if (a != b) return a;
        if (a != b) return b;
        return 7;
      }
      """;

  @TempDir Path folder;

  @BeforeEach
  void prepare() throws Exception {
    String tools = "bwrap --unshare-all --ro-bind / / clang-19 --version && llvm-cov-19 --version";
    assumeTrue(run(folder, "sh", "-c", tools + " && echo usable || true").contains("usable"));
    Path project = Files.createDirectories(folder.resolve("acme/same"));
    Files.writeString(project.resolve("same.c"), SOURCE);
    Files.writeString(
        project.resolve("compile_commands.json"),
        """
        [{"directory": ".", "file": "same.c", "arguments": ["gcc", "-c", "same.c"]}]
        """);
    run(project, "sh", "-c", "git init -q && git add .");
    String tree = run(project, "git", "write-tree").strip();
    String entry =
        """
        {"repository": "acme/same", "commit": "%s", "language": "c", "set": "%s",
         "sources": ["."], "files": ["same.c"]}
        """;
    Files.writeString(
        folder.resolve("field.json"),
        "[" + entry.formatted(tree, "work") + "," + entry.formatted(tree, "blind") + "]");
  }

  @Test
  void aSuiteIsMeasuredWithoutFarkas() throws Exception {
    assertThat(field("work", CHECKOUT.resolve("farkas")))
        .contains("| acme/same | 5 of 5 | 3 of 4 | 3 of 3 | 3 of 3 | 1 of 1 |");
  }

  @Test
  void aCrashCountsAsZeroAndTheBlindSetShowsOnlyTotals() throws Exception {
    assertThat(field("blind", Path.of("/bin/false")))
        .contains("| sum | 0 of 5 | 0 of 4 | 0 of 3 | – | 0 of 1 |")
        .doesNotContain("acme");
  }

  private String field(String set, Path launcher) throws Exception {
    return run(
        folder,
        CHECKOUT + "/benchmarks/field",
        "--language=c",
        "--folder=.",
        "--manifest=field.json",
        "--set=" + set,
        "--launcher=" + launcher);
  }
}
