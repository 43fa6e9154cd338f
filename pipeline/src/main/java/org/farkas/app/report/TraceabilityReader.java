package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.requirements.RequirementsFile;
import org.farkas.app.requirements.TestLink;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.existing.MeasurementFile;
import org.farkas.job.output.EditableFiles;
import org.farkas.report.ModuleReport;
import org.farkas.report.ReportBuilder;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.TestCase;
import org.farkas.report.coverage.Traceability;
import org.farkas.report.coverage.Traceability.LinkedTest;
import org.farkas.report.coverage.Traceability.Result;
import org.jspecify.annotations.NullMarked;

/** Joins the links in test files with the results of those tests. */
@NullMarked
final class TraceabilityReader {
  private final Path out;
  private final JsonNode project;
  private final List<StoredUnit> units;
  private final Map<Integer, List<String>> targets = new HashMap<>();
  private final SortedMap<String, List<LinkedTest>> linked = new TreeMap<>();
  private final List<LinkedTest> unlinked = new ArrayList<>();

  TraceabilityReader(Path out, JsonNode project, List<StoredUnit> units) {
    this.out = out;
    this.project = project;
    this.units = units;
  }

  /** Reads the tests of the suites and of the project below a root. */
  Traceability read(List<FileCoverage> files, Path root, Optional<Path> requirements) {
    SequencedMap<String, String> texts =
        requirements.map(RequirementsFile::read).orElseGet(LinkedHashMap::new);
    List<TestLink> own =
        project.has("existingTests") || (requirements.isPresent() && root.getNameCount() > 1)
            ? TestLink.below(root)
            : List.of();
    if (texts.isEmpty()
        && own.isEmpty()
        && project.path("libraries").valueStream().map(this::fileOf).noneMatch(TestLink::occursIn)
        && extraSuites().flatMap(List::stream).noneMatch(TestLink::occursIn)
        && units.stream().flatMap(it -> suiteOf(it).stream()).noneMatch(TestLink::occursIn)) {
      return Traceability.NONE;
    }
    files.forEach(
        file ->
            file.targets()
                .forEach(
                    target ->
                        target
                            .tests()
                            .all()
                            .forEach(
                                test ->
                                    targets
                                        .computeIfAbsent(test.number(), _ -> new ArrayList<>())
                                        .add(
                                            "%s:%d: %s %s"
                                                .formatted(
                                                    file.name(),
                                                    target.line(),
                                                    target.text(),
                                                    target.goal())))));
    units.stream().filter(it -> !suiteOf(it).isEmpty()).forEach(this::addSuite);
    extraSuites().forEach(this::addExtraSuite);
    project.path("libraries").forEach(this::addLibrary);
    addExisting(own, root);
    return new Traceability(
        Stream.concat(texts.keySet().stream(), linked.keySet().stream())
            .distinct()
            .map(
                id ->
                    new Traceability.Requirement(
                        id,
                        texts.getOrDefault(id, ""),
                        requirements.isPresent() && !texts.containsKey(id),
                        linked.getOrDefault(id, List.of())))
            .toList(),
        unlinked);
  }

  private static JsonNode state(StoredUnit unit) {
    return RecordJson.tree(unit.folder().resolve(ModuleReport.FILE_NAME));
  }

  /** The files of a unit's suite, the main one first. */
  private List<Path> suiteOf(StoredUnit unit) {
    Path installed = unit.folder().resolve(CommittedFolder.INSTALLED_COPY);
    if (Files.exists(installed)) {
      return List.of(installed);
    }
    return Stream.concat(
            state(unit)
                .at("/build/0/parts")
                .valueStream()
                .map(it -> it.path("source").asText())
                .filter(it -> it.matches("[^/\0]+"))
                .map(it -> out.resolve("tests").resolve(it)),
            ProjectFiles.below(unit.folder().resolve("tests"), "").stream()
                .filter(
                    it -> String.valueOf(it.getFileName()).matches(".*(?<!Findings)Test\\.java")))
        .filter(Files::isRegularFile)
        .distinct()
        .toList();
  }

  private void addSuite(StoredUnit unit) {
    List<Path> files = suiteOf(unit);
    addSuite(
        files,
        files.getFirst().startsWith(unit.folder()) ? unit.folder() : out,
        state(unit).at("/report/changes"),
        unit.tests().stream()
            .filter(TestCase::inSuite)
            .collect(Collectors.groupingBy(TestCase::name)));
  }

