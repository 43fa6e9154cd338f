package org.farkas.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.farkas.cli.fixtures.Programs;

/** What every installation must do, in a folder outside it that has a copy of the examples. */
final class MainJobs {
  /** Runs a script that must succeed, with {@code farkas} on the path, and returns its output. */
  interface Shell {
    String run(String script) throws Exception;
  }

  private MainJobs() {}

  /** The shell of the user who runs the tests, with the Farkas that is installed below a folder. */
  static Shell shell(Path work, Path home) {
    return script ->
        Programs.run(
            work,
            "env",
            "--unset=FARKAS_NO_BUILD",
            "PATH=" + home + "/.local/bin:" + System.getenv("PATH"),
            "bash",
            "-ec",
            script);
  }

  /** The three jobs of the README. */
  static void testCProject(Shell shell) throws Exception {
    shell.run("farkas generate examples/greenhouse --deterministic --require mcdc=100 --out c");
    assertThat(shell.run("make -C c/tests test")).contains("ok 1", "all suites pass");
    assertThat(shell.run("farkas certify c")).contains("1 of 1 certificate confirmed");
    assertThat(shell.run("farkas check examples/greenhouse --out c")).contains("mcdc 100 %");
    assertThat(
            shell.run(
                """
                cp -r examples/greenhouse edited
                sed -i 's/target - 10/target - 9/' edited/src/climate.c
                farkas diff examples/greenhouse edited --out d || echo "exit code $?"
                """))
        .containsPattern("different +climate_step")
        .contains("exit code 1");
  }

  static void testMavenProject(Shell shell) throws Exception {
    shell.run("cd examples/bank; farkas generate . --deterministic --install --require branch=100");
    assertThat(shell.run("cd examples/bank; mvn -B test"))
        .contains("Running com.acme.AccountFarkasTest")
        .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0");
  }
}
