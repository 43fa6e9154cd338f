package org.farkas.app.project.library;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.Signature;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.project.kept.CommittedScenarios;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.ContentHash;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.model.DecisionModel;
import org.farkas.model.SwitchInfo;
import org.farkas.replay.store.CompactScenario;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** The record of a library suite while a run changes it. */
@NullMarked
final class LibraryRecord {
  private final OpenLibrary library;
  private final SuiteRecord before;
  private final NavigableMap<String, SuiteRecord.Section> sections = new TreeMap<>();

  LibraryRecord(OpenLibrary library, SuiteRecord before) {
    this.library = library;
    this.before = before;
    for (SuiteRecord.Section each : before.sections()) {
      SuiteRecord.Section copy = section(each.function().name());
      copy.entries().addAll(each.entries());
      each.all(SuiteRecord.Fact.DELETED).forEach(it -> copy.add(SuiteRecord.Fact.DELETED, it));
    }
    library.functions().forEach(this::section);
    library
        .marks()
        .forEach(
            file -> {
              DecisionModel model = file.model();
              UnaryOperator<String> names = file.qualifiedNames();
              Map<String, ContentHash> hashes = new HashMap<>();
              model
                  .decisions()
                  .forEach(
                      it ->
                          hashes
                              .computeIfAbsent(names.apply(it.function()), _ -> new ContentHash())
                              .add(it.text().replaceAll("\\s", "")));
              model
                  .switches()
                  .forEach(
                      it ->
                          hashes
                              .computeIfAbsent(names.apply(it.function()), _ -> new ContentHash())
                              .add(it.cases().stream().map(SwitchInfo.CaseLabel::text).toList()));
              hashes.forEach(
                  (function, hash) ->
                      section(function)
                          .add(SuiteRecord.Fact.OPEN, hash.toString().substring(0, 6)));
            });
  }

  LibraryRecord copy() {
    LibraryRecord copy = new LibraryRecord(library, before);
    sections.forEach(
        (function, section) -> {
          SuiteRecord.Section other = copy.section(function);
          other.entries().clear();
          other.entries().addAll(section.entries());
          section
              .all(SuiteRecord.Fact.DELETED)
              .forEach(it -> other.add(SuiteRecord.Fact.DELETED, it));
        });
    return copy;
  }

  private SuiteRecord.Section section(String function) {
    return sections.computeIfAbsent(
        function, _ -> SuiteRecord.Section.of(Signature.named(function)));
  }

  /** The functions that are new, or have other decisions than at the last search. */
  Set<String> changedFunctions() {
    Set<String> changed = new HashSet<>(sections.keySet());
    before.sections().stream()
        .filter(
            it ->
                it.all(SuiteRecord.Fact.OPEN)
                    .containsAll(section(it.function().name()).all(SuiteRecord.Fact.OPEN)))
        .forEach(it -> changed.remove(it.function().name()));
    return changed;
  }

  Optional<String> functionOf(String test) {
    return before.sections().stream()
        .filter(it -> it.entries().stream().anyMatch(each -> each.name().equals(test)))
        .map(it -> it.function().name())
        .findFirst();
  }

  /** The scenarios of the rows of a stored test. */
  List<Scenario> scenariosOf(String test) {
    return before.sections().stream()
        .flatMap(
            it ->
                it.entries().stream()
                    .filter(each -> each.name().equals(test))
                    .flatMap(
                        each ->
                            CompactScenario.read(each.scenario(), it.function().name()).stream()))
        .toList();
  }

  Stream<Scenario> scenarios() {
    return before.sections().stream().flatMap(CommittedScenarios::of);
  }

  /** A test that the team has deleted is not written again. */
  void remove(Set<String> tests, boolean byTeam) {
    for (SuiteRecord.Section each : sections.values()) {
      each.entries().stream()
          .filter(it -> byTeam && tests.contains(it.name()))
          .forEach(it -> each.add(SuiteRecord.Fact.DELETED, it.id()));
      each.entries().removeIf(it -> tests.contains(it.name()));
    }
  }

  private static SuiteRecord.Entry entry(String test, String function, Scenario scenario) {
    return new SuiteRecord.Entry(
        test, scenario.id(), "", CompactScenario.write(scenario, function));
  }

  /** Whether the suite has a row with this scenario, or the team has deleted it. */
  boolean knows(String function, Scenario scenario) {
    String id = entry("", function, scenario).id();
    return section(function).all(SuiteRecord.Fact.DELETED).contains(id)
        || section(function).entries().stream()
            .filter(it -> it.id().equals(id))
            .flatMap(it -> CompactScenario.read(it.scenario(), function).stream())
            .anyMatch(it -> overloads(it).equals(overloads(scenario)));
  }

  /** Tells rows apart. Their ids do not, if they call other overloads, instances or lambdas. */
  static String keyOf(Scenario scenario) {
    return scenario.id() + overloads(scenario);
  }

  private static List<String> overloads(Scenario scenario) {
    return scenario.operations().stream().map(Scenario.Operation::overload).toList();
  }

  /** A test has one entry for each of its rows. */
  void add(String test, String function, Scenario scenario) {
    section(function).entries().add(entry(test, function, scenario));
  }

  OutputFile file(Draft suite, Ownership team, StoredLibrary.Terms terms) {
    StoredLibrary.Header header =
        new StoredLibrary.Header(
            Stream.concat(library.own.stream(), library.files.stream())
                .flatMap(it -> it.sources().stream())
                .map(it -> it.file().toString())
                .distinct()
                .toList(),
            suite.build());
    ObjectNode line = (ObjectNode) RecordJson.node(header);
    line.set(StoredLibrary.TERMS, RecordJson.node(terms));
    if (library.isInternal()) {
      line.set(
          StoredLibrary.INCLUDES,
          RecordJson.node(library.includedSources().stream().map(Path::toString).toList()));
    }
    SuiteRecord record = new SuiteRecord(line, List.of(), Set.of(), List.copyOf(sections.values()));
    return OutputFile.text(
        RecordFile.path(library.unit),
        RecordFile.text(record.restamped(suite.text(), team)),
        false);
  }
}
