package org.farkas.app.jvm.kept;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.SuiteNotes;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.search.Findings;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.suite.Additions;
import org.farkas.jvm.trial.Suite;
import org.jspecify.annotations.NullMarked;

/** Adds the tests of a search to the committed classes, and tries the result. */
@NullMarked
public final class ClassUpdate {
  private final KeptClass kept;
  private final Goals goals;
  private final Map<TestClass, SuiteText> printed = new HashMap<>();
  private final Map<TestClass, List<NewTest>> added = new HashMap<>();
  private final List<String> lost = new ArrayList<>();

  /** The tests as they have run, the files to write, and what the user should know. */
  public record Result(Suite suite, ClassFiles files, List<String> notes) {}

  public ClassUpdate(KeptClass kept, Goals goals) {
    this.kept = kept;
    this.goals = goals;
  }

  private List<NewTest> added(TestClass tests) {
    return added.computeIfAbsent(tests, _ -> new ArrayList<>());
  }

  /**
   * Merges.
   *
   * @param origins of the tests that were found, by their titles
   * @param mutants runs a suite on the mutants, if those are targets
   */
  public Result with(
      Suite found,
      Map<String, Additions.Origin> origins,
      Function<Suite, Map<Integer, MutantRun>> mutants) {
    if (!kept.isWritten()) {
      return new Result(kept.ran, kept.files, List.of());
    }
    Set<String> killers = new HashSet<>();
    if (kept.exists() && !found.tests().isEmpty()) {
      Map<Integer, MutantRun> before =
          kept.ran.tests().isEmpty() ? Map.of() : mutants.apply(kept.ran);
      mutants
          .apply(found)
          .forEach(
              (mutant, run) -> {
                if (run instanceof MutantRun.Killed killed
                    && !(before.get(mutant) instanceof MutantRun.Killed)) {
                  killers.addAll(killed.tests());
                }
              });
    }
    List<String> replaced = kept.polishes() ? kept.giveWayTo(found, goals) : List.of();
    BitSet gap = kept.gap(goals);
    kept.classes.forEach(it -> choose(it, found, origins, killers, gap));
    Suite suite = tried(found);
    if (!replaced.isEmpty() && !covered(kept.ran).stream().allMatch(covered(suite)::get)) {
      // Some new tests have failed in the merged suite, so the old ones stay.
      kept.classes.getFirst().removed.removeAll(replaced);
      added.values().forEach(List::clear);
      suite = tried(found);
    }
    kept.latest = suite;
    ClassFiles files = kept.files.copy();
    List<String> notes =
        SuiteNotes.of(
            files.className(),
            kept.accepted,
            kept.classes.getFirst().followed.keySet(),
            kept.classes.stream()
                .filter(_ -> kept.exists() && !kept.polishes())
                .flatMap(
                    each ->
                        added(each).stream()
                            .filter(it -> it.replaces().isEmpty())
                            .map(it -> each.title(it.name())))
                .toList());
    kept.classes.forEach(it -> it.store(merged(it), added(it), kept.types, files));
    return new Result(suite, files, Stream.concat(notes.stream(), lost.stream()).toList());
  }

  private BitSet covered(Suite suite) {
    BitSet covered = new BitSet();
    suite.tests().stream()
        .filter(it -> !it.failed() && !it.showsFault())
        .forEach(it -> covered.or(it.covered()));
    covered.and(goals.targets());
    return covered;
  }

  /** Takes the tests that replace one, cover a part of the gap, or show a new fault. */
  private void choose(
      TestClass tests,
      Suite found,
      Map<String, Additions.Origin> origins,
      Set<String> killers,
      BitSet gap) {
    SuiteText fresh =
        Optional.ofNullable(found.sources().get(tests.path))
            .map(it -> new SuiteText(Map.of(tests.path, it)))
            .orElse(SuiteText.EMPTY);
    Set<String> faults =
        kept.staying().filter(Suite.Test::showsFault).map(this::fault).collect(Collectors.toSet());
    kept.staying().filter(_ -> tests.findings).forEach(it -> gap.andNot(it.covered()));
    Set<String> taken = tests.text.without(tests.removed).words();
    Map<String, String> names = new HashMap<>();
    for (Suite.Test test :
        found.tests().stream().filter(it -> it.path().equals(tests.path)).toList()) {
      Additions.Origin origin = Objects.requireNonNull(origins.get(test.title()));
      BitSet gained = (BitSet) test.covered().clone();
      origin.inputs().steps().forEach(it -> goals.ofCall(it.operation()).ifPresent(gained::set));
      gained.and(gap);
      if (tests.deleted().noneMatch(fresh.stampOf(test.method())::equals)
          && (!kept.exists()
              || (kept.polishes() && !tests.findings && !isEdited(tests, origin))
              || origin.replaces().isPresent()
              || !gained.isEmpty()
              || killers.contains(test.method())
              || (tests.findings && faults.add(fault(test)) && takesFault(test)))) {
        gap.andNot(gained);
        String name =
            Stream.iterate(1, i -> i + 1)
                .map(i -> test.method() + (i == 1 ? "" : i))
                .filter(
                    it ->
                        (it.equals(test.method()) || !fresh.tests().contains(it)) && taken.add(it))
                .findFirst()
                .orElseThrow();
        names.put(test.method(), name);
        Operation last = origin.inputs().steps().getLast().operation();
        added(tests)
            .add(
                new NewTest(
                    name,
                    kept.json.name(last),
                    distance(last, gained),
                    kept.json.write(origin.rows()),
                    origin.replaces().filter(tests.removed::contains)));
      }
    }
    printed.put(
        tests,
        fresh.map(
            piece ->
                fresh
                    .testOf(piece)
                    .map(
                        it ->
                            names.containsKey(it)
                                ? piece
                                    .text()
                                    .replace("void " + it + "(", "void " + names.get(it) + "(")
                                : "")
                    .orElse(piece.text())));
  }

