package org.farkas.app.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskArchiveTest {
  @TempDir Path folder;

  @Test
  void aResultNeverOverwritesAnEditThatWasMadeMeanwhile() throws IOException {
    Path remote = Files.createDirectory(folder.resolve("remote"));
    Files.writeString(remote.resolve("PumpTest.java"), "new");
    Path archive = folder.resolve("result.zip");
    TaskArchive.write(archive, new TaskOutcome(List.of(), List.of(), "", 0), Optional.of(remote));
    new OutputFolder(folder, "", true).store(OutputFile.text("local/PumpTest.java", "old", true));
    Path local = folder.resolve("local");
    Path test = local.resolve("PumpTest.java");
    Map<Path, String> sent = TaskArchive.hashesIn(local);

    Files.writeString(test, "edited");
    assertThatThrownBy(() -> TaskArchive.unpack(archive, folder, "local", sent))
        .hasMessageContaining(test + " was edited while the campaign ran");
    assertThat(test).hasContent("edited");

    Files.writeString(test, "old");
    TaskArchive.unpack(archive, folder, "local", sent);
    assertThat(test).hasContent("new");
  }

  /** A generated scanner can have a result of this size. */
  @Test
  void aResultOfMoreThanTwentyMegabytesArrives() throws IOException {
    Path archive = folder.resolve("result.zip");
    String result = "x".repeat(21_000_000);

    TaskArchive.write(archive, new TaskOutcome(List.of(), List.of(), result, 1), Optional.empty());

    assertThat(TaskArchive.message(archive, TaskOutcome.class).result()).hasSize(result.length());
  }
}
