package org.farkas.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectFilesTest {
  @TempDir Path folder;

  private Path create(String name) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "");
  }

  @Test
  void aFileIsNamedFromTheNearestRepository() throws IOException {
    create(".git");
    create("project/.git");
    create("project/src/Makefile");
    assertThat(ProjectFiles.name(create("project/src/io/uart.c"))).isEqualTo("src/io/uart.c");
  }

  @Test
  void withoutARepositoryTheOutermostBuildFileMarksTheRoot() throws IOException {
    create("project/CMakeLists.txt");
    create("project/src/CMakeLists.txt");
    assertThat(ProjectFiles.name(create("project/src/uart.c"))).isEqualTo("src/uart.c");
  }

  @Test
  void aLooseFileHasItsOwnName() throws IOException {
    assertThat(ProjectFiles.name(create("loose/uart.c"))).isEqualTo("uart.c");
  }

  @Test
  void everySpellingOfAPathGivesTheSameName() throws IOException {
    create("project/.git");
    Path file = create("project/src/uart.c");
    Path link = Files.createSymbolicLink(folder.resolve("link"), file.getParent());
    assertThat(
            List.of(
                link.resolve("uart.c"),
                folder.resolve("project/src/../src/./uart.c"),
                Path.of("").toAbsolutePath().relativize(file)))
        .allSatisfy(path -> assertThat(ProjectFiles.name(path)).isEqualTo("src/uart.c"));
  }
}
