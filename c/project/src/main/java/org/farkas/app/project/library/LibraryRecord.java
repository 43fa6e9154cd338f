package org.farkas.app.project.library;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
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
import org.farkas.library.engine.LibrarySearch;
import org.farkas.library.text.LibraryTest;
import org.farkas.model.DecisionModel;
import org.farkas.model.SwitchInfo;
import org.farkas.replay.store.CompactScenario;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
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

  Optional<Scenario> scenarioOf(String test) {
    return before.sections().stream()
        .flatMap(
            it ->
                it.entries().stream()
                    .filter(each -> each.name().equals(test))
                    .flatMap(
                        each ->
                            CompactScenario.read(each.scenario(), it.function().name()).stream()))
        .findFirst();
  }

  /** Some stored tests with today's results, by their names without the prefix. */
  SequencedMap<String, LibraryTest> replayed(Set<String> names, LibrarySeeds seeds)
      throws IOException {
    List<String> known = names.stream().filter(it -> scenarioOf(it).isPresent()).sorted().toList();
    Path engine = library.engine();
    SequencedMap<String, LibraryTest> tests = new LinkedHashMap<>();
    Map<String, LibraryTest> runs = new HashMap<>();
    LibrarySearch.run(
            engine,
            library.api(),
            seeds.replay(known.stream().flatMap(it -> scenarioOf(it).stream()).toList()))
        .tests()
        .forEach(it -> runs.put(callsOf(it.scenario()), it));
    for (String name : known) {
      Optional.ofNullable(runs.get(callsOf(scenarioOf(name).orElseThrow())))
          .map(it -> it.about(functionOf(name).orElseThrow()))
          .filter(LibraryTest::checksSomething)
          .ifPresent(it -> tests.put(name.replaceFirst("^test_", ""), it));
    }
    return tests;
  }

  /** Whether a result has a variable depends on its checks. */
  private static String callsOf(Scenario scenario) {
    return scenario.operations().stream()
            .map(it -> it.name() + it.overload() + it.times() + givenArguments(it))
            .toList()
        + ""
        + new TreeMap<>(scenario.objects());
  }

  /** A structure may have gained members, which are zero. */
  private static Map<String, ScenarioValue> givenArguments(Scenario.Operation step) {
    Map<String, ScenarioValue> all = new TreeMap<>(step.arguments());
    if (step.form() == Scenario.Form.CONSTRUCT) {
      all.values()
          .removeIf(
              it ->
                  it instanceof ScenarioValue.Null
                      || (it instanceof ScenarioValue.Scalar(String text)
                          && text.matches("0(\\.0)?"))
                      || (it instanceof ScenarioValue.Text text && text.text().isEmpty()));
    }
    return all;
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

  /** Returns false if the suite has this scenario, or the team has deleted it. */
  boolean add(String name, LibraryTest test) {
    SuiteRecord.Section section = section(test.function());
    SuiteRecord.Entry entry =
        new SuiteRecord.Entry(
            name,
            test.scenario().id(),
            "",
            CompactScenario.write(test.scenario(), test.function()));
    return !section.all(SuiteRecord.Fact.DELETED).contains(entry.id())
        && section.entries().stream().noneMatch(it -> it.id().equals(entry.id()))
        && section.entries().add(entry);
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
    SuiteRecord record =
        new SuiteRecord(
            ((ObjectNode) RecordJson.node(header)).set(StoredLibrary.TERMS, RecordJson.node(terms)),
            List.of(),
            Set.of(),
            List.copyOf(sections.values()));
    return OutputFile.text(
        RecordFile.path(library.unit),
        RecordFile.text(record.restamped(suite.text(), team)),
        false);
  }
}
