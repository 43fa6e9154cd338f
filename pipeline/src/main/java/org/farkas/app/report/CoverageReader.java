package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.job.Version;
import org.farkas.model.PreconditionKind;
import org.farkas.report.BuildReport;
import org.farkas.report.Strength;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.Omission;
import org.farkas.report.coverage.Traceability;
import org.jspecify.annotations.NullMarked;

/** Merges the results of an output folder by source file. */
@NullMarked
final class CoverageReader {
  private final JsonNode project;
  private final SourceFiles sources;
  private final Map<Path, FileMerge> files = new HashMap<>();
  private final Map<String, JsonNode> ranked = new HashMap<>();
  private final List<Coverage.Run> runs = new ArrayList<>();
  private final SequencedSet<String> warnings = new LinkedHashSet<>();

  /** By file, function, parameter and message, so that two results of a function give one entry. */
  private final Map<List<String>, String> preconditions = new LinkedHashMap<>();

  /** The site of a decision, and the ids of its conditions in one result. */
  private record Owner(SiteMerge site, List<String> conditions) {}

  private CoverageReader(JsonNode project, SourceFiles sources) {
    this.project = project;
    this.sources = sources;
    project.path("findings").forEach(each -> ranked.put(findingKey(each), each));
  }

  /**
   * Reads a folder.
   *
   * @throws DiagnosticException if it has no results, or damaged ones
   */
  static Coverage read(
      ResultFolder folder, Optional<Path> sourceRoot, Proofs proofs, Optional<Path> requirements) {
    JsonNode project = folder.project();
    List<BoardEvidence> boards = BoardEvidence.in(folder.path());
    List<StoredUnit> units = folder.read(project, boards);
    JointProofs.addTo(units, project);
    CoverageReader reader =
        new CoverageReader(project, new SourceFiles(units, sourceRoot, folder.path()));
    units.forEach(reader::add);
    List<Omission> untested = ProjectChecks.untested(project);
    reader.addUntested(untested, units);
    return reader.coverage(
        untested,
        proofs,
        boards,
        files ->
            new TraceabilityReader(folder.path(), project, units)
                .read(files, reader.sources.root(), requirements));
  }

  private void addUntested(List<Omission> untested, List<StoredUnit> units) {
    Map<String, Path> found = new HashMap<>();
    for (Omission each : untested) {
      if (each.code().targets() > 0) {
        Path file =
            found.computeIfAbsent(each.code().file(), name -> sources.findInProject(units, name));
        files.computeIfAbsent(file, _ -> new FileMerge()).addUntested(each);
      }
    }
  }

  private void add(StoredUnit unit) {
    Optional<Path> outdated = sources.outdatedIn(unit);
    if (outdated.isPresent()) {
      warnings.add(
          "The result of %s is left out, because it is about another version of %s."
              .formatted(unit.name(), sources.name(outdated.get())));
      return;
    }
    runs.add(unit.run(sources.name(sources.find(unit, unit.file()))));
    unit.bodies().forEach(body -> file(unit, body.file()).addGraph(unit, body));
    Map<String, Owner> owners = addDecisions(unit);
    for (JsonNode item : unit.get("items")) {
      Owner owner = owners.get(item.path("id").asText().replaceFirst("\\..*", ""));
      if (owner == null) {
        file(unit, item).addItem(unit, item, item.path("function").asText());
      } else {
        owner.site().add(unit, item, owner.conditions());
      }
    }
    for (JsonNode each : unit.get("findings")) {
      JsonNode rank = ranked.getOrDefault(findingKey(each), MissingNode.getInstance());
      file(unit, each).addFinding(unit, each, rank);
    }
    unit.get("requiredPreconditions").forEach(each -> addPrecondition(unit, each));
    addWarnings(unit);
  }

  /** The result of a module names a parameter as {@code function: parameter}. */
  private void addPrecondition(StoredUnit unit, JsonNode entry) {
    String function = entry.path("function").asText(unit.function());
    String parameter = entry.path("parameter").asText();
    int line = entry.path("line").asInt();
    SourceSpan where =
        line == 0
            ? SourceSpan.UNKNOWN
            : new SourceSpan(
                sources.name(sources.find(unit, entry.path("file").asText())), line, 0);
    String message = entry.path("message").asText();
    PreconditionKind kind =
        RecordJson.read(entry.path("kind"), PreconditionKind.class).orElse(PreconditionKind.FAULT);
    preconditions.putIfAbsent(
        List.of(sources.name(sources.find(unit, unit.file())), function, parameter, message),
        function + ": " + kind.text(parameter, message, where).replace("`", ""));
  }

