package org.farkas.app.questions;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.report.ReportJob;
import org.farkas.base.json.RecordJson;
import org.farkas.report.ModuleReport;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.TargetResult;
import org.farkas.report.json.ProjectJson;
import org.jspecify.annotations.NullMarked;

/**
 * What a job has found for one source file.
 *
 * @param suites all that have run, its own before those of libraries
 * @param changes by the path of a suite, the tests that fail or do not build
 */
@NullMarked
record FileResults(
    FileCoverage file, List<Suite> suites, Map<String, List<ModuleReport.Change>> changes) {
  static FileResults read(Path out, Path source, ReportJob reports) {
    FileCoverage file = reports.file(source);
    JsonNode project = RecordJson.tree(out.resolve(ProjectJson.FILE_NAME));
    List<JsonNode> parts =
        Stream.concat(
                project
                    .path("files")
                    .valueStream()
                    .filter(
                        it ->
                            it.path("file").asText().equals(file.name())
                                || it.path("functions")
                                    .findValuesAsText("file")
                                    .contains(file.name())),
                project.path("libraries").valueStream())
            .toList();
    List<Suite> suites =
        parts.stream()
            .filter(it -> Files.isRegularFile(out.resolve(it.path("suite").asText(""))))
            .map(it -> Suite.read(out, it.path("suite").asText()))
            .toList();
    Map<String, List<ModuleReport.Change>> changes = new LinkedHashMap<>();
    for (JsonNode part : parts) {
      part.path("changes")
          .valueStream()
          .flatMap(it -> RecordJson.read(it, ModuleReport.Change.class).stream())
          .forEach(
              changes.computeIfAbsent(part.path("suite").asText(""), _ -> new ArrayList<>())::add);
    }
    return new FileResults(file, suites, changes);
  }

  /** Its own, or else that of its library. */
  Optional<Suite> suite() {
    return suites.stream().findFirst();
  }

  /** The tests of a suite that fail or do not build. */
  Set<String> failing(Suite suite) {
    return changes.getOrDefault(suite.path(), List.of()).stream()
        .flatMap(it -> suite.test(it.test()).stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** The targets of a line. A decision has those of all its conditions. */
  List<TargetResult> targetsAt(int line) {
    return file.sites().stream()
        .filter(site -> site.lines().anyMatch(it -> it == line))
        .flatMap(site -> site.targets().stream())
        .toList();
  }

  Optional<String> codeOf(String title) {
    return suites.stream().flatMap(it -> it.test(title).map(it::code).stream()).findFirst();
  }
}
