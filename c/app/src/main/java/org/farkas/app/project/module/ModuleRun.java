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
import org.farkas.app.delivery.SuiteBuild;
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
import org.farkas.report.ModuleReport;
import org.farkas.report.Outline;
import org.farkas.report.json.ResultJson;
import org.farkas.search.Candidate;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Takes an open module from its stored results to its suite. */
@NullMarked
public final class ModuleRun {
  private static final long REPLACEMENT_MILLIS = 2_000;

  /** Of a total budget, searches leave this fraction for strengthening. */
  private static final int STRENGTHENING_DIVISOR = 5;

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

  /**
   * What became of a module.
   *
   * @param files of its suite; empty if they must not be written, because behaviour has changed
   * @param result the text of its {@code result.json}
   * @param outline the text of its {@code outline.json}
   * @param complete whether a second run would have nothing to do
   */
  public record Result(
      ModuleReport report,
      Optional<List<OutputFile>> files,
      Optional<SuiteBuild> build,
      String result,
      String outline,
      boolean complete,
      ExitStatus status) {}

  public ModuleRun(OpenModule module, ProjectOptions options, SearchTime time, SuiteJudge judge) {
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
    ModuleRun run = new ModuleRun(module, options, time, SuiteJudge.PASSED);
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
      return Optional.of(result(judgedSuite(), true));
    }
    List<FunctionSearch> all = List.copyOf(searches.values());
    module.engine.program().mutated().keepOnly(Set.copyOf(module.functions));
    ModuleBuilds builds = new ModuleBuilds(module, time);
    builds.makeFirst(weight);
    module.engine.uncontainedNote().ifPresent(module.user::note);
    time.forEach(all, FunctionSearch::restore);
    long millis = prepareSearches(all, builds, weight);
    boolean limited = options.totalMillis().isPresent();
    long reserved =
        limited && module.options.general().work().strengthen()
            ? millis / STRENGTHENING_DIVISOR
            : 0;
    long forSequences = limited ? SequencePass.shareOf(millis, module) : 0;
    long forProofs = limited ? AnyStatePass.shareOf(millis, module) : 0;
    long unused = search(all, millis - reserved - forSequences - forProofs, reserved);
    long allowed = limited ? forSequences + Math.max(0, unused) / 2 : Long.MAX_VALUE;
    unused += forSequences - SequencePass.run(all, time, allowed);
    allowed = limited ? forProofs + Math.max(0, unused) / 2 : Long.MAX_VALUE;
    unused += forProofs - AnyStatePass.run(all, time, allowed);
    unused -= rankFindings();
    if (limited) {
      time.giveBack(strengthen(reserved + Math.max(0, unused)) + Math.min(0, unused));
    } else {
      strengthen(Long.MAX_VALUE);
    }
    if (time.whole().cancelled()) {
      return Optional.empty();
    }
    module.user.status(
        module.paths.file().toString(), module.paths.file() + ": checking the suite");
    UnitJob.Suite suite = judgedSuite();
    boolean complete = all.stream().noneMatch(FunctionSearch::untried);
    Set<InputVector> chosen = inputsInSuite(suite);
    all.forEach(each -> each.store().chosen(chosen));
    time.forEach(all, each -> each.finish(complete));
    return time.whole().cancelled() ? Optional.empty() : Optional.of(result(suite, complete));
  }

  /**
   * Returns the time that is left.
   *
   * @param reserved for strengthening, which matters less than the coverage of a C++ module
   */
  private long search(List<FunctionSearch> all, long coreMillis, long reserved) {
    boolean limited = options.totalMillis().isPresent();
    if (limited && module.isCpp() && all.stream().allMatch(each -> each.fixedMillis().isEmpty())) {
      return GreedyPasses.run(all, time, coreMillis, reserved);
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
    if (!module.isCpp() || all.stream().noneMatch(FunctionSearch::untried)) {
      return time.takeForPasses(weight, functionsToSearch(all));
    }
    String file = module.paths.file().toString();
    builds.makeForSearches();
    long taken = time.takeForPasses(weight, functionsToSearch(all));
    long millis = time.atLeastHalfOfShare(weight, taken);
    if (millis > taken) {
      module.user.note(file + ": compiling took much of --total-budget, so the run takes longer");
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
        searches.values().stream().filter(FunctionSearch::searched).toList();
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
    return !module.isCpp() || tests < MANY_TESTS || time.hasLeft(1) || lateRounds++ == 0;
  }

  /** Only the functions that this run has searched look for other tests. */
  private boolean replace(Set<InputVector> leftOut) {
    boolean replaced = false;
    for (FunctionSearch search : searches.values()) {
      if (search.searched()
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
        blocked ? Optional.empty() : Optional.of(suite.delivered().files()),
        outcome.build(),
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
