package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.CommandLineFixture;
import org.farkas.report.json.JsonSchema;

/** A project in a temporary folder, written file by file. */
abstract class ProjectFolderFixture extends CommandLineFixture {
  /** Only with {@code -DTANK_LITRES=40} can a test make it return 1. */
  static final String TANK =
      """
      #ifndef TANK_LITRES
      #define TANK_LITRES 255
      #endif
      int tank_spills(unsigned char litres) {
        if (litres > TANK_LITRES) return 1;
        return 0;
      }
      """;

  Path project() {
    return folder.resolve("project");
  }

  Path file(String path, String text) throws IOException {
    Path file = project().resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  Path script(String path, String text) throws IOException {
    return Files.setPosixFilePermissions(
        file(path, "#!/bin/sh\n" + text + "\n"), PosixFilePermissions.fromString("rwx------"));
  }

  int run(String... options) {
    return command(
        List.of("generate", project().toString(), "--out", results().toString()), options);
  }

  /** The output of {@code farkas list}, with single blanks in place of all white space. */
  String listed(String... options) {
    assertThat(command(List.of("list", project().toString()), options)).as(said()).isZero();
    return shown();
  }

  String shown() {
    return out.toString().replaceAll("\\s+", " ");
  }

  private int command(List<String> start, String... options) {
    return farkas(Stream.concat(start.stream(), Stream.of(options)).toList());
  }

  JsonNode report() throws IOException {
    JsonNode report = RecordJson.tree(results().resolve("project.json"));
    assertThat(JsonSchema.validate(Path.of("../docs/formats/project.schema.json"), report))
        .isEmpty();
    return report;
  }

  /** Each tested file, with its covered, infeasible and open targets. */
  List<String> verdicts() throws IOException {
    return report()
        .path("files")
        .valueStream()
        .map(
            each ->
                "%s %s/%s/%s"
                    .formatted(
                        each.path("file").asText(),
                        each.at("/targets/covered"),
                        each.at("/targets/infeasible"),
                        each.at("/targets/open")))
        .toList();
  }
}
