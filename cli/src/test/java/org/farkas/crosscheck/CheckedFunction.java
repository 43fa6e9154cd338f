package org.farkas.crosscheck;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;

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
    for (String parent : List.of("examples", "benchmarks/subjects")) {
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

  /**
   * The functions of {@code benchmarks/public.json}.
   *
   * @param copies holds each repository as {@code owner/name}
   */
  static List<CheckedFunction> ofManifest(Path root, Path copies) throws IOException {
    List<CheckedFunction> all = new ArrayList<>();
    for (JsonNode unit : JSON.readTree(root.resolve("benchmarks/public.json").toFile())) {
      String repository = unit.get("repository").asText();
      String function = unit.get("function").asText();
      Path copy = copies.resolve(repository);
      Path file = copy.resolve(unit.get("path").asText());
      if (Files.exists(file)
          && !ContentHash.ofBytes(Files.readAllBytes(file)).equals(unit.get("sha256").asText())) {
        throw new IOException(file + " is not the version that benchmarks/public.json names");
      }
      List<String> arguments = new ArrayList<>(List.of("--config", "none", "--"));
      Path flags = Path.of(copy + ".flags");
      if (Files.exists(flags)) {
        Files.readAllLines(flags)
            .forEach(flag -> arguments.add(flag.replace("{copy}", copy.toString())));
      }
      all.add(
          new CheckedFunction(function, repository + " " + function, file, function, arguments));
    }
    return all;
  }
}
