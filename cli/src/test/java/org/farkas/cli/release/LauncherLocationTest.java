package org.farkas.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;
import static org.farkas.cli.fixtures.Programs.run;

import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.manual.ManualPage;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code ./farkas} finds its checkout wherever it is called from. */
class LauncherLocationTest {
  @TempDir Path folder;

  @Test
  @InTier(Tier.ALL)
  void itRunsThroughAChainOfSymbolicLinks() throws Exception {
    assumeThat(CHECKOUT.resolve("cli/target/farkas.jar")).exists();
    Files.createSymbolicLink(folder.resolve("first"), CHECKOUT.resolve("farkas"));
    Path bin = Files.createDirectory(folder.resolve("my bin"));
    Files.createSymbolicLink(bin.resolve("farkas"), Path.of("../first"));

    assertThat(run(folder, "env", "FARKAS_NO_BUILD=1", "my bin/farkas", "--version"))
        .matches("farkas \\d\\S*( \\(commit \\S+\\))?\n");
  }

  /** The origin is a new repository with the files as they are, so no Git history is needed. */
  @Test
  @InTier(Tier.ALL)
  void aFreshCloneBuildsItselfAndTestsProjectsOutsideIt() throws Exception {
    Path origin = folder.resolve("origin.git");
    run(folder, "git", "init", "--quiet", "--bare", origin.toString());
    String commit =
        """
        export GIT_DIR=$1 GIT_WORK_TREE=$PWD GIT_INDEX_FILE=$1/index
        git add --all
        git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -qm all
        """;
    run(CHECKOUT, "bash", "-ec", commit, "commit", origin.toString());
    Path home = Files.createDirectory(folder.resolve("my home"));
    Path work = Files.createDirectory(folder.resolve("work"));
    String steps = ManualPage.read("docs/tutorial.md").script("git clone");
    run(work, "env", "HOME=" + home, "REPOSITORY=file://" + origin, "bash", "-ec", steps);

    MainJobs.Shell shell = MainJobs.shell(work, home);
    assertThat(shell.run("farkas --version")).contains("building Farkas (first use)");
    MainJobs.testCProject(shell);
    MainJobs.testMavenProject(shell);

    assertThat(run(home.resolve(".local/opt/farkas"), "git", "status", "--porcelain")).isEmpty();
  }
}
