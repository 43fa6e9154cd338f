package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.Version;
import org.farkas.job.output.Manifest;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.ModuleReport;
import org.farkas.report.Outline;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** An output folder: that of a project, or of one of its modules or classes. */
@NullMarked
final class ResultFolder {

  private final Path path;
  private final List<Path> units;
  private final ResultLanguage.Choice languages;

  ResultFolder(Path path, ResultLanguage.Choice languages) {
    this.languages = languages;
    this.path = path;
    this.units = ResultFolders.holding(path, ResultJson.FILE_NAME);
  }

  Path path() {
    return path;
  }

  boolean isProject() {
    return Files.isRegularFile(path.resolve(ProjectJson.FILE_NAME));
  }

  boolean isEmpty() {
    return units.isEmpty() && !isProject();
  }

  /** {@code project.json}; a missing node if there is none. */
  JsonNode project() {
    if (!isProject()) {
      return MissingNode.getInstance();
    }
    Path file = path.resolve(ProjectJson.FILE_NAME);
    JsonNode project = RecordJson.tree(file);
    if (!project.path("files").isArray() || project.path("format").asInt() != 1) {
      throw DiagnosticException.user(
          "suite-damaged",
          file + " is damaged, or was written by a newer Farkas",
          "run farkas generate again");
    }
    return project;
  }

  /** Reads the results, except those of modules that the last project run did not include. */
  List<StoredUnit> read(JsonNode project, List<BoardEvidence> boards) {
    if (isEmpty()) {
      throw DiagnosticException.user(
          "results-missing",
          "there are no results in " + path,
          "give the folder that farkas generate wrote, such as farkas-out");
    }
    Set<String> modules =
        project
            .path("files")
            .valueStream()
            .map(each -> each.path("file").asText())
            .collect(Collectors.toSet());
    List<Path> ofSingleFiles = new CommittedFolder(path).modulesOfSingleFiles();
    List<StoredUnit> all = new ArrayList<>();
    int tests = 0;
    for (Path folder : units) {
      StoredUnit unit = new StoredUnit(folder, tests + 1, languages, boards);
      if (!isProject()
          || !Files.exists(folder.resolve(ModuleReport.FILE_NAME))
          || ofSingleFiles.contains(folder)
          || modules.contains(unit.file())) {
        all.add(unit);
        tests += unit.tests().size();
      }
    }
    return all;
  }

  /** A hash of the results. It stays the same when a project run reuses all of them. */
  String fingerprint() {
    ContentHash hash = new ContentHash().add(Version.text());
    hash.add(text(path.resolve(ProjectJson.FILE_NAME)).replaceAll("\"reused\" : \\w+", ""));
    for (Path unit : units) {
      hash.add(path.relativize(unit).toString());
      hash.add(text(unit.resolve(ResultJson.FILE_NAME)));
      hash.add(text(unit.resolve(Outline.FILE_NAME)));
      hash.add(text(unit.resolve(Manifest.FILE_NAME)));
    }
    hash.add(text(path.resolve(Manifest.FILE_NAME)));
    BoardEvidence.in(path).forEach(board -> hash.add(board.fingerprint()));
    return hash.toString();
  }

  /** A file's bytes, one per character; empty if it cannot be read. */
  static String text(Path file) {
    return ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
  }
}
