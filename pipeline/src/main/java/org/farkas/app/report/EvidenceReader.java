package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.app.committed.LastRun;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.Installation;
import org.farkas.job.board.StoredRuns;
import org.farkas.report.BoardRun;
import org.farkas.report.LibraryReport;
import org.farkas.report.Qualification;
import org.farkas.report.ReportBuilder;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Evidence;
import org.farkas.report.coverage.FileCoverage;
import org.jspecify.annotations.NullMarked;

/** Compares what an output folder records with the files as they are now. */
@NullMarked
final class EvidenceReader {
  private final Path out;
  private final JsonNode project;
  private final List<StoredUnit> units;
  private final SourceFiles sources;
  private final EvidenceFiles files;
  private final Evidence.Tool tool = Installation.current();
  private final SequencedSet<String> otherSources = new LinkedHashSet<>();
  private final List<String> unreadable = new ArrayList<>();

  EvidenceReader(ResultFolder results, Optional<Path> sourceRoot) {
    this.out = results.path();
    this.project = results.project();
    this.units = results.read(project, List.of());
    this.sources = new SourceFiles(units, sourceRoot, out);
    this.files = new EvidenceFiles(out, units);
  }

  Map<String, byte[]> copies() {
    return files.contents();
  }

  Evidence read(Coverage coverage) {
    List<Evidence.Source> hashes = sources(coverage);
    List<Evidence.Run> runs =
        stored(StoredRuns.FOLDER, board -> StoredRuns.read(out, board)).stream()
            .sorted(Comparator.comparing(run -> !run.board().equals(BoardRun.HOST)))
            .map(this::run)
            .toList();
    List<Evidence.SelfCheck> selfChecks =
        stored(Qualification.FOLDER, this::qualification).stream()
            .map(each -> new Evidence.SelfCheck(each, differences(each, runs)))
            .toList();
    return new Evidence(
        coverage,
        tool,
        hashes,
        List.copyOf(otherSources),
        units.stream().flatMap(unit -> unit.tests().stream()).toList(),
        runs,
        project.path("justifications").valueStream().map(EvidenceReader::justification).toList(),
        selfChecks,
        files.list(),
        List.copyOf(unreadable),
        units.stream().anyMatch(unit -> !unit.get("language").asText().equals("java")),
        LastRun.read(out)
            .map(
                it ->
                    new Evidence.Origin(
                        it.commit(), String.join(" ", it.options()), it.compilers())));
  }

  private List<Evidence.Source> sources(Coverage coverage) {
    Map<Path, SortedSet<String>> tested = new HashMap<>();
    for (StoredUnit unit : units) {
      ResultLanguage.Dependencies more = unit.language().dependencies();
      if (!more.problem().isEmpty()) {
        otherSources.add(sources.name(sources.find(unit, unit.file())) + ": " + more.problem());
      }
      for (Map<String, String> hashes : List.of(unit.hashes(), more.hashes())) {
        hashes.forEach(
            (name, hash) ->
                tested.computeIfAbsent(sources.find(unit, name), _ -> new TreeSet<>()).add(hash));
      }
    }
    SortedMap<String, Evidence.Source> all = new TreeMap<>();
    tested.forEach(
        (file, hashes) -> {
          String name = sources.name(file);
          hashes.remove("");
          // A relative path is the name of a file that was not found.
          String current = file.isAbsolute() ? ContentHash.ofFile(file) : "";
          all.put(name, new Evidence.Source(name, List.copyOf(hashes), current));
        });
    for (FileCoverage file : coverage.files()) {
      all.computeIfAbsent(
          file.name(),
          name ->
              new Evidence.Source(
                  name, List.of(), ContentHash.ofFile(coverage.root().resolve(name))));
    }
    return List.copyOf(all.values());
  }

  /** Reads the file of each board in a folder, and notes those that cannot be read. */
  private <T> List<T> stored(String folder, Function<String, Optional<T>> reader) {
    Pattern ofBoard = Pattern.compile(Pattern.quote(folder) + "/([^/]+)\\.json");
    List<T> all = new ArrayList<>();
    for (String path : files.contents().keySet()) {
      Matcher name = ofBoard.matcher(path);
      if (name.matches()) {
        reader.apply(name.group(1)).ifPresentOrElse(all::add, () -> unreadable.add(path));
      }
    }
    return all;
  }

  private Optional<Qualification> qualification(String board) {
    return RecordJson.read(out.resolve(Qualification.path(board)), Qualification.class)
        .filter(each -> each.format() == Qualification.FORMAT && each.board().equals(board));
  }

  private Evidence.Run run(BoardRun run) {
    Set<Path> present =
        units.stream().map(it -> ProjectFiles.real(it.folder())).collect(Collectors.toSet());
    Function<BoardRun.Suite, Path> folder =
        suite -> ProjectFiles.real(out.resolve(suite.folder().replace('\0', '?')));
    Set<Path> included = run.suites().stream().map(folder).collect(Collectors.toSet());
    return new Evidence.Run(
        run,
        run.suites().stream()
            .filter(
                suite ->
                    !suite.isCurrent(out)
                        || (!present.contains(folder.apply(suite))
                            && !suite.folder().equals(LibraryReport.FOLDER)))
            .toList(),
        units.stream()
            .filter(
                unit ->
                    unit.tests().stream()
                        .anyMatch(
                            it ->
                                it.inSuite()
                                    && !it.existing()
                                    && !(it.name().startsWith(ReportBuilder.LIBRARY)
                                        && included.contains(
                                            ProjectFiles.real(out.resolve(LibraryReport.FOLDER))))))
            .filter(unit -> !included.contains(ProjectFiles.real(unit.folder())))
            .map(StoredUnit::name)
            .toList());
  }

  private List<String> differences(Qualification check, List<Evidence.Run> runs) {
    List<String> differences = new ArrayList<>();
    if (!check.version().equals(tool.version()) || !check.build().equals(tool.build())) {
      differences.add("another build of Farkas than the one that wrote this folder");
    }
    if (units.stream()
        .anyMatch(it -> !it.get("tool").path("version").asText().equals(check.version()))) {
      differences.add("another version of Farkas than the results");
    }
    for (Evidence.Run each : runs) {
      BoardRun run = each.stored();
      if (run.board().equals(check.board())) {
        // The host has a compiler for each language, and the programs are in C.
        List<String> versions = List.of(run.compiler().version().split("; ", -1));
        if (!run.compiler().equals(check.compiler())
            && !(each.onHost() && versions.contains(check.compiler().version()))
            && (!each.onHost() || run.suites().stream().anyMatch(it -> it.file().endsWith(".c")))) {
          differences.add("another compiler than the run");
        }
        if (!run.buildCommand().equals(check.buildCommand())
            || !run.runCommand().equals(check.runCommand())) {
          differences.add("other commands than the run");
        }
      }
    }
    return differences;
  }

  private static Evidence.Justification justification(JsonNode entry) {
    return new Evidence.Justification(
        entry.path("file").asText() + ":" + entry.path("line").asInt(),
        entry.path("subject").asText(),
        entry.path("reason").asText(),
        entry.path("hash").asText(),
        review(entry));
  }

  private static Evidence.Review review(JsonNode entry) {
    if (entry.path("needsReview").asBoolean()) {
      return Evidence.Review.NEEDED;
    }
    if (!entry.has("hash")) {
      return Evidence.Review.UNTRACKED;
    }
    if (!entry.has("statesHash")) {
      return Evidence.Review.UNKNOWN;
    }
    return entry.path("statesHash").asBoolean() ? Evidence.Review.REVIEWED : Evidence.Review.NONE;
  }
}
