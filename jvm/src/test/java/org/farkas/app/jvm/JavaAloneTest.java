package org.farkas.app.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.spi.ToolProvider;
import org.farkas.app.config.RunConfiguration;
import org.farkas.base.Budget;
import org.farkas.job.ExitStatus;
import org.farkas.job.RecordingUser;
import org.farkas.job.options.Option;
import org.farkas.job.options.Settings;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.upgrade.RemovedOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java side works with only this module and {@code core}, as a build plugin has them. */
class JavaAloneTest {
  private static final long MOST_BYTES = 20_000_000;

  @Test
  void itsClassPathIsSmallAndHasNoNativeSolverOrCompiler(@TempDir Path folder) throws IOException {
    String dependencies = Files.readString(Path.of("target/class-path.txt"));
    long bytes = 0;
    for (String entry : (dependencies + ":target/classes").split(File.pathSeparator, -1)) {
      // A plugin gets each module as a jar.
      Path jar = Path.of(entry);
      if (Files.isDirectory(jar)) {
        jar = folder.resolve("module.jar");
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        assertThat(tool.run(System.out, System.err, "cf", jar.toString(), "-C", entry, "."))
            .isZero();
      }
      bytes += Files.size(jar);
    }

    assertThat(dependencies).contains("jacoco").doesNotContain("bytedeco", "javasmt", "ortools");
    assertThat(bytes).isLessThan(MOST_BYTES);
  }

  @Test
  @InTier(Tier.GATE)
  void itGeneratesASuiteWithTheOptionsOfTheFile(@TempDir Path folder) throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("Sign.java"),
            "public class Sign { public static int of(int x) { return x == 4711 ? 1 : 0; } }");
    Files.writeString(folder.resolve("farkas.yaml"), "deterministic: true\nout: suites\n");
    RunConfiguration configuration =
        RunConfiguration.of(
            Option.Language.JAVA,
            Settings.NONE,
            RunConfiguration.find(Settings.NONE, source, Optional.empty())
                .map(RemovedOptions::readConfiguration));
    Settings settings = configuration.settings();

    JavaJob.Result outcome =
        JavaJob.generate(
            JavaSettings.input(Optional.of(source), settings),
            configuration,
            Optional.empty(),
            new RecordingUser(),
            Budget.ofMillis(120_000));

    assertThat(outcome.status()).isEqualTo(ExitStatus.DECIDED);
    assertThat(folder.resolve("suites/Sign/tests/SignTest.java")).content().contains("4711");
  }
}