  /** Returns the decisions by their own ids and by those of their conditions. */
  private Map<String, Owner> addDecisions(StoredUnit unit) {
    Map<String, JsonNode> conditions = new HashMap<>();
    unit.get("conditions").forEach(each -> conditions.put(each.path("id").asText(), each));
    Map<String, Owner> owners = new HashMap<>();
    for (JsonNode decision : unit.get("decisions")) {
      List<String> ids = decision.path("conditions").valueStream().map(JsonNode::asText).toList();
      List<JsonNode> own =
          ids.stream().map(id -> conditions.getOrDefault(id, MissingNode.getInstance())).toList();
      Owner owner = new Owner(file(unit, decision).addDecision(unit, decision, own), ids);
      owners.put(decision.path("id").asText(), owner);
      ids.forEach(id -> owners.put(id, owner));
    }
    return owners;
  }

  private void addWarnings(StoredUnit unit) {
    for (JsonNode each : unit.get("replayMismatches")) {
      warnings.add("%s: replay mismatch: %s".formatted(unit.name(), each.path("message").asText()));
    }
    long unlisted = unit.get("targets").path("total").asLong() - unit.get("items").size();
    if (unlisted > 0) {
      warnings.add(
          "%s: %d more paths are only in paths.jsonl, and are not counted here."
              .formatted(unit.name(), unlisted));
    }
    JsonNode paths = unit.get("paths");
    for (JsonNode own : paths.has("functions") ? paths.get("functions") : List.of(paths)) {
      String name = own.path("function").asText(unit.name());
      for (JsonNode each : own.path("incompleteBecause")) {
        warnings.add("%s may have more paths: %s".formatted(name, each.asText()));
      }
    }
  }

  private FileMerge file(StoredUnit unit, JsonNode placed) {
    return file(unit, placed.path("file").asText());
  }

  private FileMerge file(StoredUnit unit, String name) {
    Path file = sources.find(unit, name.isEmpty() ? unit.file() : name);
    return files.computeIfAbsent(file, _ -> new FileMerge());
  }

  private static String findingKey(JsonNode finding) {
    return Stream.of("kind", "file", "line", "column")
        .map(member -> finding.path(member).asText())
        .collect(Collectors.joining(":"));
  }

  private Coverage coverage(
      List<Omission> untested,
      Proofs proofs,
      List<BoardEvidence> boards,
      Function<List<FileCoverage>, Traceability> traceability) {
    Map<String, String> justified = ProjectChecks.justifications(project);
    boolean awaitsAccept = !ProjectChecks.changes(project).isEmpty();
    List<FileCoverage> all =
        files.entrySet().stream()
            .sorted(Comparator.comparing(each -> sources.name(each.getKey())))
            .map(
                each ->
                    each.getValue()
                        .coverage(
                            sources.name(each.getKey()),
                            sources.read(each.getKey(), awaitsAccept),
                            justified,
                            proofs))
            .toList();
    if (project.path("interrupted").asBoolean()) {
      warnings.add("The run was interrupted, so files may be missing.");
    }
    warnings.addAll(ProjectChecks.reviews(project));
    BuildReport build =
        RecordJson.read(project.path("build"), BuildReport.class).orElse(BuildReport.NONE);

    Set<String> tested =
        files.entrySet().stream()
            .filter(each -> each.getValue().isTested())
            .map(each -> sources.name(each.getKey()))
            .collect(Collectors.toSet());
    all.stream().filter(each -> tested.contains(each.name())).forEach(this::addWarnings);
    return new Coverage(
        Version.text(),
        sources.root(),
        all,
        runs,
        List.copyOf(warnings),
        List.copyOf(preconditions.values()),
        ProjectChecks.of(project),
        untested,
        build,
        project
            .path("strength")
            .valueStream()
            .flatMap(it -> RecordJson.read(it, Strength.class).stream())
            .toList(),
        boards.stream().map(board -> board.result(all)).toList(),
        traceability.apply(all));
  }

  private void addWarnings(FileCoverage file) {
    if (!file.source().problem().isEmpty()) {
      warnings.add(file.name() + ": " + file.source().problem());
    }
    file.targets()
        .flatMap(each -> each.explanation().proofs().stream())
        .filter(proof -> proof.check().failed())
        .forEach(
            proof ->
                warnings.add(
                    "%s: certify: %s".formatted(proof.certificate(), proof.check().text())));
  }
}
