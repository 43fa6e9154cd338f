package org.farkas.crosscheck;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A function for which the cross-check generates a suite.
 *
 * @param name that selects it on the command line
 * @param arguments further ones for {@code farkas generate}
 */
record CheckedFunction(
    String name, String title, Path file, String function, List<String> arguments) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The examples and the benchmark subjects. */
  static List<CheckedFunction> shipped(Path root) throws IOException {
    List<CheckedFunction> all = new ArrayList<>();
    for (String parent : List.of("examples", "benchmarks/data/subjects")) {
      try (Stream<Path> children = Files.list(root.resolve(parent))) {
        for (Path folder : children.sorted().toList()) {
          if (Files.exists(folder.resolve("expected.json"))) {
            JsonNode expected = JSON.readTree(folder.resolve("expected.json").toFile());
            all.add(
                new CheckedFunction(
                    folder.getFileName().toString(),
                    root.relativize(folder).toString(),
                    folder.resolve(expected.get("file").asText()),
                    expected.get("function").asText(),
                    expected.path("arguments").valueStream().map(JsonNode::asText).toList()));
          }
        }
      }
    }
    return all;
  }
}
