package org.farkas.cli.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;
import static org.farkas.cli.fixtures.Programs.run;

import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code benchmarks/benchmark field --whole} on two files with two branches each. */
@InTier(Tier.ALL)
class WholeBenchmarkTest {
  @TempDir Path folder;

  @BeforeEach
  void prepare() throws Exception {
    String tools = "bwrap --unshare-all --ro-bind / / clang-19 --version && llvm-cov-19 --version";
    Tools.require(
        run(folder, "sh", "-c", tools + " && echo usable || true").contains("usable"),
        "a working bubblewrap, clang-19 and llvm-19");
    Path project = Files.createDirectories(folder.resolve("acme/pair"));
    Files.writeString(project.resolve("one.c"), "int one(int a) { if (a) return 1; return 0; }\n");
    Files.writeString(project.resolve("two.c"), "int two(int a) { if (a) return 2; return 0; }\n");
    run(project, "sh", "-c", "git init -q && git add .");
    run(project, "sh", "-c", "git -c user.name=a -c user.email=a@b commit -qm a");
    Files.writeString(
        Files.createDirectory(project.resolve("field-whole")).resolve("compile_commands.json"),
        """
        [{"directory": "%1$s", "file": "one.c", "arguments": ["cc", "-c", "one.c"]},
         {"directory": "%1$s", "file": "two.c", "arguments": ["cc", "-c", "two.c"]}]
        """
            .formatted(project.toRealPath()));
    Files.writeString(
        folder.resolve("field.json"),
        """
        [{"repository": "acme/pair", "commit": "%s", "language": "c", "set": "work",
          "whole": true, "sources": ["."], "files": []}]
        """
            .formatted(run(project, "git", "rev-parse", "HEAD").strip()));
  }

  @Test
  void aFileThatFarkasSkipsCountsAsNotCovered() throws Exception {
    assertThat(
            whole(
                "exec '%s/farkas' \"$@\" --exclude two.c --library=off".formatted(CHECKOUT),
                30,
                "--mutants"))
        .contains("2 of 4 mutants killed")
        .containsPattern("acme/pair . 50.0 % \\(2 of 4\\) . 1 of 1 . [\\d.]+ . 0 ")
        .contains("| acme/pair | yes | 3 |")
        .containsPattern("peak MiB .\\s.*\\s. acme/pair . \\d+ . [1-9]\\d* . [1-9]\\d+ ")
        .containsPattern("acme/pair . [2-9] . 0 . 0 . 0 . 0 . [1-9] . 0 . 0 ");
  }

  @Test
  void aRunThatIsCutKeepsTheSuitesThatItHasWritten() throws Exception {
    Path project = folder.resolve("acme/pair");
    run(project, CHECKOUT + "/farkas", "generate", ".", "--library=off");

    assertThat(whole("cp -R '%s/farkas-out' .; sleep 600".formatted(project), 1))
        .containsPattern("acme/pair . 100.0 % \\(4 of 4\\) . 2 of 2 . [\\d.]+ . cut ");
  }

  @Test
  void aQuickRunNeedsNoReferenceBuildAndALostFileIsNotClean() throws Exception {
    Files.delete(folder.resolve("acme/pair/field-whole/compile_commands.json"));

    assertThat(
            whole("echo oops >>two.c; exec '%s/farkas' \"$@\"".formatted(CHECKOUT), 30, "--quick"))
        .contains("| acme/pair | no | 3 | 0 | 0 | 0 | 1 | 0 |", "two.c failed: compile-error");
  }

  private String whole(String generate, int seconds) throws Exception {
    return whole(generate, seconds, "--set=known");
  }

  private String whole(String generate, int seconds, String option) throws Exception {
    Path launcher = folder.resolve("launcher");
    Files.writeString(launcher, "#!/bin/sh\n[ \"$1\" = generate ] || exit 0\n" + generate + "\n");
    run(folder, "chmod", "+x", launcher.toString());
    return run(
        folder,
        CHECKOUT + "/benchmarks/benchmark",
        "field",
        "--whole",
        "--folder=.",
        "--manifest=field.json",
        "--name=test",
        "--launcher=" + launcher,
        "--seconds=" + seconds,
        option);
  }
}