  private Stream<List<Path>> extraSuites() {
    return RecordFile.ofExtraSuites(out).stream()
        .map(
            record ->
                ProjectFiles.entries(record.resolveSibling("")).stream()
                    .filter(
                        it -> String.valueOf(it.getFileName()).matches("(run_)?test_.*\\.c(pp)?"))
                    .toList())
        .filter(it -> !it.isEmpty());
  }

  /** The results name its tests with the name of its folder before them. */
  private void addExtraSuite(List<Path> files) {
    String prefix = files.getFirst().resolveSibling("").getFileName() + "/";
    ArrayNode changes = JsonNodeFactory.instance.arrayNode();
    units.forEach(unit -> state(unit).at("/report/changes").forEach(changes::add));
    addSuite(
        files,
        out,
        changes,
        units.stream()
            .flatMap(it -> it.tests().stream())
            .filter(it -> it.name().startsWith(prefix))
            .collect(Collectors.groupingBy(it -> it.name().substring(prefix.length()))));
  }

  private Path fileOf(JsonNode library) {
    return out.resolve(library.path("suite").asText().replace('\0', '?'));
  }

  private void addLibrary(JsonNode library) {
    Map<String, List<TestCase>> passed = new HashMap<>();
    library
        .path("passed")
        .forEach(
            it ->
                passed.put(
                    it.asText(),
                    units.stream()
                        .flatMap(
                            unit ->
                                unit.tests(TextNode.valueOf(ReportBuilder.LIBRARY + it.asText())))
                        .toList()));
    addSuite(List.of(fileOf(library)), out, library.path("changes"), passed);
  }

  private void addSuite(
      List<Path> files, Path base, JsonNode changes, Map<String, List<TestCase>> passed) {
    EditableFiles manifest = new EditableFiles(base, false);
    boolean edited =
        files.stream().anyMatch(it -> manifest.isEdited(base.relativize(it).toString()));
    Set<String> failed =
        TestLink.named(
            files,
            changes
                .valueStream()
                .filter(it -> it.path("compared").asBoolean())
                .map(it -> it.path("test").asText())
                .toList());
    for (TestLink each : TestLink.ofSuite(files)) {
      Optional<List<TestCase>> test = Optional.ofNullable(passed.get(each.name()));
      Result result =
          failed.contains(each.name())
              ? Result.FAILED
              : test.isEmpty()
                  ? Result.NOT_RUN
                  : edited ? Result.EDITED_SINCE_THE_RUN : Result.PASSED;
      add(
          new LinkedTest(
              each.name(),
              out.relativize(each.file())
                  .toString()
                  .replace("/" + CommittedFolder.INSTALLED_COPY, "FarkasTest"),
              result,
              targetsOf(test.stream().flatMap(List::stream))),
          each.requirements());
    }
  }

  private void addExisting(List<TestLink> links, Path root) {
    Map<String, Result> results = new TreeMap<>();
    if (project.has("existingTests")) {
      MeasurementFile.passedTests(out).forEach(it -> results.put(it, Result.PASSED));
      project
          .at("/existingTests/failed")
          .forEach(it -> results.put(it.path("name").asText(), Result.FAILED));
    }
    Map<String, List<TestCase>> cases =
        units.stream()
            .flatMap(it -> it.tests().stream())
            .filter(TestCase::existing)
            .collect(Collectors.groupingBy(TestCase::name));
    Function<String, List<String>> covered =
        name -> targetsOf(cases.getOrDefault(ReportBuilder.EXISTING + name, List.of()).stream());
    Set<String> matched = new HashSet<>();
    for (TestLink each : links) {
      String file = root.relativize(each.file()).toString();
      List<String> names = each.among(results.keySet());
      matched.addAll(names);
      names.forEach(
          it ->
              add(
                  new LinkedTest(
                      each.isCalled(it) ? it : each.name() + ", as a part of " + it,
                      file,
                      results.getOrDefault(it, Result.NOT_RUN),
                      covered.apply(it)),
                  each.requirements()));
      if (names.isEmpty()) {
        add(new LinkedTest(each.name(), file, Result.NOT_RUN, List.of()), each.requirements());
      }
    }
    results.keySet().removeAll(matched);
    results.forEach((name, result) -> unlinked.add(new LinkedTest(name, "", result, List.of())));
  }

  private List<String> targetsOf(Stream<TestCase> tests) {
    return tests
        .flatMap(it -> targets.getOrDefault(it.number(), List.of()).stream())
        .distinct()
        .toList();
  }

  private void add(LinkedTest test, Set<String> requirements) {
    requirements.forEach(id -> linked.computeIfAbsent(id, _ -> new ArrayList<>()).add(test));
    if (requirements.isEmpty()) {
      unlinked.add(test);
    }
  }
}
