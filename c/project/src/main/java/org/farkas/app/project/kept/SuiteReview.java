package org.farkas.app.project.kept;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.CommittedSuite;
import org.farkas.app.run.CommittedSuite.End;
import org.farkas.base.DebugLog;
import org.farkas.job.Suggestions;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.Rank;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport.Change;
import org.farkas.report.TestOutcome;
import org.farkas.search.Candidate;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/** Finds out what each committed test says about the code as it is now, and what it covers. */
@NullMarked
final class SuiteReview {
  final ModuleCode code;
  final Declarations declarations;
  final ScenarioRuns runs;
  final VolatileTests volatileTests;

  /** By the name of a test, or of the suite's file if it has not run. */
  final Map<String, Change> problems = new LinkedHashMap<>();

  /** The passing tests for which the runs of their scenarios stand. */
  final Set<String> backed = new HashSet<>();

  /** The other passing tests, which are known only by their text. */
  final List<ExistingCoverage.Test> measured = new ArrayList<>();

  /** The tests that have followed changed declarations. */
  final Set<String> followed = new TreeSet<>();

  /** In today's names. */
  SuiteRecord record;

  Ownership team = Ownership.NONE;

  /** The suite after any repair; empty if there is none. */
  Optional<Draft> draft = Optional.empty();

  boolean hasRun;

  private final QueuedFile time;
  private final Map<String, String> functions = new HashMap<>();

  SuiteReview(ModuleCode code, Optional<JudgedSuite> judged, boolean checks, QueuedFile time) {
    this.code = code;
    this.time = time;
    SuiteRecord old = judged.map(it -> it.module().record()).orElseGet(SuiteRecord::empty);
    this.declarations = new Declarations(code, old);
    this.runs = new ScenarioRuns(code, declarations, time.whole());
    this.volatileTests = new VolatileTests(code, runs, time.whole());
    this.record = old.with(old.sections().stream().map(runs::followed).toList());
    record
        .sections()
        .forEach(
            section ->
                section
                    .entries()
                    .forEach(it -> functions.put(it.name(), section.function().name())));
    new DecisionConstants(code).noteChanges(record);
    judged.ifPresent(it -> review(it, checks));
    time.forEach(Rank.COMPILING, record.sections(), volatileTests::compare);
    problems.putAll(volatileTests.problems);
  }

  /** The function of a generated test; the file for any other. */
  String functionOf(String test) {
    return functions.getOrDefault(test, code.source().file().toString());
  }

  boolean isRecorded(String test) {
    return functions.containsKey(test);
  }

  /** Whether it is a generated test whose inputs are not recorded, so that it cannot be printed. */
  boolean isOnlyText(String test) {
    return record.tests().anyMatch(it -> it.name().equals(test) && it.scenario().isNull());
  }

  SuiteText text() {
    return draft.map(Draft::text).orElse(SuiteText.EMPTY);
  }

  /** The clean runs of the scenarios, in the order of the suite. */
  SequencedMap<String, Candidate> cleanRuns() {
    SequencedMap<String, Candidate> all = new LinkedHashMap<>();
    Stream.concat(text().tests().stream(), runs.clean.keySet().stream().sorted())
        .forEach(
            name -> Optional.ofNullable(runs.clean.get(name)).ifPresent(it -> all.put(name, it)));
    return all;
  }

