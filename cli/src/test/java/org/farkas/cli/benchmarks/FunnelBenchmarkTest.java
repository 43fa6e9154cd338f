package org.farkas.cli.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;
import static org.farkas.cli.fixtures.Programs.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code benchmarks/benchmark funnel} with a launcher that copies a made-up report. */
@NullMarked
@InTier(Tier.ALL)
class FunnelBenchmarkTest {
  private static final String REPORT =
      """
      {"targets": {"total": 200, "covered": 190, "notInSuite": 10},
       "files": [{"coveredByLibrary": 100}, {"coveredByLibrary": 20}],
       "libraries": [{"undeliveredTests": 2}, {"undeliveredTests": 1, "funnel": {
         "functions": [{"name": "a", "outcome": "succeeded"}, {"name": "b", "outcome": "succeeded"},
           {"name": "c", "outcome": "succeeded"}, {"name": "d", "outcome": "succeeded"},
           {"name": "e", "outcome": "no-argument", "detail": "struct s"}],
         "losses": [
           {"cause": "fault", "detail": "a.c:3", "runs": 12, "targets": 30, "example": "a(1 | 2)"},
           {"cause": "timeout", "runs": 1, "targets": 2, "example": "b()"}]}}]}
      """;

  @Test
  void onlyAFinishedRunCounts(@TempDir Path folder) throws Exception {
    String manifest =
        String.join(
            ",",
            List.of(
                codeBase(folder, "good", REPORT, "exit 0"),
                codeBase(folder, "failed", REPORT, "exit 4"),
                codeBase(folder, "bare", "{\"targets\": {\"total\": 5, \"covered\": 5}}", "exit 0"),
                codeBase(folder, "slow", "{\"targ", "sleep 600")));
    Files.writeString(folder.resolve("field.json"), "[" + manifest + "]");

    assertThat(measure(folder, "--seconds=2"))
        .contains(
            "| acme/good | 5 | 4 (80.0 %) | 60.0 % | 90.0 % | 3 |",
            "| fault: a.c:3 (30 targets) |",
            "| acme/failed | 5 | 0 (0.0 %) | 0.0 % | 0.0 % | 3 |",
            "| exit code 4 |",
            "| acme/bare | 0 | 0 (0.0 %) | 0.0 % | 100.0 % | 0 |",
            "| no library search |",
            "| acme/slow | 0 | 0 (0.0 %) | 0.0 % | 0.0 % | 0 |",
            "| cut |",
            "1 of 4 code bases have at least 80 %",
            "a mean of 60.0 % of the targets in those, and 15.0 % in all",
            "| uncalled function | no-argument | 2 | 2 | | | acme/good: e (struct s) |",
            "| discarded run | fault | 2 | | 24 | 60 | acme/good: a(1 \\| 2) (a.c:3) |");
  }

  @Test
  void installedRowsAreComparedWithAllRowsAndWithTheSource(@TempDir Path folder) throws Exception {
    String report =
        """
        {"targets": {"total": 200, "covered": 190},
         "libraries": [{"installed": {"file": "tests/rows.c"}}],
         "strength": [
           {"kind": "installed", "targets": 100, "allTargets": 200, "killed": 12, "mutants": 50},
           {"kind": "public", "targets": 150, "allTargets": 200, "killed": 40, "mutants": 50}]}
        """;
    String install = "mkdir tests; printf 'a\\n\\n%0250d\\n' 0 > tests/rows.c; seq 40 > lib.c";
    Files.writeString(
        folder.resolve("field.json"), "[" + codeBase(folder, "good", report, install) + "]");

    assertThat(measure(folder, "--install"))
        .contains("| acme/good | 4 | 10.0 % | 50.0 % | 75.0 % | 24.0 % | 80.0 % | 300 |");
  }

  private static String measure(Path folder, String option) throws Exception {
    Files.writeString(
        folder.resolve("launcher"),
        "#!/bin/sh\n[ \"$1\" = generate ] || exit 0\ncp -R made-up farkas-out\n. ./end.sh\n");
    run(folder, "chmod", "+x", "launcher");
    return run(
        folder,
        CHECKOUT + "/benchmarks/benchmark",
        "funnel",
        "--folder=.",
        "--manifest=field.json",
        "--launcher=launcher",
        "--name=test",
        "--set=funnel1",
        option);
  }

  /** Makes a working copy, and returns its entry for the manifest. */
  private static String codeBase(Path folder, String name, String report, String end)
      throws Exception {
    Path project = folder.resolve("acme").resolve(name);
    Files.writeString(
        Files.createDirectories(project.resolve("made-up")).resolve("project.json"), report);
    Files.writeString(project.resolve("end.sh"), end + "\n");
    run(project, "sh", "-c", "git init -q && git add .");
    run(project, "sh", "-c", "git -c user.name=a -c user.email=a@b commit -qm a");
    return """
    {"repository": "acme/%s", "commit": "%s", "language": "c", "set": "funnel1",
     "whole": true, "sources": ["."], "files": []}
    """
        .formatted(name, run(project, "git", "rev-parse", "HEAD").strip());
  }
}
