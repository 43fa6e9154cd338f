package org.farkas.app.project.kept;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.SuiteRecord.Fact;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.search.Strategies;
import org.farkas.base.DiagnosticException;
import org.farkas.certificate.ProofHint;
import org.farkas.certificate.json.ProofHintJson;
import org.farkas.criteria.Target;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.Rank;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport.Change;
import org.farkas.search.Candidate;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.trace.ExistingCoverage;
import org.farkas.trace.Observations;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/** What a run keeps, replaces and removes of the committed suite of a module, if there is one. */
@NullMarked
public final class KeptSuite {
  final SuiteReview review;
  final Optional<CommittedModule> committed;

  /** The tests that leave the suite, or are printed again. */
  final Set<String> removed = new HashSet<>();

  /** Those of them that leave only if new tests take their place. */
  final Set<String> polished = new HashSet<>();

  /** Whether the suite is printed as a whole, and not merged. */
  final boolean rewrites;

  /** By function, the ids of the inputs whose tests the team has deleted. */
  final Map<String, Set<String>> deleted = new HashMap<>();

  private final ProjectOptions options;
  private final List<ExtraReview> extras;
  private final List<Change> changes = new ArrayList<>();
  private final List<Change> accepted = new ArrayList<>();

  /** The runs of the generated tests, also of those that fail, in the order of the suite. */
  private final SequencedMap<String, Candidate> runs;

  private final Map<InputVector, String> names = new HashMap<>();
  private final Set<String> words;

  /** Reviews the suite. */
  public KeptSuite(
      ModuleCode code, Optional<JudgedSuite> judged, ProjectOptions options, QueuedFile time) {
    this.options = options;
    this.committed = judged.map(JudgedSuite::module);
    this.review = new SuiteReview(code, judged, options.policy().checks(), time);
    this.runs = review.cleanRuns();
    this.words = review.text().words();
    Ownership team = review.team;
    boolean whole = !options.policy().checks() && needsRewriting();
    review.text().tests().stream()
        .filter(it -> whole && !runs.containsKey(it))
        .filter(it -> review.hasRun || review.isOnlyText(it))
        .forEach(
            it ->
                review.problems.putIfAbsent(
                    it,
                    Change.dropped(
                        review.functionOf(it),
                        it,
                        options.force()
                            ? "--force overwrites its file"
                            : "it cannot be written for another framework")));
    review.problems.forEach(this::decide);
    this.extras = judged.map(it -> reviewExtras(it, code, time)).orElse(List.of());
    extras.forEach(this::decide);
    this.rewrites = whole && changes.isEmpty();
    if (rewrites && review.text().tests().stream().anyMatch(this::isLeftOut)) {
      throw DiagnosticException.user(
          "bad-option",
          "the suite of %s must be written anew, but it also tests other functions"
              .formatted(code.source().file()),
          "repeat the command without --function, or use another --out");
    }
    if (rewrites && team.hasText() && !options.force()) {
      throw DiagnosticException.user(
          "output-edited",
          "tests/%s was edited, and would be overwritten"
              .formatted(review.draft.orElseThrow().build().parts().getFirst().source()),
          "keep its framework and install it, or use --force to overwrite the file");
    }
    if (!options.force()) {
      runs.keySet().removeAll(team.deleted());
      review.record.sections().forEach(this::addDeleted);
    }
    runs.keySet()
        .removeIf(
            it ->
                !rewrites
                    && !review.backed.contains(it)
                    && (!review.problems.containsKey(it) || team.recoded().contains(it))
                    && review.hasRun);
    runs.keySet().stream()
        .filter(it -> polishes() && !team.tests().contains(it) && !isLeftOut(it))
        .forEach(polished::add);
    removed.addAll(polished);
    runs.entrySet().stream()
        .filter(it -> !polished.contains(it.getKey()))
        .forEach(it -> names.putIfAbsent(it.getValue().inputs(), it.getKey()));
  }

