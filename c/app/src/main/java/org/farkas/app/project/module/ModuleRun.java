package org.farkas.app.project.module;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.farkas.app.project.function.Stage;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Target;
import org.farkas.job.ExitStatus;
import org.farkas.job.UnitJob;
import org.farkas.job.output.OutputFile;
import org.farkas.job.project.GreedyPasses;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.project.SearchPasses;
import org.farkas.job.project.SearchTime;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.farkas.report.Outline;
import org.farkas.report.json.ResultJson;
import org.farkas.search.Candidate;
import org.farkas.source.Language.Trait;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Takes an open module through the {@linkplain Stage stages}, from its stored results to its suite.
 */
@NullMarked
public final class ModuleRun {
  private static final long REPLACEMENT_MILLIS = 2_000;

  /** Less is spent on setting up, so it is better to strengthen fewer functions. */
  private static final long LEAST_MILLIS_PER_TEST = 60;

  private static final int MANY_TESTS = 100;

  private final OpenModule module;
  private final ProjectOptions options;
  private final SearchTime time;
  private final ProofsAgainstTests contradictions;
  private final SequencedMap<String, FunctionSearch> searches = new LinkedHashMap<>();
  private final ModuleVerdicts verdicts;
  private final SuiteJudge judge;
  private List<ModuleReport.Change> changes = List.of();
  private int lateRounds;
  private StageTimes times;
  private Optional<UnitJob.Suite> delivered = Optional.empty();

  /**
   * What became of a module.
   *
   * @param blocked whether its suite must not be written, because behaviour has changed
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

  public ModuleRun(OpenModule module, ProjectOptions options, SearchTime time, SuiteJudge judge) {
    this(module, options, time, judge, options.deterministic() && !options.onlyMeasures());
  }

  private ModuleRun(
      OpenModule module,
      ProjectOptions options,
      SearchTime time,
      SuiteJudge judge,
      boolean restarts) {
    if (restarts) {
      UnfinishedRun.begin(module);
    }
    this.times = new StageTimes(module, 0, false);
    this.module = module;
    this.judge = judge;
    this.options = options;
    this.time = time;
    this.contradictions = new ProofsAgainstTests(module);
    this.verdicts = new ModuleVerdicts(module, searches, time.whole(), options.onlyMeasures());
    if (options.onlyMeasures()) {
      return;
    }
    for (String name :
        module.functions.stream()
            .filter(each -> module.isCallable(each) || module.engine.hasAnyState(each))
            .filter(module::hasWork)
            .toList()) {
      searches.put(
          name,
          new FunctionSearch(
              module,
              name,
              time,
              options.accept(),
              target -> verdicts.fromCallers(target).isPresent()));
    }
    searches.values().forEach(it -> it.store().freeze(!judge.hasPassed() && !options.accept()));
  }

  /**
   * A run that may replace the one that has just ended. It starts from that run's tests, whose
   * results may change, and stores nothing before {@link #store}.
   */
  public static ModuleRun tentative(OpenModule module, ProjectOptions options, SearchTime time) {
    ModuleRun run = new ModuleRun(module, options, time, SuiteJudge.PASSED, /* restarts= */ false);
    run.searches.values().forEach(each -> each.store().hold());
    return run;
  }

  /** Stores the results of the functions after a {@link #tentative} run. */
  public void store() {
    searches.values().forEach(each -> each.store().release(each.result()));
  }

  /**
   * Runs it; empty after an interrupt, when each function's result is on disk.
   *
   * @param weight its share of a total budget
   */
  public Optional<Result> run(long weight) {
    if (searches.isEmpty() && module.options.existing().isPresent()) {
      time.take(weight, 0);
      UnfinishedRun.end(module.layout, module.name);
      return Optional.of(result(judgedSuite(), true));
    }
    List<FunctionSearch> all = List.copyOf(searches.values());
    for (Stage stage : Stage.values()) {
      times.spent(stage, run(stage, all, weight));
      if (time.whole().cancelled()) {
        return Optional.empty();
      }
      all.forEach(each -> each.ended(stage));
    }
    UnfinishedRun.end(module.layout, module.name);
    return Optional.of(result(delivered.orElseThrow(), isComplete()));
  }

