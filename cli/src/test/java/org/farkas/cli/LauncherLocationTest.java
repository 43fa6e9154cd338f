package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.farkas.cli.Programs.CHECKOUT;
import static org.farkas.cli.Programs.run;

import java.nio.file.Files;
import java.nio.file.Path;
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
        .matches("farkas \\d\\S*\n");
  }

  /** The clone has the last commit, without uncommitted changes. */
  @Test
  @InTier(Tier.ALL)
  void aFreshCloneBuildsItselfAndGeneratesASuite() throws Exception {
    assumeThat(CHECKOUT.resolve(".git")).exists();
    run(folder, "git", "clone", "--quiet", "--depth=1", "file://" + CHECKOUT, "my clone");
    Files.createSymbolicLink(folder.resolve("farkas"), Path.of("my clone/farkas"));

    String output =
        run(
            folder,
            "env",
            "--unset=FARKAS_NO_BUILD",
            "./farkas",
            "generate",
            "my clone/examples/pump/pump.c",
            "--function=pump_step",
            "--deterministic");

    assertThat(output).contains("building Farkas");
    assertThat(folder.resolve("farkas-out/pump_step/tests/test_pump_step.c")).isNotEmptyFile();
    assertThat(run(folder.resolve("my clone"), "git", "status", "--porcelain")).isEmpty();
  }
}
