package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.LastRun;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.function.Stage;
import org.farkas.app.project.kept.JudgedSuite;
import org.farkas.app.project.kept.KeptSuite;
import org.farkas.app.project.kept.RecordUpdate;
import org.farkas.app.project.kept.SuiteUpdate;
import org.farkas.app.project.scope.ModuleScope;
import org.farkas.app.project.store.FunctionState;
import org.farkas.app.project.store.ModuleHeader;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.TestFlaw;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.job.ExitStatus;
import org.farkas.job.PeakMemory;
import org.farkas.job.Suggestions;
import org.farkas.job.UnitJob;
import org.farkas.job.output.OutputFile;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.Rank;
import org.farkas.job.queue.SearchPasses;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.farkas.report.Outline;
import org.farkas.report.Remark;
import org.farkas.report.Report;
import org.farkas.report.json.ResultJson;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.search.entry.ImpossibleValues;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObservedCall;
import org.jspecify.annotations.NullMarked;

/**
 * Takes an open module through the {@linkplain Stage stages}, from its stored results to its suite.
 */
@NullMarked
public final class ModuleRun {
  private static final long REPLACEMENT_MILLIS = 2_000;
  private static final int FIRST_TESTS = 40;
  private static final long MAX_INSTRUCTIONS_TO_STOP = 200_000;

  /** The parts of the time for polishing. */
  private static final double PROOFS_PART = 0.1;

  private static final double SHRINKING_PART = 0.4;
  private static final double STRENGTHENING_PART = 0.5;

  /** What a run writes at its end, when nothing else is left to do beside it. */
  private static final List<Class<? extends Record>> STORED_TYPES =
      List.of(
          FunctionState.class,
          ModuleHeader.class,
          Outline.class,
          ModuleScope.class,
          ModuleState.class,
          LastRun.class);

  private final OpenModule module;
  private final ProjectOptions options;
  private final QueuedFile time;
  private final ProofsAgainstTests contradictions;
  private final SequencedMap<String, FunctionSearch> searches = new LinkedHashMap<>();
  private final ModuleVerdicts verdicts;
  private final Optional<JudgedSuite> judged;
  private final boolean tentative;

  private final long startNanos = System.nanoTime();
  private Optional<UnitJob.Suite> delivered = Optional.empty();

  /**
   * What became of a module.
   *
   * @param blocked whether its committed files stay as they are
   * @param build how its suite is built; empty or one
   * @param result the text of its {@code result.json}
   * @param outline the text of its {@code outline.json}
   * @param complete whether a second run would have nothing to do
   */
  public record Result(
      ModuleReport report,
      boolean blocked,
      List<OutputFile> files,
      List<SuiteBuild> build,
      String result,
      String outline,
      boolean complete,
      ExitStatus status) {}

  /** A run that starts from the committed suite, if there is one. */
  public ModuleRun(
      OpenModule module, ProjectOptions options, QueuedFile time, Optional<JudgedSuite> judged) {
    this(module, options, time, judged, false);
  }

  private ModuleRun(
      OpenModule module,
      ProjectOptions options,
      QueuedFile time,
      Optional<JudgedSuite> judged,
      boolean tentative) {
    // An enumeration of paths has its own checkpoint.
    if (options.deterministic()
        && !options.onlyMeasures()
        && !tentative
        && !module.options.enumeratesPaths()) {
      UnfinishedRun.begin(module);
    }

    this.module = module;
    this.judged = judged;
    this.tentative = tentative;
    this.options = options;
    this.time = time;
    this.contradictions = new ProofsAgainstTests(module);
    this.verdicts = new ModuleVerdicts(module, searches, time, options);
  }

  /** What the committed suite covers decides what is left to search. */
  private void open() {
    judged.ifPresent(_ -> module.status(time, "measuring its suite"));
    module.keep(new KeptSuite(module, judged, options, time), options.policy());
    Set<String> own = Set.copyOf(module.functions);
    module.engine.keepMutants(it -> own.contains(it.function()) && module.wants(it));
    if (options.onlyMeasures()) {
      return;
    }
    for (String name :
        module.chosen.searched().stream()
            .filter(
                each ->
                    !module.chosen.named().isEmpty()
                        || module.isCallable(each)
                        || module.engine.hasAnyState(each))
            .filter(module::hasWork)
            .filter(this::isAskedFor)
            .toList()) {
      searches.put(
          name,
          new FunctionSearch(
              module,
              name,
              time,
              options.policy(),
              target -> verdicts.fromCallers(target).isPresent()));
    }
    searches.values().stream()
        .filter(each -> tentative || module.suite().hasChangedVolatileTests(each.name()))
        .forEach(each -> each.store().hold());
  }