  /** Whether its unedited tests only count as results of a search, which new tests replace. */
  public boolean polishes() {
    return options.policy().polish() && changes.isEmpty() && isWritten();
  }

  /** Whether Farkas wrote a test for another function than those that the user names. */
  private boolean isLeftOut(String test) {
    return review.isRecorded(test) && review.code.functions().leavesOut(review.functionOf(test));
  }

  private boolean needsRewriting() {
    Optional<SuiteBuild> build = review.draft.map(Draft::build);
    return !review.hasRun
        || (review.code.header().allCalls() != committed.orElseThrow().header().allCalls()
            && !review.team.hasText())
        || (options.force() && review.team.hasEdits())
        || !build.orElseThrow().framework().equals(review.printer(build).wanted());
  }

  private static List<ExtraReview> reviewExtras(
      JudgedSuite judged, ModuleCode code, QueuedFile time) {
    List<ExtraReview> all =
        judged.module().extras(code.layout()).stream()
            .map(it -> new ExtraReview(it, code))
            .toList();
    time.forEach(
        Rank.COMPILING,
        all,
        each ->
            Optional.ofNullable(judged.extras().get(each.name()))
                .ifPresent(it -> each.review(it, judged.excuses(it), time.whole())));
    return all;
  }

  private void decide(ExtraReview extra) {
    extra.problems.forEach(
        (test, change) -> {
          if (review.code.functions().leavesOut(change.function())) {
            changes.add(change);
          } else if (decide(test, change, extra.isEdited(test), /* known= */ true)) {
            extra.dropped.add(test);
          }
        });
  }

  private void decide(String test, Change change) {
    boolean known = review.text().tests().contains(test);
    boolean ofTeam =
        !review.volatileTests.problems.containsKey(test)
            && (known ? review.team.tests().contains(test) : review.team.hasText());
    if (decide(test, change, ofTeam, known)) {
      removed.add(test);
    }
  }

  /**
   * Returns whether the change is accepted.
   *
   * @param known whether it is about one test, and not a whole suite
   */
  private boolean decide(String test, Change change, boolean ofTeam, boolean known) {
    boolean edited = ofTeam && !options.force();
    if (!edited
        && !isLeftOut(test)
        && !(review.volatileTests.problems.containsKey(test)
            && review.code.functions().leavesOut(change.function()))
        && options.policy().accepts(change, test, review.declarations.called(change.function()))) {
      accepted.add(change);
      return true;
    }
    changes.add(edited && (known || options.accept()) ? change.ofEditedTest() : change);
    return false;
  }

  private void addDeleted(SuiteRecord.Section section) {
    Set<String> ids = new HashSet<>(section.all(Fact.DELETED));
    for (SuiteRecord.Entry each : section.entries()) {
      if (review.team.deleted().contains(each.name())) {
        review.runs.scenario(section, each).map(Scenario::id).ifPresent(ids::add);
      }
    }
    deleted.put(section.function().name(), ids);
  }

  /** Whether the module has committed files. */
  public boolean exists() {
    return committed.isPresent();
  }

  /** Whether this run writes them. Changes prevent that, unless some of them are accepted. */
  public boolean isWritten() {
    return options.writesSuites() && (changes.isEmpty() || !accepted.isEmpty());
  }

  /** What is not accepted. */
  public List<Change> changes() {
    return changes;
  }

  /** Whether a test of a function that gives values to volatile reads is among them. */
  public boolean hasChangedVolatileTests(String function) {
    return review.volatileTests.problems.values().stream()
        .anyMatch(it -> it.function().equals(function) && changes.contains(it));
  }

  public List<Change> accepted() {
    return accepted;
  }

