package org.farkas.cli.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ToolRun;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.CommandLineFixture;
import org.farkas.report.json.JsonSchema;

/**
 * {@code farkas diff} on two folders. In a text, {@code «a¦b»} is a in the old one and b in the
 * new.
 */
abstract class DiffFixture extends CommandLineFixture {
  private static final String CHOICE = "(?s)«(.*?)¦(.*?)»";

  DiffFixture() {
    super(900_000);
  }

  /** A file without text is not written. */
  void file(String name, String text) throws IOException {
    for (String version : List.of("old", "new")) {
      Path file = folder.resolve(version).resolve(name);
      String own = text.replaceAll(CHOICE, version.equals("old") ? "$1" : "$2");
      Files.createDirectories(file.getParent());
      if (!own.isEmpty()) {
        Files.writeString(file, own);
      }
    }
  }

  Path project() {
    return folder.resolve("new");
  }

  int diff(String... options) {
    return since(folder.resolve("old").toString(), options);
  }

  int since(String old, String... options) {
    return farkas(
        Stream.concat(
                Stream.of("diff", old, project().toString(), "--out=" + results()),
                Stream.of(options))
            .toList());
  }

  JsonNode report() throws IOException {
    JsonNode report = RecordJson.tree(results().resolve("diff.json"));
    assertThat(JsonSchema.validate(Path.of("../docs/formats/diff.schema.json"), report)).isEmpty();
    return report;
  }

  /** By name; the first kind of difference stands for "different". */
  Map<String, String> verdicts() throws IOException {
    return report()
        .get("functions")
        .valueStream()
        .collect(
            Collectors.toMap(
                it -> it.get("name").asText(),
                it -> it.at("/differences/0/kind").asText(it.get("verdict").asText())));
  }

  ToolRun shell(Path where, String command) {
    return ToolRun.run(
        List.of("sh", "-ec", command), where, Path.of("/dev/null"), folder.resolve("log"), 300_000);
  }
}
