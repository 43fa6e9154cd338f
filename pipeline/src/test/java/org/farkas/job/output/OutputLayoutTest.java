package org.farkas.job.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.farkas.app.existing.TreeCopy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputLayoutTest {
  @TempDir Path base;

  private Path file(String path, String text) throws IOException {
    Files.createDirectories(base.resolve(path).getParent());
    return Files.writeString(base.resolve(path), text);
  }

  @Test
  void aCopyOfTheProjectDoesNotWriteThroughALinkToTheOutputFolder() throws IOException {
    file("elsewhere/" + Manifest.OPTIONS_FILE, "{}");
    Path list = file("elsewhere/tests/CMakeLists.txt", "add_test()");
    file("project/pump.c", "");
    Files.createSymbolicLink(base.resolve("project/farkas-out"), base.resolve("elsewhere"));

    TreeCopy.copy(base.resolve("project"), base.resolve("copy"), Set.of());

    assertThat(list).hasContent("add_test()");
  }
}
