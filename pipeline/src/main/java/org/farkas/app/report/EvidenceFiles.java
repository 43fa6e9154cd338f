package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.board.StoredRuns;
import org.farkas.job.output.Manifest;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.coverage.Evidence;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** Reads the files of an output folder that the evidence holds copies of. */
@NullMarked
final class EvidenceFiles {
  private final Path out;
  private final SortedMap<String, byte[]> contents = new TreeMap<>();
  private final SortedMap<String, Evidence.State> states = new TreeMap<>();

  EvidenceFiles(Path out, List<StoredUnit> units) {
    this.out = out.toAbsolutePath().normalize();
    addWritten(this.out);
    add(this.out.resolve(ProjectJson.FILE_NAME));
    ProjectFiles.below(this.out.resolve(StoredRuns.FOLDER), ".json").forEach(this::add);
    for (StoredUnit unit : units) {
      Path folder = unit.folder().toAbsolutePath().normalize();
      addWritten(folder);
      add(folder.resolve(ResultJson.FILE_NAME));
      for (Path each :
          Stream.concat(Stream.of(folder), ResultFolders.in(folder).stream()).toList()) {
        add(each.resolve("tests/inputs.json"));
        ProjectFiles.below(each.resolve("certificates"), ".json").forEach(this::add);
      }
    }
  }

  /** By path in the output folder. */
  Map<String, byte[]> contents() {
    return contents;
  }

  List<Evidence.StoredFile> list() {
    return states.entrySet().stream()
        .map(each -> new Evidence.StoredFile(each.getKey(), each.getValue()))
        .toList();
  }

  /** Adds the files in a folder's manifest, and compares them with its hashes. */
  private void addWritten(Path folder) {
    JsonNode manifest = RecordJson.tree(folder.resolve(Manifest.FILE_NAME));
    for (Map.Entry<String, JsonNode> entry : manifest.path("files").properties()) {
      Path file = folder.resolve(entry.getKey().replace('\0', '?')).normalize();
      if (file.startsWith(out)) {
        List<String> written = entry.getValue().valueStream().map(JsonNode::asText).toList();
        states.put(
            out.relativize(file).toString(),
            copy(file)
                .map(bytes -> written.contains(ContentHash.ofBytes(bytes)))
                .map(same -> same ? Evidence.State.UNCHANGED : Evidence.State.CHANGED)
                .orElse(Evidence.State.MISSING));
      }
    }
  }

  private void add(Path file) {
    if (copy(file).isPresent()) {
      states.putIfAbsent(out.relativize(file).toString(), Evidence.State.NOT_RECORDED);
    }
  }

  /** The folder is meant to be passed on, so a link must not bring in a file from elsewhere. */
  private Optional<byte[]> copy(Path file) {
    if (!Files.isRegularFile(file) || !ProjectFiles.real(file).startsWith(ProjectFiles.real(out))) {
      return Optional.empty();
    }
    try {
      byte[] bytes = Files.readAllBytes(file);
      contents.put(out.relativize(file).toString(), bytes);
      return Optional.of(bytes);
    } catch (IOException e) {
      throw DiagnosticException.user(
          "file-unreadable", "can't read " + file, "check its permissions");
    }
  }
}