  /** Whether the team has edited the test with these inputs. */
  private boolean isEdited(TestClass tests, Additions.Origin origin) {
    String id = SequenceJson.id(kept.json.write(origin.rows()));
    return tests
        .entries()
        .anyMatch(it -> it.id().equals(id) && tests.team.tests().contains(it.name()));
  }

  /** A lucky search alone must change no committed file. */
  private boolean takesFault(Suite.Test test) {
    boolean changes =
        !kept.accepted.isEmpty() || added.values().stream().anyMatch(it -> !it.isEmpty());
    if (!changes) {
      lost.add(
          "%s: the fault %s covers nothing new, so it gets no test; to see it, run with an empty --out and without installed suites"
              .formatted(kept.files.className(), test.title()));
    }
    return changes;
  }

  private int distance(Operation called, BitSet gained) {
    List<MethodFacts> methods = kept.catalog.unit().methods();
    return kept.catalog
        .entryPoints()
        .body(called)
        .filter(_ -> !gained.isEmpty())
        .map(it -> methods.indexOf(goals.method(gained.nextSetBit(0))) - methods.indexOf(it))
        .orElse(0);
  }

  private String fault(Suite.Test test) {
    return Optional.ofNullable(test.result().thrown())
        .flatMap(it -> Findings.keyOf(it, kept.catalog.unit()))
        .map(Findings.Key::toString)
        .orElse("");
  }

  private SuiteText merged(TestClass tests) {
    return tests.merged(printed.getOrDefault(tests, SuiteText.EMPTY), added(tests));
  }

  /** Each round leaves out a new test, so the rounds end. */
  private Suite tried(Suite found) {
    Set<String> failedBefore =
        kept.ran.tests().stream()
            .filter(Suite.Test::failed)
            .map(Suite.Test::title)
            .collect(Collectors.toSet());
    kept.classes.forEach(each -> each.removed.forEach(it -> failedBefore.remove(each.title(it))));
    while (true) {
      Map<String, String> sources =
          kept.sources(
              each ->
                  merged(each)
                      .without(
                          each.broken.keySet().stream()
                              .filter(it -> !each.removed.contains(it))
                              .collect(Collectors.toSet())));
      Suite suite =
          Stream.of(found, kept.ran)
              .filter(it -> it.sources().equals(sources))
              .findFirst()
              .orElseGet(() -> kept.withoutUnsupported(kept.trial.of(sources), _ -> {}));
      Map<String, String> failures = new TreeMap<>();
      suite.tests().stream()
          .filter(it -> it.failed() && !failedBefore.contains(it.title()))
          .forEach(it -> failures.put(it.method(), it.failure()));
      SuiteText text = suite.problems().isEmpty() ? SuiteText.EMPTY : new SuiteText(sources);
      suite
          .problems()
          .forEach(
              it ->
                  failures.put(
                      text.at(it.path(), it.line()).flatMap(text::testOf).orElse(""),
                      it.message()));
      if (failures.isEmpty() || added.values().stream().allMatch(List::isEmpty)) {
        return suite;
      }
      lost.add(
          "%s: some new tests cannot be added to its suite: %s"
              .formatted(kept.files.className(), failures.values().iterator().next()));
      boolean blamed =
          added.values().stream()
              .flatMap(List::stream)
              .anyMatch(it -> failures.containsKey(it.name()));
      added.values().forEach(all -> all.removeIf(it -> !blamed || failures.containsKey(it.name())));
    }
  }
}
