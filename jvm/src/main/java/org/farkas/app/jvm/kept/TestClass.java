package org.farkas.app.jvm.kept;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.ApiChanges;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.Signature;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.SuiteRecord.Entry;
import org.farkas.app.committed.SuiteRecord.Fact;
import org.farkas.app.committed.SuiteRecord.Section;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteMerge;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.jvm.trial.Javac;
import org.jspecify.annotations.NullMarked;

/** A generated test class during a run: the suite of a class, or the tests of its findings. */
@NullMarked
final class TestClass {
  final boolean findings;
  final String path;
  final Ownership team;
  final ApiChanges changes;

  /** The tests that do not compile, with the reasons. */
  final Map<String, String> broken = new TreeMap<>();

  /** The tests that have followed changed declarations, and whether they got a new argument. */
  final Map<String, Boolean> followed = new TreeMap<>();

  final Set<String> removed = new HashSet<>();
  SuiteText text;

  private final SortedMap<String, Section> sections = new TreeMap<>();
  private final List<Signature> methods;
  private final SuiteRecord before;
  private final Set<String> followedSupport = new HashSet<>();

  /** With {@code force}, deleted tests may come back. */
  TestClass(
      ClassFiles files,
      boolean findings,
      List<Signature> methods,
      ApiChanges changes,
      SequenceJson json,
      boolean force) {
    SuiteRecord record = files.record(findings);
    this.before = record;
    this.findings = findings;
    this.path = files.source(findings);
    this.text = files.text(findings);
    this.methods = methods;
    this.changes = changes;
    this.team = exists() ? Ownership.of(text, record) : Ownership.NONE;
    for (Section old : record.sections()) {
      Signature method =
          changes.function(old.function().name()).map(ApiChanges.Match::now).orElse(old.function());
      Section section = sections.computeIfAbsent(method.name(), _ -> Section.of(method));
      old.all(Fact.DELETED).stream()
          .filter(_ -> !force)
          .forEach(it -> section.add(Fact.DELETED, it));
      for (Entry each : old.entries()) {
        JsonNode scenario = json.followed(each.scenario(), changes.changedFunctions());
        if (!team.deleted().contains(each.name())) {
          section.entries().add(new Entry(each.name(), each.id(), each.stamp(), scenario));
        } else if (!force) {
          // Without a scenario, the code of a test stands for its inputs.
          SequenceJson.rows(scenario)
              .forEach(
                  it ->
                      section.add(Fact.DELETED, it.isNull() ? each.stamp() : SequenceJson.id(it)));
        }
      }
    }
  }

  boolean exists() {
    return !text.texts().isEmpty();
  }

  Stream<String> deleted() {
    return sections.values().stream().flatMap(it -> it.all(Fact.DELETED).stream());
  }

  Stream<Entry> entries() {
    return sections.values().stream().flatMap(it -> it.entries().stream());
  }

  Optional<Signature> methodOf(String test) {
    return sections.values().stream()
        .filter(section -> section.entries().stream().anyMatch(it -> it.name().equals(test)))
        .map(Section::function)
        .findFirst();
  }

  String title(String test) {
    return path.replaceAll(".*/|java$", "") + test;
  }

  /** The class without the tests that do not compile. */
  SuiteText runnable() {
    return text.without(broken.keySet());
  }

  /**
   * Lets the pieces with errors follow, or leaves them out. Returns whether that changes anything.
   */
  boolean mend(List<Javac.Problem> problems) {
    SuiteText tried = runnable();
    Map<Piece, String> errors = new LinkedHashMap<>();
    problems.forEach(
        each ->
            tried
                .at(each.path(), each.line())
                .ifPresent(it -> errors.putIfAbsent(it, each.message())));
    Map<String, String> edits = new HashMap<>();
    int before = broken.size();
    errors.forEach(
        (piece, message) -> {
          String now = team.owns(tried, piece) ? piece.text() : changes.followed(piece.text());
          Optional<String> test = tried.testOf(piece);
          if (!now.equals(piece.text())
              && test.map(
                      it -> followed.putIfAbsent(it, changes.inventsArgument(piece.text())) == null)
                  .orElseGet(() -> followedSupport.add(piece.name()))) {
            edits.put(piece.text(), now);
          } else if (test.isPresent()) {
            broken.put(test.get(), "does not compile: " + message);
          } else if (!team.owns(tried, piece) && piece.tokens().is(0, "import", "private")) {
            edits.put(piece.text(), "");
          }
        });
    text = text.map(it -> edits.getOrDefault(it.text(), it.text()));
    return !edits.isEmpty() || broken.size() > before;
  }

