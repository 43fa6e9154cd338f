package org.farkas.app.project.kept;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord.Entry;
import org.farkas.app.committed.SuiteRecord.Fact;
import org.farkas.app.committed.SuiteRecord.Section;
import org.farkas.app.delivery.Masks;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.project.store.StoredEntries;
import org.farkas.app.search.ReadSearch;
import org.farkas.base.Budget;
import org.farkas.base.json.RecordJson;
import org.farkas.model.RunEnd;
import org.farkas.replay.store.StoredResults;
import org.farkas.replay.store.StoredTest;
import org.farkas.report.ModuleReport.Change;
import org.farkas.search.Candidate;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Runs and compares the tests that give values to volatile reads. No suite can hold them, because
 * they need the instrumented source, so the record holds their expected results.
 */
@NullMarked
final class VolatileTests {
  private static final String END = "the end of the run";

  /** The tests that fail or cannot be run, by their names. */
  final Map<String, Change> problems = new ConcurrentSkipListMap<>();

  private final ModuleCode code;
  private final ScenarioRuns scenarios;
  private final Budget whole;

  /**
   * A line of the record.
   *
   * @param id that of the entry with its inputs
   */
  record Expected(String id, Map<String, String> results) {
    static Expected parse(String fact, String module) {
      return RecordJson.read(RecordJson.tree(fact), Expected.class)
          .orElseThrow(() -> RecordFile.damaged(RecordFile.path(module)));
    }

    String name(String function) {
      return Change.VOLATILE + function + "_" + id;
    }
  }

  VolatileTests(ModuleCode code, ScenarioRuns scenarios, Budget whole) {
    this.code = code;
    this.scenarios = scenarios;
    this.whole = whole;
  }

  /** Compares those of one function. Safe for several threads. */
  void compare(Section section) {
    String function = section.function().name();
    for (String fact : section.all(Fact.EXPECTED)) {
      Expected expected = Expected.parse(fact, code.source().name());
      entryOf(section, expected)
          .ifPresent(entry -> compare(function, expected, inputs(section, entry)));
    }
    if (section.all(Fact.EXPECTED).isEmpty()
        && code.engine().source().function(function).isPresent()) {
      cached(function).forEach(test -> compare(function, test));
    }
  }

  /** Until the record has their results, the cached ones are expected. */
  private Stream<StoredTest> cached(String function) {
    return code.options(function).source().entries().volatileReads() == 0
        ? Stream.empty()
        : StoredEntries.read(
                code.layout().resolve(ProjectLayout.function(code.source().name(), function)))
            .stream()
            .flatMap(it -> it.tests().stream())
            .filter(it -> ReadSearch.needsValues(it.inputs()) && it.results().isPresent());
  }

  private void compare(String function, StoredTest test) {
    compare(
        function,
        new Expected(
            test.id().replaceFirst(".*_", ""), texts(test.end(), test.results().orElseThrow())),
        test.fitted(code.engine().source()).inputs());
  }

  private void compare(String function, Expected expected, Optional<InputVector> inputs) {
    String name = expected.name(function);
    if (inputs.isEmpty()) {
      problems.put(name, Change.dropped(function, name, "its inputs no longer fit the code"));
      return;
    }
    String difference =
        results(function, inputs.get())
            .map(now -> difference(expected.results(), now))
            .orElse("it now faults");
    if (!difference.isEmpty() && !whole.cancelled()) {
      problems.put(name, Change.failed(function, name, difference));
    }
  }

  /** A result that is new does not count. */
  private static String difference(Map<String, String> expected, Map<String, String> now) {
    return new TreeMap<>(expected)
        .entrySet().stream()
            .filter(it -> !it.getValue().equals(now.get(it.getKey())))
            .map(
                it ->
                    "%s is %s, expected %s"
                        .formatted(
                            it.getKey(), now.getOrDefault(it.getKey(), "gone"), it.getValue()))
            .collect(Collectors.joining("; "));
  }

  private static Optional<Entry> entryOf(Section section, Expected expected) {
    return section.entries().stream()
        .filter(it -> it.name().isEmpty() && it.id().equals(expected.id()))
        .findFirst();
  }

  /** Always built from the scenario, so that a fresh clone gives the results the same names. */
  private Optional<InputVector> inputs(Section section, Entry entry) {
    String function = section.function().name();
    return scenarios
        .scenario(section, entry)
        .filter(_ -> code.engine().source().function(function).isPresent())
        .flatMap(it -> code.engine().inputsOf(it, function, code.options(function)).inputs())
        .filter(ReadSearch::needsValues);
  }

  /** Empty if the run faults. */
  private Optional<Map<String, String>> results(String function, InputVector inputs) {
    return code.confirm(function, List.of(inputs), whole).candidates().stream()
        .filter(Candidate::clean)
        .findFirst()
        .map(
            it ->
                texts(
                    it.run().end(),
                    StoredResults.of(
                        code.engine().source(), it.inputs(), it.run(), Masks.of(it.unknown()))));
  }

  private static Map<String, String> texts(RunEnd end, StoredResults results) {
    SortedMap<String, String> texts = new TreeMap<>();
    results.values().forEach((what, value) -> texts.put(what, value.text()));
    String kind = end.kind().name().toLowerCase(Locale.ROOT);
    texts.put(
        END,
        switch (end.kind()) {
          case RETURNED, TIMEOUT, STOPPED -> kind;
          case EXITED -> kind + " with status " + end.code();
          case ABORTED, CRASHED -> kind + " with signal " + end.code();
        });
    return texts;
  }

  /** Copies the tests of an old section to a new one, except those that are removed. */
  void keep(Section old, Section section, Set<String> removed) {
    for (String fact : old.all(Fact.EXPECTED)) {
      Expected expected = Expected.parse(fact, code.source().name());
      if (!removed.contains(expected.name(old.function().name()))) {
        entryOf(old, expected)
            .ifPresent(
                entry -> {
                  section.entries().add(entry);
                  section.add(Fact.EXPECTED, fact);
                });
      }
    }
  }

  /** Adds a test with the results that it has now, unless the section has it already. */
  void add(Section section, Entry entry) {
    boolean known =
        section.all(Fact.EXPECTED).stream()
            .flatMap(it -> entryOf(section, Expected.parse(it, code.source().name())).stream())
            .anyMatch(it -> it.id().equals(entry.id()) || it.scenario().equals(entry.scenario()));
    if (known) {
      return;
    }
    section.entries().add(entry);
    inputs(section, entry)
        .flatMap(it -> results(section.function().name(), it))
        .map(it -> RecordJson.node(new Expected(entry.id(), it)))
        .map(JsonNode::toString)
        .ifPresent(it -> section.add(Fact.EXPECTED, it));
  }
}