  /** A search for some lines leaves out the functions that have neither them nor tests. */
  private boolean isAskedFor(String function) {
    return options.policy().lines().isEmpty()
        || module.suite().hasTestsOf(function)
        || module.ledger(module.scopeOf(function)).targets().stream()
            .anyMatch(it -> options.policy().searches(it.where().line()));
  }

  /**
   * A run that may replace the one that has just ended. It starts from that run's tests, whose
   * results may change, and stores nothing before {@link #store}.
   */
  public static ModuleRun tentative(OpenModule module, ProjectOptions options, QueuedFile time) {
    return new ModuleRun(module, options, time, Optional.empty(), /* tentative= */ true);
  }

  /** Stores the results of the functions after a {@link #tentative} run. */
  public void store() {
    searches.values().forEach(each -> each.store().release(each.result()));
  }

  /** Runs it. After an interrupt, each function's result is on disk, and there may be no other. */
  public Optional<Result> run() {
    open();
    if (searches.isEmpty() && module.options.hasOtherTests()) {
      time.swept();
      UnfinishedRun.end(module.layout, module.name);
      return Optional.of(result(triedSuite(), true));
    }
    List<FunctionSearch> all = List.copyOf(searches.values());
    if (options.policy().replays()) {
      time.swept(); // the queue would else wait for its first searches
    }
    for (Stage stage : stages()) {
      DebugLog.log("%s: stage %s", module.name, stage);
      run(stage, all);
      if (time.whole().cancelled()) {
        all.forEach(FunctionSearch::save);
        return stage == Stage.RESTORE ? Optional.empty() : afterInterrupt();
      }
      all.forEach(each -> each.ended(stage));
    }
    UnfinishedRun.end(module.layout, module.name);
    return Optional.of(
        time.call(Rank.DELIVERY, () -> result(delivered.orElseThrow(), isComplete())));
  }

  /** The tests of paths stay as they are found. */
  private List<Stage> stages() {
    if (options.policy().replays()) {
      return List.of(Stage.RESTORE, Stage.DELIVERY);
    }
    if (options.policy().checks()) {
      return List.of(Stage.RESTORE, Stage.SEARCH, Stage.PROOFS, Stage.DELIVERY);
    }
    return module.options.enumeratesPaths()
        ? List.of(Stage.RESTORE, Stage.SEARCH, Stage.RANKING, Stage.DELIVERY)
        : List.of(Stage.values());
  }

  /**
   * Functions that the user has chosen get a first suite with the tests that were found. A
   * committed suite stays as it is, and an enumeration of paths has its checkpoint.
   */
  private Optional<Result> afterInterrupt() {
    if (!module.options.general().isFiltered()
        || !options.writesSuites()
        || judged.isPresent()
        || tentative
        || module.options.enumeratesPaths()) {
      return Optional.empty();
    }
    UnitJob.Suite suite = delivered.orElseGet(this::triedSuite);
    UnfinishedRun.end(module.layout, module.name);
    return Optional.of(result(suite, /* complete= */ false));
  }

  private void run(Stage stage, List<FunctionSearch> all) {
    switch (stage) {
      case RESTORE -> restore(all);
      case SEARCH -> search(all);
      case SEQUENCES -> {}
      case PROOFS -> AnyStatePass.run(all, time, PROOFS_PART);
      case SHRINKING -> shrink(due(stage));
      case RANKING ->
          time.call(
              Rank.POLISHING,
              () -> verdicts.found().findings().stream().map(verdicts::rank).toList());
      case STRENGTHENING -> strengthen(due(stage));
      case DELIVERY -> deliver(all);
    }
  }

  private List<FunctionSearch> due(Stage stage) {
    return searches.values().stream().filter(each -> each.isDue(stage)).toList();
  }

  private static long tests(FunctionSearch search) {
    return search.result().tests().size();
  }