  /** Returns the core time that counts against the share of the stage. */
  private long run(Stage stage, List<FunctionSearch> all, long weight) {
    long millis = times.allowed(stage);
    return switch (stage) {
      case RESTORE -> {
        restore(all, weight);
        yield 0;
      }
      case SEARCH -> millis - search(all, millis);
      case SEQUENCES -> SequencePass.run(all, time, millis);
      case PROOFS -> AnyStatePass.run(all, time, millis);
      case RANKING -> rankFindings();
      case STRENGTHENING -> millis - strengthen(millis);
      case DELIVERY -> {
        time.giveBack(times.unused());
        deliver(all);
        yield 0;
      }
    };
  }

  /** The stored results tell how much is left to search, and so how much time the module takes. */
  private void restore(List<FunctionSearch> all, long weight) {
    module.engine.keepMutantsOf(Set.copyOf(module.functions));
    ModuleBuilds builds = new ModuleBuilds(module, time);
    builds.makeFirst(weight);
    module.engine.uncontainedNote().ifPresent(module.user::note);
    time.forEach(all, FunctionSearch::restore);
    times =
        new StageTimes(
            module, prepareSearches(all, builds, weight), options.totalMillis().isPresent());
  }

  private void deliver(List<FunctionSearch> all) {
    module.status("checking the suite");
    delivered = Optional.of(judgedSuite());
    boolean complete = isComplete();
    Set<InputVector> chosen = inputsInSuite(delivered.get());
    all.forEach(each -> each.store().chosen(chosen));
    time.forEach(all, each -> each.finish(complete));
  }

  private boolean isComplete() {
    return searches.values().stream().noneMatch(FunctionSearch::untried);
  }

  /** Returns the time that is left. Where functions share targets, strengthening matters less. */
  private long search(List<FunctionSearch> all, long coreMillis) {
    boolean limited = options.totalMillis().isPresent();
    if (limited
        && module.has(Trait.SHARED_TARGETS)
        && all.stream().allMatch(each -> each.fixedMillis().isEmpty())) {
      return GreedyPasses.run(all, time, coreMillis, times.share(Stage.STRENGTHENING));
    }
    Map<Boolean, List<FunctionSearch>> byHelper =
        all.stream()
            .collect(
                Collectors.partitioningBy(
                    each -> module.helpers.isSearchedThroughCallers(each.name())));
    return new SearchPasses(time, coreMillis, limited)
        .run(
            List.of(
                byHelper.getOrDefault(false, List.of()), byHelper.getOrDefault(true, List.of())));
  }

  /** Returns the module's time. A C++ module gets some even if compiling has used it all. */
  private long prepareSearches(List<FunctionSearch> all, ModuleBuilds builds, long weight) {
    if (!module.has(Trait.SLOW_BUILDS) || all.stream().noneMatch(FunctionSearch::untried)) {
      return time.takeForPasses(weight, functionsToSearch(all));
    }
    builds.makeForSearches();
    long taken = time.takeForPasses(weight, functionsToSearch(all));
    long millis = time.atLeastHalfOfShare(weight, taken);
    if (millis > taken) {
      module.user.note(
          module.paths.file() + ": compiling took much of --total-budget, so the run takes longer");
    }
    return millis;
  }

  /** The default budget also counts the C++ functions that only their callers can search. */
  private int functionsToSearch(List<FunctionSearch> all) {
    Set<String> functions = new HashSet<>();
    for (FunctionSearch each : all) {
      if (each.untried() || each.wanted() > 0) {
        functions.add(each.name());
        each.scopeTargets().stream()
            .map(Target::function)
            .filter(name -> !module.isCallable(name))
            .forEach(functions::add);
      }
    }
    return functions.size();
  }

