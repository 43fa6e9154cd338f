package org.farkas.app.generate;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.farkas.job.output.OutputFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathsFileTest {
  @TempDir Path folder;

  @Test
  void anEnumerationCanBeResumedFromItsFirstMomentOn() {
    PathsFile.open(
        new OutputFolder(folder, "", true),
        "key",
        "key"::equals,
        false); // and the process is killed
    try (PathsFile resumed =
        PathsFile.open(new OutputFolder(folder, "", true), "key", "key"::equals, true)) {
      assertThat(resumed.earlier().orElseThrow().checkpoint().last()).isEmpty();
    }
  }
}