  /** The stored results tell how much is left to search, and so how much time the module takes. */
  private void restore(List<FunctionSearch> all) {
    ModuleBuilds builds = new ModuleBuilds(module, time);
    builds.makeFirst(judged.isPresent() || options.policy().checks());
    module.engine.uncontainedNote().ifPresent(module.user::note);
    boolean goesOn =
        ModuleState.read(module.layout.resolve(ProjectLayout.module(module.name)))
            .filter(state -> options.writesSuites() && state.goesOnWith(options.askedMillis()))
            .isPresent();
    time.forEach(Rank.COMPILING, all, each -> each.restore(goesOn));
    if (options.policy().prune()) {
      SuiteSelection.prune(module, verdicts.found().candidates(), time.whole());
    }
    if (options.writesSuites() && all.stream().anyMatch(FunctionSearch::untried)) {
      builds.makeForSearches();
    }
    time.allow(functionsToSearch(all));
    RecordJson.prepareToWrite(STORED_TYPES);
  }

  private void deliver(List<FunctionSearch> all) {
    module.status(time, "checking the suite");
    if (options.policy().checks()) {
      all.forEach(FunctionSearch::keepOnlyProofs);
    }
    // One processor writes and tries the suite.
    time.together(
        () -> delivered = Optional.of(triedSuite()),
        () -> time.forEach(Rank.DELIVERY, all, FunctionSearch::save));
    boolean complete = isComplete();
    Set<InputVector> chosen = inputsInSuite(delivered.get());
    all.forEach(each -> each.store().chosen(chosen));
    all.stream()
        .flatMap(each -> each.result().tests().stream())
        .filter(it -> it.clean() && chosen.contains(it.inputs()))
        .forEach(this::countFlaws);
    time.forEach(Rank.DELIVERY, all, each -> each.finish(complete));
  }

  /** The call in which a test stops gets no answer. */
  private Map<String, Integer> answeredCalls(Candidate test) {
    Map<String, Integer> calls = new HashMap<>(test.run().stubCalls());
    int stop = test.inputs().stop().stubCall();
    if (stop > 0) {
      module.engine.machine().calls(test.inputs(), MAX_INSTRUCTIONS_TO_STOP).stream()
          .map(ObservedCall::function)
          .filter(calls::containsKey)
          .skip(stop - 1)
          .findFirst()
          .ifPresent(it -> calls.merge(it, -1, Integer::sum));
    }
    return calls;
  }

  private void countFlaws(Candidate test) {
    if (module.engine.stubFailures().unplanned(test.inputs(), answeredCalls(test)) > 0) {
      TestFlaw.UNPLANNED_FAILURE.add(1);
      DebugLog.log(
          "%s: a stub of a test fails unplanned: %s",
          test.inputs().layout().function(), test.run().stubCalls());
    }
    if (ImpossibleValues.areAccepted(test.inputs(), test.run(), module.engine.source())) {
      TestFlaw.IMPOSSIBLE_VALUE.add(1);
    }
  }

  private boolean isComplete() {
    return searches.values().stream().noneMatch(FunctionSearch::untried);
  }

  private void search(List<FunctionSearch> all) {
    new SearchPasses(time)
        .once(
            all.stream().filter(FunctionSearch::hasWholeSearch).toList(),
            FunctionSearch::searchWhole);
    if (judged.isPresent()) {
      time.forEach(Rank.SWEEP, all, FunctionSearch::confirmCommittedProofs);
      Set<Target> open = module.suite().knownOpen();
      time.forEach(Rank.SWEEP, all, each -> each.proveAgain(open));
    }
    Map<Boolean, List<FunctionSearch>> byHelper =
        all.stream()
            .filter(each -> !each.hasWholeSearch())
            .collect(
                Collectors.partitioningBy(
                    each -> module.helpers.isSearchedThroughCallers(each.name())));
    new SearchPasses(time)
        .run(
            byHelper.getOrDefault(false, List.of()),
            byHelper.getOrDefault(true, List.of()),
            this::tryFirstTests);
  }

