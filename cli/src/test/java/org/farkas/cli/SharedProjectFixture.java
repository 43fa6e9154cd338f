package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generates a project of {@code src/test/resources/projects} once for all tests of a class, with
 * the default options. Each test gets its own copy of the sources and the output, and may edit it.
 */
abstract class SharedProjectFixture extends ProjectFixture {
  /** JUnit gives each test class a new folder. */
  @TempDir static Path shared;

  private final Path sources;

  SharedProjectFixture(String name) {
    sources = Path.of("src/test/resources/projects", name);
  }

  @BeforeEach
  void copyGeneratedProject() throws IOException {
    Path generated = shared.resolve("generated");
    if (Files.exists(generated)) {
      StoredFiles.copy(generated, root());
    } else {
      StoredFiles.copy(sources, root());
      assertThat(run()).as(said()).isZero();
      StoredFiles.copy(root(), generated);
    }
  }

  /** Runs a command on the output folder, and returns its exit code. */
  int onOutput(String command, String... more) {
    return farkas(Stream.concat(Stream.of(command, output().toString()), Stream.of(more)).toList());
  }

  /** The messages of the findings. */
  List<String> findings() throws IOException {
    return project().get("findings").findValuesAsText("message");
  }

  /** The targets of a module that its suite does not cover: text, outcome, verdict. */
  List<String> gaps(String module) throws IOException {
    JsonNode result = result(output(), module);
    assertThat(result.get("items")).isNotEmpty();
    assertThat(notInSuite(result)).isEmpty();
    return notCovered(result);
  }

  /** The only certificate of the project. */
  Path certificate() throws IOException {
    try (Stream<Path> files = Files.walk(output())) {
      List<Path> found = files.filter(file -> file.getParent().endsWith("certificates")).toList();
      assertThat(found).hasSize(1);
      return found.getFirst();
    }
  }
}