  /** The tests that count by their text, and those of the functions that the run leaves out. */
  public List<ExistingCoverage.Test> measured() {
    List<ExistingCoverage.Test> tests = new ArrayList<>(rewrites ? List.of() : review.measured);
    extras.forEach(it -> tests.addAll(it.measured));
    TraceReader reader = new TraceReader(review.code.engine().source());
    runs.forEach(
        (test, run) -> {
          if (!rewrites && isLeftOut(test) && review.backed.contains(test)) {
            tests.add(
                new ExistingCoverage.Test(
                    test, reader.read(run.usable()), ExistingCoverage.Origin.SUITE));
          }
        });
    if (!review.code.functions().named().isEmpty()) {
      tests.removeIf(it -> !reachesChosenCode(it));
    }
    return tests;
  }

  private boolean reachesChosenCode(ExistingCoverage.Test test) {
    Observations seen =
        new ExistingCoverage(List.of(test))
            .in(review.code.engine().source(), Set.copyOf(review.code.functions().counted()));
    return !seen.rows().isEmpty() || !seen.selections().isEmpty();
  }

  /** Writes the accepted changes of the extra suites. */
  public void writeExtras() {
    extras.forEach(ExtraReview::write);
  }

  /** The runs of the generated tests of a function. */
  public List<Candidate> runsOf(String function) {
    return runs.values().stream().filter(it -> it.inputs().kind().unit().equals(function)).toList();
  }

  /** The stored inputs of a function that fault, or that the suite cannot hold. */
  public List<InputVector> otherInputsOf(String function) {
    return review.runs.others.getOrDefault(function, List.of());
  }

  /** The committed test that has these inputs. */
  public Optional<String> testOf(InputVector inputs) {
    return names.isEmpty() ? Optional.empty() : Optional.ofNullable(names.get(inputs));
  }

  /** The name that these inputs keep. A test with new expectations is named after them. */
  public Optional<String> nameOf(InputVector inputs) {
    return testOf(inputs).filter(it -> !removed.contains(it));
  }

  /** Whether a new test must not get this name. */
  public boolean isTaken(String name) {
    return (words.contains(name) || runs.containsKey(name)) && !removed.contains(name);
  }

  /** Whether the team has deleted the test with these inputs. */
  public boolean isDeleted(InputVector inputs) {
    Set<String> ids = deleted.getOrDefault(inputs.kind().unit(), Set.of());
    return !ids.isEmpty()
        && testOf(inputs).isEmpty()
        && Scenario.of(inputs, review.code.engine().source())
            .map(Scenario::id)
            .filter(ids::contains)
            .isPresent();
  }

  /** Whether the committed suite has generated tests of a function. */
  public boolean hasTestsOf(String function) {
    return section(function)
        .flatMap(it -> it.entries().stream())
        .anyMatch(it -> !it.name().isEmpty());
  }

  Stream<SuiteRecord.Section> section(String function) {
    return review.record.sections().stream().filter(it -> it.function().name().equals(function));
  }

  /** The committed proofs of a function. They may be wrong, or be about older code. */
  public List<ProofHint> proofsOf(String function) {
    return section(function)
        .flatMap(it -> it.all(Fact.INFEASIBLE).stream())
        .flatMap(it -> ProofHintJson.read(it, function).stream())
        .toList();
  }

  /** The strategies that have found proofs for a function. */
  public List<String> proversOf(String function) {
    return proofsOf(function).stream()
        .map(it -> Strategies.proverOf(it.argument()))
        .distinct()
        .sorted()
        .toList();
  }

  /** The targets that the searches of earlier runs have left open. */
  public Set<Target> knownOpen() {
    OpenTargets open = new OpenTargets(review.code);
    return review.record.sections().stream()
        .flatMap(it -> open.of(it).stream())
        .flatMap(Set::stream)
        .collect(Collectors.toSet());
  }

  /** Whether {@code --prune} may remove the test with these inputs. */
  public boolean mayPrune(InputVector inputs) {
    return options.policy().prune()
        && changes.isEmpty()
        && nameOf(inputs).filter(it -> !review.team.tests().contains(it)).isPresent();
  }

  /** Removes a test that adds nothing. */
  public void prune(InputVector inputs) {
    String test = Objects.requireNonNull(names.remove(inputs));
    removed.add(test);
    review.code.note("pruned: " + test);
  }
}
