package org.farkas.app.project.kept;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.SuiteNotes;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.SuiteMerge;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.run.CommittedSuite;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.SuitePlan.PlannedTest;
import org.farkas.criteria.Target;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.job.Delivered;
import org.farkas.job.output.OutputFile;
import org.farkas.model.OpenReason;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.Remark;
import org.farkas.report.TestOutcome;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Delivers a planned suite: adds its new tests to the committed suite, and tries the result. */
@NullMarked
public final class SuiteUpdate {
  private static final int MAX_ROUNDS = 6;

  final KeptSuite kept;
  final StrategyResult found;
  final SuitePlan plan;
  final Map<String, Remark> remarks = new HashMap<>();

  /** The tests that are printed into the suite, by name. */
  final Map<String, PlannedTest> added = new LinkedHashMap<>();

  Optional<Draft> result;

  private Optional<EmissionRequest> tried = Optional.empty();
  private final SuiteReview review;
  private final SuitePrinter printer;
  private final Budget whole;
  private final Map<String, PlannedTest> staying = new HashMap<>();
  private final Set<String> removed;

  public SuiteUpdate(KeptSuite kept, StrategyResult found, SuitePlan plan, Budget whole) {
    this.kept = kept;
    this.review = kept.review;
    this.found = found;
    this.plan = plan;
    this.whole = whole;
    this.removed = new HashSet<>(kept.removed);
    this.result = review.draft.filter(_ -> !kept.rewrites);
    this.printer = review.printer(result.map(Draft::build));
    plan.tests().stream().filter(PlannedTest::clean).forEach(this::sort);
  }

  Candidate run(PlannedTest test) {
    return found.candidates().get(test.test());
  }

  private void sort(PlannedTest test) {
    InputVector inputs = run(test).inputs();
    boolean committed = !kept.rewrites && kept.nameOf(inputs).isPresent();
    if (committed && review.backed.contains(test.name())) {
      staying.put(test.name(), test);
    } else if (committed) {
      leaveOut(test.name(), review.hasRun ? "it fails" : "its suite cannot be run");
    } else if (kept.isDeleted(inputs)) {
      leaveOut(test.name(), "a test with these inputs was deleted from the suite");
    } else if (!kept.isWritten()
        || (kept.testOf(inputs).isEmpty()
            && kept.changes().stream()
                .anyMatch(it -> it.function().equals(inputs.kind().unit())))) {
      leaveOut(test.name(), "the committed suite does not hold it");
    } else {
      added.put(test.name(), test);
    }
  }

  private void leaveOut(String test, String reason) {
    added.remove(test);
    remarks.put(test, new Remark.LeftOut(reason));
  }

  private SuitePlan only(Predicate<String> wanted) {
    return plan.withTests(
        plan.tests().stream().filter(it -> !it.clean() || wanted.test(it.name())).toList());
  }

  /** See {@link org.farkas.job.UnitOutcome#draft}. */
  public Optional<Delivered> draft() {
    return Optional.of(only(added::containsKey))
        .filter(_ -> !added.isEmpty())
        .flatMap(
            it -> review.code.engine().draft(() -> printer.order(found, it), printer.options()))
        .map(
            it -> {
              remarks.putAll(it.remarks());
              return new Delivered(List.of(), remarks, Optional.empty());
            });
  }

  /** How the delivered suite is built; empty if there is none. */
  public Optional<SuiteBuild> build() {
    return result.map(Draft::build);
  }

  /** See {@link TriedSuite#tried}; empty if no suite was printed. */
  public Optional<EmissionRequest> tried() {
    return tried;
  }

  /** What the user should know of the changes to a committed suite. */
  public List<String> notes() {
    List<String> fresh =
        added.values().stream()
            .filter(
                it -> kept.exists() && !kept.polishes() && kept.testOf(run(it).inputs()).isEmpty())
            .map(PlannedTest::name)
            .toList();
    return SuiteNotes.of(
        review.code.source().file().toString(), kept.accepted(), review.followed, fresh);
  }

  /**
   * Makes the files. A suite that gets no test is not printed again, unless Test-Comp needs that.
   *
   * @param mutants whether mutants are targets, which only a freshly printed suite can run
   */
  public Delivered deliver(boolean mutants) {
    boolean prints = mutants || (review.code.options("").testComp() && kept.isWritten());
    if (prints || added.isEmpty() || result.isEmpty()) {
      return deliver(prints || !added.isEmpty(), mutants);
    }
    draft().ifPresent(it -> it.remarks().keySet().forEach(added::remove));
    return deliver(!added.isEmpty(), false);
  }

