package org.farkas.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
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
    assertThat(run(change)).containsExactly(verdict);
  }

  private List<String> run(String change) throws IOException, InterruptedException {
    String environment = Path.of("../scripts/environment.sh").toAbsolutePath().toString();
    Process process =
        new ProcessBuilder("bash", "-c", SCRIPT, "bash", environment, change)
            .directory(checkout.toFile())
            .redirectErrorStream(true)
            .start();

    List<String> lines = process.inputReader().lines().toList();
    assertThat(process.waitFor()).isZero();
    return lines;
  }

  @Test
  void aBuildKnowsItsCommitOnlyInACloneAndACommitAloneNeedsNoBuild()
      throws IOException, InterruptedException {
    Tools.require("git");
    String steps =
        """
        echo "without Git: $(source_commit)"
        commit() { git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m "$1"; }
        git init -q . && git add "${jar_sources[@]}" && commit first
        echo two >$file
        echo "edited: $(source_commit)"
        echo one >$file
        commit second
        [ "$(source_commit)" = "$(git rev-parse --short=9 HEAD)" ] && echo "clean: HEAD"
        """;

    assertThat(String.join("\n", run(steps)))
        .matches("without Git: \nedited: [0-9a-f]{9}-modified\nclean: HEAD\ncurrent");
  }
}