  /** Shows a loss while there is time to look for other tests. */
  private void tryFirstTests() {
    List<Candidate> first =
        searches.values().stream()
            .flatMap(it -> it.result().tests().stream())
            .filter(Candidate::clean)
            .limit(FIRST_TESTS)
            .toList();
    if (judged.isPresent()
        || tentative
        || module.options.hasExtraResults()
        || first.isEmpty()
        || !module.targets().mutants().isEmpty()) {
      return;
    }
    StrategyResult sample =
        StrategyResult.NONE.with(FunctionResult.numbered(first), List.of(), List.of());
    Budget repairs = time.untilDeliveries().orElse(time.whole());
    time.tryEarly(
            ModuleCosts.of(module.engine.source().language())
                .load(0, 0, ModuleCosts.size(first))
                .deliveryMillis(),
            () ->
                UnitJob.run(
                    new ModuleSuite(
                        module, verdicts, sample, Set.of(), _ -> false, () -> false, repairs),
                    UnaryOperator.identity()))
        .filter(_ -> !repairs.over())
        .ifPresent(
            suite -> {
              Set<InputVector> lost = new HashSet<>();
              for (SuitePlan.PlannedTest test : suite.plan().tests()) {
                if (suite.delivered().remarks().get(test.name()) instanceof Remark.LeftOut remark
                    && remark.lost()) {
                  if (lost.isEmpty()) {
                    module.note("warning: one of its first tests is lost: " + remark.reason());
                  }
                  lost.add(first.get(test.test()).inputs());
                }
              }
              time.call(Rank.SWEEP, () -> suite.delivered().problem().isEmpty() && replace(lost));
            });
  }

  /** The default budget also counts the C++ functions that only their callers can search. */
  private int functionsToSearch(List<FunctionSearch> all) {
    Set<String> functions = new HashSet<>();
    for (FunctionSearch each : all) {
      if (each.hasWholeSearch() || !each.wanted().isEmpty()) {
        functions.add(each.name());
        each.scopeTargets().stream()
            .map(Target::function)
            .filter(name -> !module.isCallable(name))
            .forEach(functions::add);
      }
    }
    return functions.size();
  }

  private UnitJob.Suite triedSuite() {
    return time.deliver(
        () ->
            UnitJob.run(
                new ModuleSuite(
                    module,
                    verdicts,
                    verdicts.found(),
                    Set.of(),
                    this::replace,
                    () -> !time.isLate() && module.suite().isWritten(),
                    time.whole()),
                this::measured));
  }

  /** Only a detailed result has times, because they differ from run to run. */
  private Report.Effort measured(Report.Effort effort) {
    return module.options.isDetailed()
        ? effort.measured((System.nanoTime() - startNanos) / 1_000_000, PeakMemory.bytes())
        : effort;
  }

  private Set<InputVector> inputsInSuite(UnitJob.Suite suite) {

    List<Candidate> tests = ((ModuleSuite) suite.outcome()).result().candidates();
    return suite.plan().tests().stream()
        .map(each -> tests.get(each.test()).inputs())
        .collect(Collectors.toSet());
  }

  private void shrink(List<FunctionSearch> due) {
    time.together(
        () -> {
          if (due(Stage.STRENGTHENING).stream()
              .filter(each -> module.deliversTestsOf(each.name()))
              .flatMap(each -> each.result().tests().stream())
              .anyMatch(
                  test ->
                      test.clean()
                          && !test.nativeOnly()
                          && module.suite().testOf(test.inputs()).isEmpty())) {
            new ModuleBuilds(module, time).makeMutants(STRENGTHENING_PART);
          }
        },
        () -> time.polish(SHRINKING_PART, due, ModuleRun::tests, FunctionSearch::shrink));
  }

  /** Functions share the time by their numbers of tests. */
  private void strengthen(List<FunctionSearch> due) {

    time.polish(
        STRENGTHENING_PART,
        due.stream().filter(it -> module.deliversTestsOf(it.name())).toList(),
        ModuleRun::tests,
        FunctionSearch::strengthen);
  }

  /** Only the functions with new tests look for others. */
  private boolean replace(Set<InputVector> leftOut) {
    boolean replaced = false;
    for (FunctionSearch search : searches.values()) {
      if (search.isDue(Stage.DELIVERY)
          && search.result().tests().stream().map(Candidate::inputs).anyMatch(leftOut::contains)) {
        replaced |=
            search.replace(
                leftOut, time.budget(Math.clamp(time.spareMillis(), 0, REPLACEMENT_MILLIS)));
      }
    }
    return replaced;
  }