  private Delivered deliver(boolean prints, boolean mutants) {
    SuitePlan printed = only(it -> prints && (added.containsKey(it) || staying.containsKey(it)));
    Map<String, Candidate> others = review.cleanRuns();
    others
        .keySet()
        .removeIf(
            it ->
                !prints
                    || kept.rewrites
                    || staying.containsKey(it)
                    || removed.contains(it)
                    || !review.text().tests().contains(it));
    PlannedRuns own = new PlannedRuns(found, printed);
    PlannedRuns all = kept.isWritten() ? own.withFaultsOfOtherFunctions(kept, whole) : own;
    boolean showsFaults = kept.isWritten() && !all.isEmpty();
    TriedSuite fresh =
        prints || showsFaults
            ? printer.print(all.found(), all.plan(), others)
            : new TriedSuite(
                new Delivered(List.of(), Map.of(), Optional.empty()), Optional.empty());
    tried = fresh.tried();
    Delivered delivered = fresh.delivered();
    delivered
        .remarks()
        .forEach(
            (test, remark) -> {
              if (!staying.containsKey(test) && !others.containsKey(test)) {
                remarks.put(test, remark);
              }
            });
    added.keySet().removeIf(it -> remarks.get(it) instanceof Remark.LeftOut);
    Optional<Draft> draft = Draft.of(fresh).map(it -> it.like(result));
    if (mutants && kept.isWritten() && draft.isPresent()) {
      List.copyOf(staying.keySet()).stream()
          .filter(it -> !draft.get().text().codeOf(it).equals(review.text().codeOf(it)))
          .forEach(it -> reprint(it, draft.get()));
    }
    result = result.isEmpty() ? draft : result.flatMap(old -> updated(old, draft));
    review.record.all(SuiteRecord.Fact.UNCOMPARED).stream()
        .filter(staying::containsKey)
        .forEach(
            it ->
                remarks.putIfAbsent(
                    it, new Remark.NotCompared("results differ between compilers or runs")));
    return new Delivered(
        files(draft.map(Draft::others).orElse(delivered.files())),
        remarks,
        delivered.problem(),
        unit ->
            result
                .filter(it -> it.build().framework().equals("plain") && hasTeamTests(it))
                .map(
                    it ->
                        review
                            .code
                            .engine()
                            .runOnMutants(
                                it.build(), it.text().texts(), it.text().listedTests(), unit))
                .orElseGet(() -> ofDeliveredText(delivered.mutants().apply(unit), draft)));
  }

  private boolean hasTeamTests(Draft suite) {
    return suite.text().listedTests().stream()
        .anyMatch(it -> !staying.containsKey(it) && !added.containsKey(it));
  }

  /** Empty if nothing is left of the suite. */
  private Optional<Draft> updated(Draft old, Optional<Draft> fresh) {
    Optional<Draft> merged = fresh.flatMap(it -> merged(old, it));
    Set<String> dropped = new HashSet<>(kept.removed);
    dropped.removeAll(kept.polished);
    if (merged.isPresent() || dropped.isEmpty()) {
      return merged.or(() -> Optional.of(old));
    }
    return Optional.of(
            old.merged(
                old,
                new SuiteMerge.Request(
                    Set.of(), dropped, Map.of(), review.team.code(), SuiteMerge.Support.KEEP)))
        .filter(it -> !it.text().tests().isEmpty() || review.team.hasText());
  }

  /** Empty if no test can be added. */
  private Optional<Draft> merged(Draft old, Draft fresh) {
    SuiteMerge.Support support = SuiteMerge.Support.UPDATE;
    String reason = "";
    for (int round = 0; round < MAX_ROUNDS && !added.isEmpty() && !whole.cancelled(); round++) {
      Draft merged =
          old.merged(
              fresh,
              new SuiteMerge.Request(
                  added.keySet(), removed, places(), review.team.code(), support));
      Map<String, String> failures =
          merged.text().hasCodeOf(fresh.text()) ? Map.of() : failures(merged, old, fresh);
      if (failures.isEmpty()) {
        return Optional.of(merged);
      }
      DebugLog.log("the merged suite fails: %s", failures);
      reason = failures.values().iterator().next();
      if (failures.keySet().stream()
          .allMatch(it -> added.containsKey(it) && !staying.containsKey(it))) {
        failures.forEach((test, why) -> leaveOut(test, "it fails in the committed suite: " + why));
      } else if (failures.keySet().stream().filter(it -> reprint(it, fresh)).count() == 0) {
        if (support == SuiteMerge.Support.KEEP) {
          break;
        }
        support = SuiteMerge.Support.KEEP;
      }
    }
    added.keySet().removeAll(staying.keySet());
    for (String test : List.copyOf(added.keySet())) {
      leaveOut(test, "it cannot be added to the committed suite: " + reason);
    }
    return Optional.empty();
  }

  /** A generated test that has passed may be printed again, with the same name and inputs. */
  private boolean reprint(String test, Draft fresh) {
    PlannedTest planned = staying.get(test);
    return planned != null
        && !review.team.tests().contains(test)
        && fresh.text().tests().contains(test)
        && removed.add(test)
        && added.put(test, planned) == null;
  }

