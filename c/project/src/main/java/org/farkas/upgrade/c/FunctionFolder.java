package org.farkas.upgrade.c;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.delivery.CertificateFiles;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.base.text.Include;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.output.Manifest;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/**
 * A folder {@code OUT/FUNCTION}, as {@code --function} and {@code --all} wrote it until release
 * ba59f508.
 *
 * @param path absolute, without links
 * @param inputs its {@code tests/inputs.json}
 * @param source the file that it tests, where that is now
 */
@NullMarked
record FunctionFolder(Path path, JsonNode inputs, Path source) {
  /** A project run has such folders below {@code modules}. One without results holds only seeds. */
  static boolean isAt(Path folder) {
    return Files.isRegularFile(folder.resolve(InputsFile.PATH))
        && !Files.isSymbolicLink(folder)
        && !ProjectFiles.real(folder).resolve("../..").normalize().endsWith(ProjectLayout.MODULES)
        && Stream.of(Manifest.FILE_NAME, ResultJson.FILE_NAME)
            .anyMatch(it -> Files.exists(folder.resolve(it)));
  }

  /**
   * Reads a folder.
   *
   * @throws DiagnosticException if it is damaged, or its source file is missing
   */
  static FunctionFolder read(Path folder) {
    JsonNode inputs = RecordJson.tree(folder.resolve(InputsFile.PATH));
    String file = inputs.path("file").asText();
    if (file.isEmpty() || !inputs.path("function").asText().matches("[^/\\\\.\\s]+")) {
      throw DiagnosticException.user(
          "suite-damaged",
          folder.resolve(InputsFile.PATH) + " is damaged, so its folder cannot be converted",
          "restore the file, or move %s away".formatted(folder));
    }
    Path real = ProjectFiles.real(folder);
    Path source =
        placesOfSource(real, inputs)
            .filter(Files::isRegularFile)
            .findFirst()
            .orElseThrow(
                () ->
                    DiagnosticException.user(
                        "file-missing",
                        "%s is from an earlier release, and cannot be converted without its source %s"
                            .formatted(folder, file),
                        "restore that file, run Farkas where you ran 'farkas generate', or move %s away"
                            .formatted(folder)));
    return new FunctionFolder(real, inputs, ProjectFiles.real(source));
  }

  /** The file that the suite compiles comes first, because the whole project may have moved. */
  private static Stream<Path> placesOfSource(Path folder, JsonNode inputs) {
    Path name = Path.of(inputs.path("file").asText());
    Path tests = folder.resolve(ProjectLayout.TESTS);
    Stream<Path> included =
        ProjectFiles.entries(tests).stream()
            .filter(it -> it.toString().matches(".*\\.c(pp)?"))
            .flatMap(it -> Include.in(ProjectFiles.text(it, StandardCharsets.UTF_8)).stream())
            .filter(it -> it.isQuoted() && it.name().endsWith("/" + name.getFileName()))
            .map(it -> tests.resolve(it.name()).normalize())
            .filter(it -> !it.startsWith(folder));
    String unit = RecordJson.tree(folder.resolve(Manifest.FILE_NAME)).path("unit").asText();
    return Stream.concat(
        included,
        Stream.of(
            folder.resolve(unit.replaceFirst(":[^:]*$", "")),
            name,
            Path.of(inputs.at("/settings/folder").asText()).resolve(name)));
  }

  String function() {
    return inputs.path("function").asText();
  }

  Path tests() {
    return path.resolve(ProjectLayout.TESTS);
  }

  /** Empty text if it has no such setting. */
  String setting(String name) {
    return inputs.path("settings").path(name).asText();
  }

  JsonNode result() {
    return RecordJson.tree(path.resolve(ResultJson.FILE_NAME));
  }

  /** Where the folder of the old command is now. Its paths and flags start there. */
  Path workingFolder() {
    Path then = Path.of(setting(InputsFile.FOLDER)).toAbsolutePath().normalize();
    Path file = then.resolve(inputs.path("file").asText()).normalize();
    return source.resolve(file.relativize(then)).normalize();
  }

  /** The flags for clang, as they read in a folder. */
  List<String> flagsIn(Path folder) {
    return FlagPaths.rebased(
        inputs.path("flags").valueStream().map(JsonNode::asText).toList(), workingFolder(), folder);
  }

  /** The files of {@code --with}, as absolute paths. */
  List<Path> others() {
    return setting(InputsFile.OTHERS)
        .lines()
        .map(it -> workingFolder().resolve(it).normalize())
        .toList();
  }

  /** The texts of its certificates. */
  List<String> certificates() {
    return ProjectFiles.below(path.resolve(CertificateFiles.FOLDER), ".json").stream()
        .map(it -> ProjectFiles.text(it, StandardCharsets.UTF_8))
        .toList();
  }

  /** Whether a file, named from this folder, is known to be as Farkas wrote it. */
  boolean isUnedited(String file) {
    EditableFiles manifest = new EditableFiles(path, false);
    return manifest.knows(file) && !manifest.isEdited(file);
  }

  /** The files that Farkas wrote, from this folder. Git may have left out the manifest. */
  List<String> ownFiles() {
    EditableFiles manifest = new EditableFiles(path, false);
    boolean hasManifest = Files.exists(path.resolve(Manifest.FILE_NAME));
    return ProjectFiles.below(path, "").stream()
        .map(it -> path.relativize(it).toString())
        .filter(
            it ->
                manifest.knows(it)
                    || it.matches(
                        "(build|outline|result|paths-resume|tests/inputs|certificates/[\\w-]+)"
                            + "\\.json|paths\\.jsonl")
                    || (!hasManifest && isNamedLikeOwn(it)))
        .toList();
  }

  private boolean isNamedLikeOwn(String file) {
    String unit = Pattern.quote(function());
    return file.matches(
        "tests/((run_test|test|findings)_%1$s(_cases)?\\.c(pp)?|farkas_\\w+\\.[ch]|(host|board)_%1$s/.+)"
            .formatted(unit));
  }
}