  private Result result(UnitJob.Suite suite, boolean complete) {
    ModuleSuite outcome = (ModuleSuite) suite.outcome();
    Optional<SuiteUpdate> update = outcome.update().filter(_ -> module.suite().isWritten());
    if (!options.policy().replays()) {
      noteLostProofs(outcome.unit().ledger());
    }
    List<OutputFile> files = new ArrayList<>(suite.delivered().files());
    if (update.isPresent()) {
      Ledger ledger = outcome.unit().ledger();
      Set<Target> infeasible =
          ledger.targets().stream()
              .filter(it -> ledger.verdict(it) instanceof Verdict.Infeasible)
              .collect(Collectors.toSet());
      files.add(
          RecordUpdate.of(
              update.get(),
              ledger,
              name ->
                  Optional.ofNullable(searches.get(name))
                      .map(it -> it.proofsToCommit(infeasible))
                      .orElse(List.of())));
      module.suite().writeExtras();
      update.get().notes().forEach(module.user::note);
    }
    List<Path> extra =
        Stream.concat(outcome.writeExport().stream(), module.pathResults.files().stream()).toList();
    if (module.options.isDetailed()) {
      DetailedReport.show(module, suite.report(), files, extra);
    }
    List<ModuleReport.Change> changes = new ArrayList<>(module.suite().changes());
    if (options.policy().checks()
        && !options.policy().replays()
        && judged.isEmpty()
        && !searches.isEmpty()
        && module.needsSuite()
        && !module.waitsForLibrary()) {
      String file = module.paths.file().toString();
      changes.add(
          ModuleReport.Change.notCompared(file, file, "its suite is missing; run farkas generate"));
    }
    ExitStatus status =
        searches.values().stream()
            .map(FunctionSearch::status)
            .reduce(suite.tellProblem(module.user), ExitStatus::and)
            .and(contradictions.report(searches));
    return new Result(
        ModuleReports.of(module, suite, outcome, verdicts, this::reused, changes),
        update.isEmpty(),
        files,
        outcome.build().stream().toList(),
        module.layout.portableJson(
            ResultJson.write(suite.report().withFindings(module.libraryFindings()))),
        module.layout.portableJson(RecordJson.write(outline())),
        complete && status == ExitStatus.DECIDED && changes.isEmpty(),
        status);
  }

  private void noteLostProofs(Ledger ledger) {
    Set<Target> proved = new HashSet<>();
    searches.values().forEach(each -> proved.addAll(each.provedBefore()));
    List<String> lost =
        ledger.targets().stream()
            .filter(it -> proved.contains(it) && ledger.verdict(it) instanceof Verdict.Open)
            .map(it -> "`%s` %s (line %d)".formatted(it.text(), it.outcome(), it.where().line()))
            .toList();
    if (!lost.isEmpty()) {
      module.note(
          "warning: these targets are open, because their stored proofs could not be confirmed or"
              + " found again: "
              + Suggestions.listing(lost));
    }
  }

  private Outline outline() {
    return Outline.of(
        module.engine.source(),
        Set.copyOf(module.functions),
        module.layout.root(),
        module.layout.resolve(ProjectLayout.module(module.name)));
  }

  /** A helper that is proved infeasible from its callers depends on them. */
  private boolean reused(String function) {
    if (searches.isEmpty() && module.options.hasOtherTests()) {
      return false;
    }
    if (!searches.containsKey(function)) {
      Set<String> callers = module.helpers.callers(function);
      return searches.values().stream()
          .filter(
              each ->
                  Collections.disjoint(callers, searches.keySet()) || callers.contains(each.name()))
          .allMatch(each -> each.store().unchanged() && !each.searched());
    }
    FunctionSearch search = Objects.requireNonNull(searches.get(function));
    if (!search.store().unchanged() || search.searched()) {
      return false;
    }
    boolean provedByCallers =
        search.scopeTargets().stream()
            .anyMatch(
                target ->
                    verdicts.fromCallers(target).isPresent() && target.function().equals(function));
    return !provedByCallers || module.helpers.callers(function).stream().allMatch(this::reused);
  }
}
