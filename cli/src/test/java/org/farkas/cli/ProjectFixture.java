package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.replay.store.StoredJson;
import org.farkas.report.json.JsonSchema;

/** A project in a temporary folder, and the results of its runs. */
abstract class ProjectFixture extends CommandLineFixture {
  private String checkout = "project";

  Path root() {
    return folder.resolve(checkout);
  }

  Path output() {
    return root().resolve("farkas-out");
  }

  void moveCheckout() throws IOException {
    Files.move(root(), folder.resolve("moved"));
    checkout = "moved";
  }

  Path file(String path, String text) throws IOException {
    Path file = root().resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  void edit(String path, String from, String to) throws IOException {
    assertThat(text(path)).contains(from);
    file(path, text(path).replace(from, to));
  }

  String text(String path) throws IOException {
    return Files.readString(root().resolve(path));
  }

  int run(String... options) {
    return run(root(), options);
  }

  int run(Path path, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("generate", path.toString(), "--out", output().toString()));
    arguments.addAll(List.of(options));
    return farkas(arguments);
  }

  int check(String... options) {
    return farkas(
        Stream.concat(
                Stream.of("check", root().toString(), "--out", output().toString()),
                Stream.of(options))
            .toList());
  }

  /** The last run's project.json, which must be of the published form. */
  JsonNode project() throws IOException {
    JsonNode project = StoredJson.mapper().readTree(output().resolve("project.json").toFile());
    assertThat(JsonSchema.validate(Path.of("../docs/formats/project.schema.json"), project))
        .isEmpty();
    return project;
  }

  /** The functions that the last run searched. */
  List<String> searched() throws IOException {
    return project().findParents("reused").stream()
        .filter(each -> !each.get("reused").asBoolean())
        .map(each -> each.get("name").asText())
        .toList();
  }

  /** Runs a command in the project's root; returns its exit code. */
  int shell(String command) throws IOException, InterruptedException {
    return new ProcessBuilder("sh", "-c", command)
        .directory(root().toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("shell.txt").toFile())
        .start()
        .waitFor();
  }
}