  /** The class with new tests, which have names that it does not use. */
  SuiteText merged(SuiteText fresh, Collection<NewTest> tests) {
    Set<String> added = tests.stream().map(NewTest::name).collect(Collectors.toSet());
    if (added.isEmpty() && removed.isEmpty()) {
      return text;
    }
    Map<String, String> places = new HashMap<>();
    tests.forEach(
        each ->
            each.replaces()
                .or(() -> place(each).filter(it -> !removed.contains(it)))
                .ifPresent(it -> places.put(each.name(), it)));
    SuiteText merged =
        !exists() && added.containsAll(fresh.tests())
            ? fresh
            : SuiteMerge.of(
                text,
                added.isEmpty() ? text : fresh,
                new SuiteMerge.Request(
                    added, removed, places, team.code(), SuiteMerge.Support.KEEP));
    return merged.tests().isEmpty() && team.code().isEmpty() ? SuiteText.EMPTY : merged;
  }

  /**
   * A new test goes before the last one of its method, where it touches no other method's tests.
   * Without those, it follows the tests of the nearest method before it. Tests for different
   * helpers go to different places, so that the branches which change those helpers merge.
   */
  private Optional<String> place(NewTest test) {
    int own = methods.stream().map(Signature::name).toList().indexOf(test.method());
    for (int i = own; i >= 0; i--) {
      Set<String> names =
          section(methods.get(i).name()).entries().stream()
              .map(Entry::name)
              .collect(Collectors.toSet());
      List<String> group = text.tests().stream().filter(names::contains).toList();
      if (!group.isEmpty()) {
        return Optional.of(
            group.get(Math.floorMod(i == own ? test.distance() - 2 : -1, group.size())));
      }
    }
    return text.tests().reversed().stream().findFirst();
  }

  private Section section(String method) {
    return sections.computeIfAbsent(
        method,
        _ ->
            Section.of(
                methods.stream()
                    .filter(it -> it.name().equals(method))
                    .findFirst()
                    .orElse(Signature.named(method))));
  }

  /** Puts its last version and the record of that among the files. */
  void store(SuiteText last, Collection<NewTest> added, List<Signature> types, ClassFiles files) {
    sections
        .values()
        .forEach(
            section ->
                section
                    .entries()
                    .removeIf(
                        it -> removed.contains(it.name()) || !text.tests().contains(it.name())));
    added.forEach(
        it ->
            section(it.method())
                .entries()
                .add(
                    new Entry(
                        it.name(),
                        SequenceJson.id(it.scenario()),
                        last.stampOf(it.name()),
                        it.scenario())));
    methods.forEach(it -> section(it.name()));
    sections
        .values()
        .removeIf(
            it ->
                it.entries().isEmpty()
                    && it.facts().isEmpty()
                    && (findings || !methods.contains(it.function())));
    if (last.texts().isEmpty()) {
      files.files().remove(ClassFiles.TESTS + path);
    }
    last.texts().forEach((name, source) -> files.put(ClassFiles.TESTS + name, source));
    if (findings && sections.isEmpty()) {
      files.files().remove(ClassFiles.FINDINGS_RECORD);
    } else {
      SuiteRecord record =
          new SuiteRecord(
                  JsonNodeFactory.instance.objectNode(),
                  findings ? List.of() : types,
                  Set.of(),
                  List.copyOf(sections.values()))
              .ordered(before, methods.stream().map(Signature::name).toList());
      files.put(ClassFiles.recordName(findings), RecordFile.text(record.restamped(last, team)));
    }
  }
}
