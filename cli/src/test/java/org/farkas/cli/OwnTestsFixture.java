package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.base.json.RecordJson;
import org.farkas.report.json.JsonSchema;

/** A project with tests of its own. */
abstract class OwnTestsFixture extends CommandLineFixture {
  Path root() {
    return folder.resolve("project");
  }

  void write(String name, String text) throws IOException {
    Files.createDirectories(root().resolve(name).getParent());
    Files.writeString(root().resolve(name), text);
  }

  /** Runs a command on the project, with the usual output folder. */
  int run(String command, String... options) {
    List<String> arguments = new ArrayList<>(List.of(command, root().toString()));
    arguments.addAll(List.of(options));
    if (!arguments.contains("--out")) {
      arguments.addAll(List.of("--out", results().toString()));
    }
    return farkas(arguments);
  }

  JsonNode project() throws IOException {
    JsonNode project = RecordJson.tree(results().resolve("project.json"));
    assertThat(JsonSchema.validate(Path.of("../docs/formats/project.schema.json"), project))
        .isEmpty();
    return project;
  }

  /** The uncovered targets, as text and outcome. */
  List<String> gaps() throws IOException {
    return project()
        .get("files")
        .valueStream()
        .flatMap(file -> file.get("gaps").valueStream())
        .map(gap -> gap.get("text").asText() + " " + gap.get("outcome").asText())
        .toList();
  }

  /** The names of the tests that cover a target of a module. */
  List<String> testsOf(String module, String text, String outcome) throws IOException {
    return result("modules/" + module)
        .get("items")
        .valueStream()
        .filter(item -> item.get("text").asText().equals(text))
        .filter(item -> item.get("outcome").asText().equals(outcome))
        .flatMap(item -> item.get("tests").valueStream())
        .map(JsonNode::asText)
        .toList();
  }
}