  /**
   * The test that each new one follows. Tests for different helpers of one function go to different
   * places, so that the branches which change those helpers merge.
   */
  private Map<String, String> places() {
    Map<String, String> places = new HashMap<>();
    if (kept.polishes()) {
      return places;
    }
    List<String> functions = review.code.functions().all();
    added.forEach(
        (name, test) -> {
          String unit = run(test).inputs().kind().unit();
          List<String> group =
              review.text().tests().stream()
                  .filter(it -> review.functionOf(it).equals(unit))
                  .toList();
          String about = test.reasons().stream().map(Target::function).findFirst().orElse(unit);
          kept.testOf(run(test).inputs())
              .or(
                  () ->
                      Optional.of(group)
                          .filter(it -> !it.isEmpty())
                          .map(
                              it ->
                                  it.get(
                                      Math.floorMod(
                                          functions.indexOf(about) - functions.indexOf(unit) - 1,
                                          it.size()))))
              .ifPresent(it -> places.put(name, it));
        });
    return places;
  }

  /** The tests that fail or cover less than is credited to them. An empty name means the suite. */
  private Map<String, String> failures(Draft merged, Draft old, Draft fresh) {
    Set<String> failing = new HashSet<>(review.problems.keySet());
    failing.removeAll(removed);
    Draft tried = merged.with(merged.text().without(failing));
    CommittedSuite.Outcome outcome = tried.run(review.code.layout(), whole, _ -> false);
    Map<String, String> failures = new TreeMap<>();
    BuildErrors.in(tried.text(), outcome.output())
        .forEach((piece, why) -> failures.put(tried.text().testOf(piece).orElse(""), why));
    outcome
        .failures()
        .forEach(
            it ->
                failures.put(
                    outcome.testOf(it, tried.text()).orElse(""), CommittedSuite.explanation(it)));
    if (!outcome.passed()) {
      return failures.isEmpty() ? Map.of("", outcome.problem()) : failures;
    }
    Set<String> passed =
        outcome.tests().stream()
            .filter(TestOutcome::passed)
            .flatMap(it -> outcome.testOf(it, tried.text()).stream())
            .collect(Collectors.toSet());
    added.keySet().stream()
        .filter(it -> !passed.contains(it))
        .forEach(it -> failures.put(it, "it is not run"));
    // Tests cover what they did before as long as all their supporting code is there.
    Set<String> support = Ownership.NONE.generatedIn(merged.text());
    if (!review.team.code().isEmpty()
        || !Stream.of(old, fresh)
            .flatMap(
                it ->
                    it.text()
                        .support()
                        .filter(piece -> piece.tokens().size() > 0)
                        .flatMap(piece -> it.text().partsOf(piece).stream()))
            .allMatch(support::contains)) {
      Optional<SuiteCoverage> coverage = SuiteCoverage.of(tried, review.code, whole);
      Stream.concat(staying.values().stream(), added.values().stream())
          .filter(test -> coverage.filter(it -> it.bearsOut(test.name(), run(test))).isEmpty())
          .forEach(test -> failures.put(test.name(), "it takes another path"));
      review.measured.stream()
          .filter(
              test -> coverage.filter(it -> it.shows(test.name(), test.observations())).isEmpty())
          .forEach(test -> failures.put(test.name(), "it takes another path"));
    }
    return failures;
  }

  /** A file keeps its line ends. */
  private List<OutputFile> files(List<OutputFile> others) {
    Map<String, String> before = kept.committed.map(CommittedModule::files).orElse(Map.of());
    Map<String, OutputFile> files = new LinkedHashMap<>();
    result
        .filter(_ -> kept.isWritten())
        .ifPresent(
            suite ->
                suite
                    .text()
                    .texts()
                    .forEach(
                        (name, text) -> {
                          String old = before.getOrDefault(name, "");
                          files.put(
                              name,
                              Draft.file(
                                  name,
                                  old.replace("\r\n", "\n").equals(text)
                                      ? old
                                      : old.contains("\r\n") ? text.replace("\n", "\r\n") : text));
                        }));
    Stream.concat(result.stream().flatMap(it -> it.others().stream()), others.stream())
        .forEach(it -> files.putIfAbsent(Draft.name(it), it));
    return List.copyOf(files.values());
  }

  /** A kill counts only if the delivered test has the code of the printed one, which has run. */
  private Map<Integer, MutantRun> ofDeliveredText(
      Map<Integer, MutantRun> runs, Optional<Draft> fresh) {
    SuiteText delivered = result.map(Draft::text).orElse(SuiteText.EMPTY);
    Set<String> same =
        Stream.concat(staying.keySet().stream(), added.keySet().stream())
            .filter(
                test ->
                    fresh
                        .filter(it -> it.text().codeOf(test).equals(delivered.codeOf(test)))
                        .isPresent())
            .collect(Collectors.toSet());
    Map<Integer, MutantRun> counted = new HashMap<>(runs);
    runs.forEach(
        (mutant, run) -> {
          if (run instanceof MutantRun.Killed(Set<String> tests)) {
            Set<String> killers = tests.stream().filter(same::contains).collect(Collectors.toSet());
            counted.put(
                mutant,
                killers.isEmpty()
                    ? new MutantRun.NotRun(
                        new OpenReason.Unsupported(
                            "edited and outdated tests are not run on mutants"))
                    : new MutantRun.Killed(killers));
          }
        });
    return counted;
  }
}
