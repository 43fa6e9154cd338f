package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.api.BeforeEach;

/** Copies what release 0.1.0 wrote into the temporary folder. See compatibility/README.md. */
public abstract class CompatibilityFixture extends CommandLineFixture {
  public static final Path RELEASE = Path.of("src/test/resources/compatibility/0.1.0");
  static final ObjectMapper JSON = new ObjectMapper();

  private static final String RECORDED_IN = "/tmp/farkas-0.1.0";

  @BeforeEach
  void copyStoredOutput() throws IOException {
    try (Stream<Path> files = Files.walk(RELEASE)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = folder.resolve(RELEASE.relativize(file));
        Files.createDirectories(copy.getParent());
        if (file.endsWith(".farkas-manifest.json")) {
          // A manifest names its source by absolute path, and the source has moved.
          Files.writeString(copy, Files.readString(file).replace(RECORDED_IN, folder.toString()));
        } else {
          Files.copy(file, copy);
        }
      }
    }
  }

  /** The absolute path of a file in the copy. */
  String copied(String path) {
    return folder.resolve(path).toString();
  }

  /** The result.json that the release wrote into a unit's folder. */
  static JsonNode storedResult(String unitFolder) throws IOException {
    return JSON.readTree(RELEASE.resolve(unitFolder).resolve("result.json").toFile());
  }

  static List<String> targets(JsonNode result, String verdict) {
    return result
        .get("items")
        .valueStream()
        .filter(item -> item.get("verdict").asText().equals(verdict))
        .map(item -> item.get("line") + ": " + item.get("text") + " " + item.get("outcome"))
        .toList();
  }

  /** A new result may have more members and may decide open targets, but must lose nothing. */
  static void assertKeeps(JsonNode stored, JsonNode current) {
    assertThat(members(current, "")).containsAll(members(stored, ""));
    ObjectNode comparable = current.deepCopy();
    comparable.withArray("items").removeIf(item -> item.get("kind").asText().equals("entry"));
    assertThat(targets(comparable, "covered"))
        .containsExactlyInAnyOrderElementsOf(targets(stored, "covered"));
    assertThat(targets(current, "infeasible")).containsAll(targets(stored, "infeasible"));
  }

  /** All members as paths, such as {@code /items[]/verdict}. The names of inputs are data. */
  private static Set<String> members(JsonNode node, String path) {
    Set<String> members = new TreeSet<>(Set.of(path));
    if (node.isArray()) {
      node.forEach(element -> members.addAll(members(element, path + "[]")));
    } else if (!path.endsWith("/inputs")) {
      node.forEachEntry((name, value) -> members.addAll(members(value, path + "/" + name)));
    }
    return members;
  }
}
