package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.job.output.OutputLock;
import org.junit.jupiter.api.Test;

/** Only one command at a time writes into an output folder. */
@WithoutLibrarySearch
class OutputLockTest extends ProjectFixture {
  @Test
  void aSecondCommandIsRefusedAndWritesNothing() throws IOException {
    file("a.c", "int f(void) { return 1; }\n");
    Path link = Files.createSymbolicLink(folder.resolve("link"), output());

    assertThat(OutputLock.holding(output(), () -> run())).isEqualTo(5);
    assertThat(errors.toString()).contains("another run of Farkas", "[output-in-use]");
    assertThat(OutputLock.holding(output(), () -> farkas("report", link.toString()))).isEqualTo(5);

    assertThat(output()).doesNotExist();
  }

  @Test
  void theLockEndsWithAKilledProcess() throws Exception {
    Files.createDirectories(output());
    Process holder =
        new ProcessBuilder("flock", "--no-fork", output().toString(), "sh", "-c", "echo; read x")
            .start();
    try {
      assertThat(holder.getInputStream().read()).isEqualTo('\n');
      assertThat(farkas("report", output().toString())).isEqualTo(5);
    } finally {
      holder.destroyForcibly().waitFor();
    }

    assertThat(farkas("report", output().toString())).isEqualTo(2);
    assertThat(errors.toString()).contains("[results-missing]");
    assertThat(output()).isEmptyDirectory();
  }
}
