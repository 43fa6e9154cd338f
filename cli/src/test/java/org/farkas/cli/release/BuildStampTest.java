package org.farkas.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the launcher tells whether it must build, after an earlier start found that it need not. */
@InTier(Tier.GATE)
class BuildStampTest {
  private static final String SCRIPT =
      """
      set -eu
      root=$PWD
      . "$1"
      for module in "${product_modules[@]}"; do
        mkdir -p "$module/src/main" "$module/target" && touch pom.xml "$module/pom.xml"
      done
      file=core/src/main/A.java
      echo one >$file
      touch "$jar"
      fingerprint >"$stamp"
      up_to_date
      # As if that comparison had come well after the last change.
      touch "$stamp.compared"
      sleep 0.05
      eval "$2"
      up_to_date && echo current || echo stale
      """;

  @TempDir Path checkout;

  @ParameterizedTest
  @CsvSource({
    "fingerprint() { echo hashed again; }, current",
    "touch $file, current",
    "echo two >$file; touch -d 2001-01-01 $file, stale",
    "rm $file, stale",
    "mv $file core/src/main/B.java, stale",
    "echo other >$stamp, stale"
  })
  void onlyAChangeOfNamesOrContentsNeedsABuild(String change, String verdict)
      throws IOException, InterruptedException {
    String environment = Path.of("../scripts/environment.sh").toAbsolutePath().toString();
    Process process =
        new ProcessBuilder("bash", "-c", SCRIPT, "bash", environment, change)
            .directory(checkout.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(process.inputReader().lines()).containsExactly(verdict);
    assertThat(process.waitFor()).isZero();
  }
}