  private void review(JudgedSuite judged, boolean checks) {
    CommittedModule module = judged.module();
    draft = module.build().map(it -> new Draft(module.text(), it, List.of()));
    boolean current = draft.isPresent() && judged.outcome().end() == End.RAN && isCurrent(module);
    AtomicReference<Optional<SuiteCoverage>> coverage = new AtomicReference<>(Optional.empty());
    time.together(
        () ->
            coverage.set(
                draft
                    .filter(_ -> current)
                    .flatMap(
                        it ->
                            time.call(
                                Rank.COMPILING, () -> SuiteCoverage.of(it, code, time.whole())))),
        () -> time.forEach(Rank.COMPILING, record.sections(), runs::run));
    time.forEach(
        Rank.COMPILING,
        draft.stream().toList(),
        suite -> {
          if (module.files().size()
              == module.header().suiteFiles(code.layout().resolve(ProjectLayout.TESTS)).size()) {
            team = Ownership.of(text(), record.support().isEmpty() ? stamped() : record);
          }
          End end = judged.outcome().end();
          if (current) {
            classify(judged.outcome(), coverage.get());
          } else if (end == End.STALE_COPIES
              || end == End.RAN
              || (end == End.NOT_BUILT && !checks)) {
            repair(suite);
          } else if (end == End.NOT_BUILT) {
            runWhatBuilds(suite, judged.outcome());
          } else if (checks || !judged.isExcused()) {
            ofSuite(judged.outcome().problem());
          }
        });
  }

  /** Whether the suite is built as a new one would be. Copies for boards are always renewed. */
  private boolean isCurrent(CommittedModule module) {
    SuiteBuild build = module.build().orElseThrow();

    return module.header().program().equals(code.header().program())
        && module.header().file().equals(code.header().file())
        && build.program().equals("test_" + code.source().suite())
        && build.redirected().isEmpty();
  }

  SuitePrinter printer(Optional<SuiteBuild> build) {
    return new SuitePrinter(code, build, time.untilDeadline());
  }

  private Optional<Draft> printed() {
    SequencedMap<String, Candidate> tests = cleanRuns();
    tests.keySet().retainAll(text().tests());
    return printer(draft.map(Draft::build)).print(tests).map(it -> it.like(draft));
  }

  /** If a record has no stamps, what Farkas would still print counts as generated. */
  private SuiteRecord stamped() {
    SuiteText fresh = printed().map(Draft::text).orElse(SuiteText.EMPTY);
    record = record.restamped(fresh, Ownership.NONE);
    return record;
  }

  private void ofSuite(String problem) {
    String name = draft.orElseThrow().build().parts().getFirst().source();
    problems.put(name, Change.notCompared(functionOf(name), name, problem));
  }

  private Draft withRenamedStubs(Draft suite) {
    if (declarations.renamedStubs.isEmpty()) {
      return suite;
    }
    declarations.renamedStubs.forEach(
        (old, now) -> code.note("the stub %s is now %s".formatted(old, now)));
    Pattern name = Pattern.compile("\\b(\\w+?)(?=(_(calls?|plan|planned|arguments|rows))?\\b)");
    return suite.with(
        text()
            .map(
                piece ->
                    team.owns(text(), piece)
                        ? piece.text()
                        : name.matcher(piece.text())
                            .replaceAll(
                                it ->
                                    Matcher.quoteReplacement(
                                        declarations.renamedStubs.getOrDefault(
                                            it.group(), it.group())))));
  }

  private void repair(Draft committed) {
    Map<String, String> gone = new HashMap<>();
    text().tests().stream()
        .filter(it -> functions.containsKey(it) && !team.recoded().contains(it))
        .filter(
            it ->
                code.engine()
                    .source()
                    .function(functionOf(it))
                    .filter(each -> each.defined() || each.cpp().isPresent())
                    .isEmpty())
        .forEach(it -> gone.put(it, "dropped: the file no longer has its function"));
    SuiteRepair repair =
        new SuiteRepair(withRenamedStubs(committed), gone, team, declarations.changes);
    CommittedSuite.Outcome outcome = repair.run(printed(), code, time.whole());
    if (outcome.end() != End.RAN) {
      ofSuite(outcome.problem());
      return;
    }
    if (repair.followed.isEmpty() && !repair.draft.text().hasCodeOf(text())) {
      code.note(
          "its suite needs other stubs or includes; old tests do not check new calls or arguments");
    }
    draft = Optional.of(repair.draft);
    followed.addAll(repair.followed.keySet());
    repair.broken.forEach(
        (test, why) -> problems.put(test, Change.notCompared(functionOf(test), test, why)));
    classify(
        outcome,
        outcome.tests().isEmpty()
            ? Optional.empty()
            : SuiteCoverage.of(repair.runnable(), code, time.whole()));
    problems.replaceAll(
        (test, change) ->
            change.compared() && repair.followed.getOrDefault(test, false)
                ? Change.notCompared(
                    change.function(),
                    test,
                    "it fails with zero for a new parameter: " + change.difference())
                : change);
  }

