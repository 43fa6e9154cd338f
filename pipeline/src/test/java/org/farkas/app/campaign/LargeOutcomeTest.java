package org.farkas.app.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeOutcomeTest {
  /** A generated scanner can have a result of this size. */
  @Test
  void aResultOfMoreThanTwentyMegabytesArrives(@TempDir Path folder) throws IOException {
    Path archive = folder.resolve("result.zip");
    String result = "x".repeat(21_000_000);

    TaskArchive.write(archive, new TaskOutcome(List.of(), List.of(), result, 1), Optional.empty());

    assertThat(TaskArchive.message(archive, TaskOutcome.class).result()).hasSize(result.length());
  }
}