  /** Makes the new suite, and finds out whether it may replace the committed one. */
  private UnitJob.Suite judgedSuite() {
    UnitJob.Suite suite =
        time.onCore(
            () ->
                UnitJob.run(
                    new ModuleSuite(
                        module, verdicts, Set.of(), this::replace, this::mayTryAgain, time.whole()),
                    UnaryOperator.identity()));
    if (!options.onlyMeasures()) {
      changes = time.onCore(() -> SuiteChanges.of(module, searches.values(), suite, judge));
    }
    if (!isBlocked()) {
      searches.values().forEach(each -> each.store().freeze(false));
    }
    return suite;
  }

  /** If changed behaviour blocks the new suite, the old one stays. */
  private Set<InputVector> inputsInSuite(UnitJob.Suite suite) {
    if (isBlocked()) {
      return module.kept;
    }
    List<Candidate> tests = ((ModuleSuite) suite.outcome()).result().candidates();
    return suite.plan().tests().stream()
        .map(each -> tests.get(each.test()).inputs())
        .collect(Collectors.toSet());
  }

  private boolean isBlocked() {
    return !options.accept() && !changes.isEmpty();
  }

  /** Returns the time that the checks with real callees took. */
  private long rankFindings() {
    long start = time.whole().nowMillis();
    time.onCore(verdicts::found);
    return options.deterministic() ? 0 : time.whole().nowMillis() - start;
  }

  /** Functions share the time by their numbers of tests. Returns what is left of it. */
  private long strengthen(long coreMillis) {
    List<FunctionSearch> searched =
        searches.values().stream().filter(each -> each.isDue(Stage.STRENGTHENING)).toList();
    AtomicLong left = new AtomicLong(coreMillis);
    AtomicLong tests =
        new AtomicLong(searched.stream().mapToLong(each -> each.result().tests().size()).sum());
    time.forEach(
        searched,
        each -> {
          int own = each.result().tests().size();
          long even = left.get() / Math.max(1, tests.getAndAdd(-own));
          long share = Math.min(left.get(), Math.max(even, LEAST_MILLIS_PER_TEST) * own);
          left.addAndGet(-share);
          left.addAndGet(share - each.strengthen(share));
        });
    return left.get();
  }

  /** After the end of a total budget, a large C++ suite is compiled only once more. */
  private boolean mayTryAgain() {
    long tests = searches.values().stream().mapToLong(each -> each.result().tests().size()).sum();
    return !module.has(Trait.SLOW_BUILDS)
        || tests < MANY_TESTS
        || time.hasLeft(1)
        || lateRounds++ == 0;
  }

  /** Only the functions with new tests look for others. */
  private boolean replace(Set<InputVector> leftOut) {
    boolean replaced = false;
    for (FunctionSearch search : searches.values()) {
      if (search.isDue(Stage.DELIVERY)
          && search.result().tests().stream().map(Candidate::inputs).anyMatch(leftOut::contains)) {
        replaced |= search.replace(leftOut, time.search(REPLACEMENT_MILLIS));
      }
    }
    return replaced;
  }

  private Result result(UnitJob.Suite suite, boolean complete) {
    ModuleSuite outcome = (ModuleSuite) suite.outcome();
    boolean blocked = isBlocked();
    if (!changes.isEmpty() && options.accept()) {
      ModuleReport.Change.accepted(module.paths.file().toString(), changes)
          .forEach(module.user::note);
    }
    ExitStatus status =
        searches.values().stream()
            .map(FunctionSearch::status)
            .reduce(suite.tellProblem(module.user), ExitStatus::and)
            .and(contradictions.report(searches));
    return new Result(
        ModuleReports.of(
            module, suite, outcome, verdicts, this::reused, blocked ? changes : List.of()),
        blocked,
        blocked ? List.of() : suite.delivered().files(),
        outcome.build().stream().toList(),
        module.layout.portableJson(ResultJson.write(suite.report())),
        module.layout.portableJson(RecordJson.write(outline())),
        complete && status == ExitStatus.DECIDED,
        status);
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
    if (searches.isEmpty() && module.options.existing().isPresent()) {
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