  /** A check repairs nothing, but a test that does not build must not cost the others. */
  private void runWhatBuilds(Draft suite, CommittedSuite.Outcome failed) {
    Map<String, String> broken = new TreeMap<>();
    CommittedSuite.Outcome outcome = failed;
    Draft rest = suite;
    for (int round = 0; round < SuiteRepair.MAX_ROUNDS && outcome.end() == End.NOT_BUILT; round++) {
      int before = broken.size();
      SuiteText tried = rest.text();
      BuildErrors.in(tried, outcome.output())
          .forEach((piece, why) -> tried.testOf(piece).ifPresent(it -> broken.put(it, why)));
      rest = suite.with(suite.text().without(broken.keySet()));
      if (broken.size() == before || rest.text().tests().isEmpty()) {
        break;
      }
      outcome = rest.run(code.layout(), time.whole(), _ -> false);
    }
    if (outcome.end() != End.RAN) {
      ofSuite(failed.problem());
      return;
    }
    broken.forEach(
        (test, why) ->
            problems.put(
                test, Change.notCompared(functionOf(test), test, "does not build: " + why)));
    classify(outcome, SuiteCoverage.of(rest, code, time.whole()));
  }

  private void classify(CommittedSuite.Outcome outcome, Optional<SuiteCoverage> coverage) {
    hasRun = true;
    for (TestOutcome each : outcome.failures()) {
      String test = outcome.testOf(each, text()).orElse(each.title());
      problems.put(
          test,
          new Change(
              functionOf(test),
              each.title(),
              CommittedSuite.explanation(each),
              each.status() != TestOutcome.Status.NOT_RUN));
    }
    List<String> passed =
        outcome.tests().stream()
            .filter(TestOutcome::passed)
            .flatMap(it -> outcome.testOf(it, text()).stream())
            .filter(it -> !problems.containsKey(it))
            .distinct()
            .toList();
    SuiteText fresh =
        coverage.isPresent() || passed.isEmpty()
            ? SuiteText.EMPTY
            : printed().map(Draft::text).orElse(SuiteText.EMPTY);
    List<String> faulting = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (String test : passed) {
      boolean generated = !team.recoded().contains(test);
      Candidate run = runs.clean.get(test);
      if (generated && runs.faulting.contains(test)) {
        faulting.add(test);
      } else if (generated
          && run != null
          && coverage
              .map(it -> it.bearsOut(test, run))
              .orElseGet(() -> fresh.codeOf(test).equals(text().codeOf(test)))) {
        backed.add(test);
      } else if (coverage.isPresent()) {
        DebugLog.log(
            "%s counts by its text, %s",
            test, run == null ? "having no run" : "not by its scenario");
        measured.add(
            new ExistingCoverage.Test(
                test, coverage.get().of(test), ExistingCoverage.Origin.SUITE));
      } else {
        unknown.add(test);
      }
    }
    warn(
        "have not run",
        text().tests().stream()
            .filter(it -> !passed.contains(it) && !problems.containsKey(it))
            .toList());
    warn("pass, but now cause a fault, so they earn no coverage", faulting);
    warn("earn no coverage, because the suite cannot be instrumented", unknown);
    warn(
        "are in no list of tests, so they do not run",
        text()
            .support()
            .filter(it -> it.name().startsWith("test_") && team.owns(text(), it))
            .map(Piece::name)
            .filter(
                name ->
                    text().pieces().filter(it -> it.tokens().texts().anyMatch(name::equals)).count()
                        == 1)
            .toList());
  }

  private void warn(String what, List<String> tests) {
    if (!tests.isEmpty()) {
      code.note("warning: these tests %s: %s".formatted(what, Suggestions.listing(tests)));
    }
  }
}
