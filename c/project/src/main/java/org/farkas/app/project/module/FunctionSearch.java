package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.certify.ProofAdmission;
import org.farkas.app.project.function.FunctionSteps;
import org.farkas.app.project.function.Stage;
import org.farkas.app.search.AnyStateSearch;
import org.farkas.app.search.ReplacementSearch;
import org.farkas.app.search.Strategies;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.certificate.ProofHint;
import org.farkas.criteria.Contradiction;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.cover.Minimisation;
import org.farkas.job.ExitStatus;
import org.farkas.job.Work;
import org.farkas.job.project.SuitePolicy;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.SearchPasses;
import org.farkas.model.OpenReason;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.examples.RecordedInputs;
import org.farkas.search.portfolio.Strategy;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language.Trait;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.recorded.RecordedCall;
import org.jspecify.annotations.NullMarked;

/**
 * The search of one function of a module. An entry point is searched for its own targets and for
 * those of its helpers that are still uncovered. A helper is called directly only for what is left.
 *
 * <p>It is long because every stage changes its one result, under the same guard against failures.
 */
@NullMarked
final class FunctionSearch implements SearchPasses.Unit {

  /** A result is stored before the end of the run when it has taken so long to find. */
  private static final long UNSAVED_MILLIS = 2_000;

  private static final long UNSAVED_MILLIS_PER_TEST = 20;

  private static final long REVIEW_MILLIS = 800;
  private static final long HINTED_PROOF_MILLIS = 60_000;
  private static final long LEAST_HINTED_MILLIS = 5_000;

  /** The check of one proof must not take much of a total budget. */
  private static final int CHECKS_PER_BUDGET = 60;

  private static final long LEAST_CHECK_MILLIS = 1_500;

  private final OpenModule module;
  private final String name;

  /** The function that has its targets: itself, its template or its host. */
  private final String owner;

  private final GenerateOptions options;
  private final QueuedFile time;
  private final SuitePolicy policy;
  private final Predicate<Target> provedFromCallers;
  private final Ledger scope;
  private final FunctionStore store;
  private final FunctionSteps steps;
  private final FunctionStrengthening strengthening;
  private final TestChoice choice;
  private final CommittedProofs committedProofs;

  /** The inputs of the tests and findings that an earlier run has simplified. */
  private final Set<InputVector> simple = Collections.newSetFromMap(new IdentityHashMap<>());

  /** All tests that its passes have found. Only a detailed result needs them. */
  private final List<Candidate> confirmed = new ArrayList<>();

  private long savedMillis;
  private FunctionResult restored = FunctionResult.NONE;

  /** Whether a pass has had time left to look for faults. */
  private boolean explored;

  /** Only the effort and the counts of its passes in this run. */
  private StrategyResult figures = StrategyResult.NONE;

  private volatile FunctionResult result = FunctionResult.NONE;
  private volatile List<Target> undecided;
  private volatile boolean searched;
  private volatile ExitStatus status = ExitStatus.DECIDED;

  FunctionSearch(
      OpenModule module,
      String name,
      QueuedFile time,
      SuitePolicy policy,
      Predicate<Target> provedFromCallers) {
    this.module = module;
    this.name = name;
    FunctionInfo function = module.engine.source().function(name).orElseThrow();
    this.owner = function.template().or(function::host).orElse(name);
    this.options = module.options.of(name);
    this.time = time;
    this.provedFromCallers = provedFromCallers;
    this.scope = module.searchLedger(module.scopeOf(name));
    this.store = new FunctionStore(module, name, options, scope);
    this.policy = policy;
    long checkMillis =
        Math.clamp(
            time.spareMillis() / CHECKS_PER_BUDGET,
            LEAST_CHECK_MILLIS,
            ProofAdmission.LEAST_MILLIS);
    this.steps =
        new FunctionSteps(
            module.engine,
            new ProofAdmission(
                module.engine,
                options,
                module.provesOwnCallsOnly(name),
                time.whole(),
                checkMillis));
    this.strengthening = new FunctionStrengthening(module, name, scope, time, steps);
    this.choice = new TestChoice(module, scope, options.work(), time.whole());
    this.committedProofs = new CommittedProofs(module, name, scope, policy, time.whole());
    this.undecided = scope.undecided();
  }

  String name() {
    return name;
  }

  FunctionResult result() {
    return result;
  }

  Stream<Candidate> confirmedTests() {
    return confirmed.stream();
  }

  StrategyResult figures() {
    return figures;
  }

  List<Target> scopeTargets() {
    return scope.targets();
  }

  /** Adds the execution trees and the couplings that the searches of this run have found. */
  void explainIn(Ledger ledger) {
    ledger.addExplanationsOf(scope);
  }

  FunctionStore store() {
    return store;
  }

  /** Whether this run has searched it, or goes on with the search of a killed run. */
  boolean searched() {
    return searched;
  }

  /** Whether a stage has yet to handle what the last pass found, in this run or an earlier one. */
  boolean isDue(Stage stage) {
    return !result.progress().stages().contains(stage);
  }

  /** Notes the end of a stage, for the next time that the result is stored. */
  void ended(Stage stage) {
    if (isDue(stage) && !time.whole().cancelled()) {
      Set<Stage> stages = EnumSet.of(stage);
      stages.addAll(result.progress().stages());
      result = result.withStages(stages);
    }
  }

  /** The worst failure of its searches. */
  ExitStatus status() {
    return status;
  }

  /**
   * Runs the stored tests, and takes over the stored verdicts if they still hold.
   *
   * @param goesOn whether this run has more time than the one that gave up the open targets
   */
  void restore(boolean goesOn) {
    guarded(
        () -> {
          if (module.chosen.named().contains(name) && !module.isCallable(name)) {
            module.engine.requireCallable(name);
          }
          FunctionResult stored = store.restore(time.whole());
          if (module.suite().polishes()) {
            stored = stored.withStages(EnumSet.of(Stage.RESTORE));
          }
          adopt(strengthening.restored(stored, store.restoredKills(), policy.prune()));
          searched = isDue(Stage.DELIVERY);
          boolean hadItsPass = fixedMillis().isPresent() && passes() > 0 && !goesOn;
          result = result.withFinished(hadItsPass || (result.progress().finished() && !goesOn));
          choice.serve(
              scope.targets().stream().filter(choice.credited(result.tests())::covered).toList());
          if (!isDue(Stage.SHRINKING)) {
            result.asStrategyResult().inputs().forEach(simple::add);
          }
          restored = result;
        });
  }

  /**
   * Strengthens the tests that are not in a suite yet. Returns the time that this took.
   *
   * @param mostMillis its share of a total budget
   */
  long strengthen(long mostMillis) {
    long before = steps.strengthenedMillis();
    guarded(
        () -> {
          adopt(withoutDeleted(strengthening.strengthened(result, mostMillis)));
          ended(Stage.STRENGTHENING);
        });
    return steps.strengthenedMillis() - before;
  }

  private List<Target> wantedTargets() {
    return module.isCallable(name)
        ? uncoveredTargets().stream().filter(target -> !result.isConditional(target)).toList()
        : List.of();
  }

  private List<Target> uncoveredTargets() {

    boolean helper = module.helpers.isHelper(name);
    return undecided.stream()
        .filter(target -> !module.settled.contains(target))
        .filter(target -> passes() == 0 || !module.isCoveredByLibrary(target))
        .filter(
            target ->
                !module.helpers.isSearchedThroughCallers(target.function())
                    || !module.coverage.covers(target))
        .filter(target -> !helper || !provedFromCallers.test(target))
        .toList();
  }

  @Override
  public boolean isCoveredByOthers(Target target) {
    return module.coverage.covers(target) || module.isCoveredByLibrary(target);
  }

  private boolean owns(Target target) {
    return target.function().equals(owner);
  }

  @Override
  public List<Target> wanted() {
    return result.progress().finished() && !untried() ? List.of() : wantedTargets();
  }

  @Override
  public boolean untried() {
    return !result.verdicts().keySet().containsAll(wantedTargets());
  }

  @Override
  public int passes() {
    return result.progress().passes();
  }

  @Override
  public OptionalLong fixedMillis() {
    return module.options.hasFixedBudget(name)
        ? OptionalLong.of(options.work().budgetMillis())
        : OptionalLong.empty();
  }

  /**
   * Another strategy than the default gets no help, so that its results are its own. A function
   * that the user has chosen needs none, because its one pass starts at once.
   */
  @Override
  public void sweep(Budget budget) {
    boolean startsAtOnce = options.isFiltered() && fixedMillis().isPresent();
    if (takesLatePasses() && !policy.checks() && !startsAtOnce) {
      module.status(time, name);
      Strategy cheap = Strategies.sweep(module.isLarge());
      guarded(() -> pass(scope.only(wantedTargets()), cheap, budget, 1, PassMerge.Kind.SWEEP));
    }
  }

  @Override
  public void search(Budget budget, int workers) {
    module.status(time, name + ", pass " + (passes() + 1));
    guarded(
        () -> pass(scope.only(wantedTargets()), strategy(), budget, workers, PassMerge.Kind.PASS));
    explored |= !budget.over();
  }

  /** Whether it gets {@link #searchWhole} in place of a sweep and passes. */
  boolean hasWholeSearch() {
    return module.isCallable(name)
        && (policy.checks()
            ? module.options.enumeratesPaths()
            : module.options.hasWholeSearch(name));
  }

  /** See {@link ModuleOptions#hasWholeSearch}. */
  void searchWhole(Budget budget) {
    module.status(time, name);
    guarded(module.options.enumeratesPaths() ? () -> enumerate(budget) : () -> searchAnew(budget));
  }

  private void enumerate(Budget budget) {
    searched = true;
    List<Candidate> committed =
        result.tests().stream().filter(it -> module.kept.contains(it.inputs())).toList();
    StrategyResult found = module.pathResults.enumerate(name, committed, budget, policy.checks());
    figures = figures.withFiguresOf(found);
    noteMismatch(found);
    adopt(
        PassMerge.of(result, found, scope, scope, found.candidates(), PassMerge.Kind.PASS)
            .withStages(EnumSet.of(Stage.RESTORE)));
  }

  private void searchAnew(Budget budget) {
    adopt(result.with(List.of(), Map.of()));
    GenerateOptions own = module.options.ofWholeSearch(name).with(strategy());
    pass(scope.fresh(), own, List.of(), budget, 1, PassMerge.Kind.PASS)
        .paths()
        .ifPresent(module.pathResults::count);
  }

  @Override
  public void stalled() {
    result = PassMerge.stalled(result);
  }

  /** Reviews and simplifies the chosen tests, and returns the time that this took. */
  long shrink(long mostMillis) {
    if (status != ExitStatus.DECIDED
        || result.asStrategyResult().inputs().allMatch(simple::contains)) {
      return 0;
    } else if (time.isLate()) {
      reportUnpolished();
      // Without time, tests of C only state their failures and lose what they do not use.
      return module.has(Trait.SLOW_BUILDS)
          ? 0
          : time.timed(0, budget -> guarded(() -> simplify(budget, false)));
    }
    module.status(time, name + ", simplifying");
    Strategy review = Strategies.review(options.strategy(), explored);
    Minimisation asked = options.work().minimisation();
    long reviewMillis =
        REVIEW_MILLIS + (asked.equals(Minimisation.DEFAULT) ? 0 : asked.exactMillis());
    long used =
        mostMillis <= 0
            ? 0
            : time.timed(
                Math.min(reviewMillis, mostMillis / 2),
                budget ->
                    guarded(
                        () ->
                            pass(
                                choice.coveredBy(result.tests()),
                                review,
                                budget,
                                1,
                                PassMerge.Kind.EXTRA)));
    return used
        + time.timed(
            Math.clamp(mostMillis - used, 0, FunctionSteps.SIMPLIFICATION_MILLIS),
            budget -> guarded(() -> simplify(budget, true)));
  }

  private Stream<Candidate> rawTests() {
    return result.tests().stream()
        .filter(_ -> strengthening.deliversTests)
        .filter(test -> !simple.contains(test.inputs()) && !module.kept.contains(test.inputs()));
  }

  private void reportUnpolished() {
    SuitePolicy.reportUnpolished(rawTests().filter(Candidate::clean).count(), module.user::note);
  }

  private void simplify(Budget budget, boolean reports) {
    boolean shortened =
        reports && budget.remainingMillis() < FunctionSteps.SIMPLIFICATION_MILLIS / 2;
    Set<Integer> raw = rawTests().map(Candidate::number).collect(Collectors.toSet());
    List<Finding> findings =
        result.findings().stream().filter(each -> !simple.contains(each.inputs())).toList();
    Ledger ledger = choice.credited(result.tests());
    SuiteSelection.preferBoundaries(module, result.tests(), ledger, time.whole());
    StrategyResult simpler =
        module.engine.simplify(
            task(ledger, options, budget, 1).then(new UnitEngine.Simplification(_ -> raw, budget)),
            StrategyResult.NONE.with(result.tests(), findings, List.of()));
    if (shortened && budget.over() && !time.whole().cancelled()) {
      reportUnpolished();
    }
    adopt(
        withoutDeleted(
            PassMerge.of(
                result.without(findings),
                simpler,
                scope,
                scope.only(List.of()),
                simpler.candidates(),
                PassMerge.Kind.EXTRA)));
    ended(Stage.SHRINKING);
  }

  /** A polished test gets its former inputs back if the new ones are those of a deleted test. */
  private FunctionResult withoutDeleted(FunctionResult polished) {
    return polished.withTests(
        polished.tests().stream()
            .flatMap(
                test ->
                    module.suite().isDeleted(test.inputs())
                        ? result.tests().stream().skip(test.number()).limit(1)
                        : Stream.of(test))
            .toList());
  }

  /** Takes the proofs of the record that the checker confirms. */
  void confirmCommittedProofs() {
    if (status == ExitStatus.DECIDED && !module.suite().proofsOf(name).isEmpty()) {
      Ledger credited = choice.credited(result.tests().stream().filter(Candidate::clean).toList());
      guarded(() -> adopt(committedProofs.addedTo(result, it -> !credited.covered(it))));
    }
  }

  /** The targets that were infeasible when the record was written. */
  List<Target> provedBefore() {
    return committedProofs.claimed();
  }

  /** What the record needs for the proofs of some of the module's targets. */
  List<ProofHint> proofsToCommit(Set<Target> infeasible) {
    return committedProofs.hints(result, infeasible::contains);
  }

  /**
   * Searches for the proofs that an edit has outdated, or whose targets the record does not name.
   * The strategies that found them get ample time.
   */
  void proveAgain(Set<Target> knownOpen) {
    List<String> provers = module.suite().proversOf(name);
    FunctionResult before = result;
    Predicate<Target> due = it -> !knownOpen.contains(it) && !result.verdicts().containsKey(it);
    long millis =
        policy.checks()
            ? HINTED_PROOF_MILLIS
            : Math.clamp(time.spareMillis() / 4, LEAST_HINTED_MILLIS, HINTED_PROOF_MILLIS);
    if (!provers.isEmpty() && wantedProofs().stream().anyMatch(due)) {
      proveForAnyState(wantedProofs().stream().filter(due).toList(), time.budget(millis));
    }
    for (Strategy prover :
        provers.stream().flatMap(it -> Strategies.prover(it).stream()).toList()) {
      List<Target> targets = wantedTargets().stream().filter(due).toList();
      if (!targets.isEmpty()) {
        guarded(
            () -> pass(scope.only(targets), prover, time.budget(millis), 1, PassMerge.Kind.EXTRA));
        result = result.withStages(EnumSet.of(Stage.RESTORE));
      }
    }
    if (!provers.isEmpty() && !policy.checks()) {
      adopt(result.withoutNewOpenTargets(before)); // the search may still find tests for them
    }
  }

  /** After a check, a later run must still search for the tests that are missing. */
  void keepOnlyProofs() {
    adopt(restored.withProofsOf(result));
  }

  /** Stores what it has found so far. */
  void save() {
    if (searched && !policy.checks() && status == ExitStatus.DECIDED) {
      savedMillis = steps.searchedMillis();
      guarded(() -> store.write(result));
    }
  }

  /** Searches for tests to replace those that delivery left out; returns whether it found any. */
  boolean replace(Set<InputVector> leftOut, Budget budget) {
    FunctionResult before = result;
    choice.refuse(leftOut);
    choice.serve(scope.targets());
    guarded(
        () -> {
          UnitEngine.Task task = task(choice.credited(before.tests()), options, budget, 1);
          StrategyResult more =
              ReplacementSearch.run(
                  module.engine,
                  task,
                  before.asStrategyResult(),
                  choice.refusedAmong(before.tests()));
          adopt(
              PassMerge.of(
                  before,
                  more,
                  scope,
                  scope.only(List.of()),
                  choice.among(List.of(), more.candidates()),
                  PassMerge.Kind.EXTRA));
        });
    return !result.equals(before);
  }

  private boolean takesLatePasses() {
    return status == ExitStatus.DECIDED && options.strategy().name().equals(Strategies.DEFAULT);
  }

  /** The targets that an {@link AnyStatePass} would try to prove. */
  List<Target> wantedProofs() {
    boolean due = isDue(Stage.PROOFS) || !result.progress().finished();
    return due && takesLatePasses() && module.engine.hasAnyState(name)
        ? uncoveredTargets().stream().filter(this::owns).toList()
        : List.of();
  }

  /** Only adds proofs. Open targets keep their reasons. */
  void proveForAnyState(Budget budget) {
    proveForAnyState(wantedProofs(), budget);
  }

  private void proveForAnyState(List<Target> targets, Budget budget) {
    guarded(
        () -> {
          Ledger ledger = scope.only(targets);
          StrategyResult found =
              module.engine.proveForAnyState(
                  name, AnyStateSearch.PROVERS, ledger, budget, module.progress(name));
          adopt(
              PassMerge.of(
                  result,
                  steps.admission().admitted(found, ledger, 0),
                  scope,
                  ledger,
                  result.tests(),
                  PassMerge.Kind.EXTRA));
        });
  }

  /** Notes that the run has ended in order, so that the next one does not go on with it. */
  void finish(boolean complete) {
    if (!policy.checks()) {
      ended(Stage.DELIVERY);
    }
    if (complete && !policy.checks()) {
      result = result.withFinished(true);
    }
    boolean skipped =
        module.has(Trait.SLOW_BUILDS) && !complete && result.equals(FunctionResult.NONE);
    if (status == ExitStatus.DECIDED && !skipped) {
      guarded(() -> store.write(result));
    }
  }

  private void pass(
      Ledger ledger, Strategy strategy, Budget budget, int workers, PassMerge.Kind kind) {
    pass(ledger, options.with(strategy), result.tests(), budget, workers, kind);
  }

  private UnitEngine.Outcome pass(
      Ledger ledger,
      GenerateOptions own,
      List<Candidate> known,
      Budget budget,
      int workers,
      PassMerge.Kind kind) {
    searched = true;
    FunctionResult before = result;
    choice.serve(ledger.targets());
    // If the pass has used up its time, the review of its tests explains the missing pairs.
    boolean explainsPairs = options.isFiltered() && kind != PassMerge.Kind.SWEEP && !explored;
    UnitEngine.Task task =
        task(ledger, own, budget, workers)
            .then(
                new UnitEngine.Simplification(
                    _ -> Set.of(), budget, explainsPairs, /* deferred= */ true));
    task = task.with(UnitTask.KnownInputs.after(known, module.corpus));
    List<RecordedCall> calls =
        module.options.callsOf(module.engine.source().function(name).orElseThrow());
    if (!calls.isEmpty() && kind != PassMerge.Kind.EXTRA) {
      task = task.withExamples(new RecordedInputs(name, calls));
    }
    UnitEngine.Outcome outcome =
        steps.search(
            task, () -> kind == PassMerge.Kind.EXTRA ? Long.MAX_VALUE : time.spareMillis() / 4);
    StrategyResult found = outcome.result();
    figures = figures.withFiguresOf(found);
    scope.addExplanationsOf(ledger);
    if (options.isFiltered()) {
      confirmed.addAll(found.candidates());
    }
    noteMismatch(found);
    choice.refuse(
        found.candidates().stream()
            .map(Candidate::inputs)
            .filter(module.suite()::isDeleted)
            .collect(Collectors.toSet()));
    List<Candidate> tests = choice.among(before.tests(), found.candidates());
    adopt(
        PassMerge.of(
            before,
            found,
            scope,
            ledger,
            tests,
            time.whole().cancelled() ? PassMerge.Kind.EXTRA : kind));
    if (kind != PassMerge.Kind.EXTRA) {
      result = result.withStages(EnumSet.of(Stage.RESTORE));
      module.corpus.put(name, result.tests());
    }
    strengthening.passed(found.candidates(), result.tests());
    DebugLog.log(
        "%s: %s leaves %d of %d targets, with %d ms left",
        name,
        own.strategy().name(),
        ledger.undecided().size(),
        ledger.targets().size(),
        budget.remainingMillis());
    if (steps.searchedMillis() - savedMillis
        >= UNSAVED_MILLIS + UNSAVED_MILLIS_PER_TEST * tests.size()) {
      save();
    }
    return outcome;
  }

  private void noteMismatch(StrategyResult found) {
    found.mismatches().stream()
        .limit(1)
        .forEach(each -> module.user.note(name + ": replay mismatch: " + each.message()));
  }

  private Strategy strategy() {
    return Strategies.inModule(options.strategy(), module.isLarge());
  }

  /**
   * By default a short pass also has little time for tests that cover several targets at once. In a
   * large module, a function that has needed no solver gets none.
   */
  private UnitEngine.Task task(Ledger ledger, GenerateOptions own, Budget budget, int workers) {
    Work work = options.work();
    Minimisation minimisation = work.minimisation();
    if (minimisation.equals(Minimisation.DEFAULT) && fixedMillis().isEmpty()) {
      boolean onlySwept = module.isLarge() && passes() == 0;
      minimisation =
          new Minimisation(
              onlySwept ? 0 : Math.min(minimisation.exactMillis(), budget.remainingMillis() / 4));
    }
    Work ofPass = work.ofPass(work.seed() + passes() + (untried() ? 0 : 1), workers, minimisation);
    return new UnitEngine.Task(name, ledger, own.withWork(ofPass), budget, module.progress(name));
  }

  private void adopt(FunctionResult found) {
    FunctionResult next = found.withoutProofsOfSequences(scope);
    // A target that only a faulting test reaches stays wanted: a longer pass may find a clean one.
    Ledger ledger = choice.credited(next.tests().stream().filter(Candidate::clean).toList());
    next.addProofsTo(ledger);
    undecided = ledger.undecided();
    time.report(module.coverage.update(name, result, next, ledger));
    result = next;
  }

  /** A function that cannot be searched leaves its targets open, and stops no other one. */
  private void guarded(Runnable work) {
    try {
      work.run();
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() == Category.RESOURCES || time.whole().cancelled()) {
        throw e;
      }
      if (e.diagnostic().category() != Category.UNSUPPORTED
          || module.chosen.named().contains(name)) {
        status = module.user.failed(name, e);
      }
      if (e.diagnostic().code().equals(Contradiction.CODE)) {
        result =
            result.withoutProofs("its proof was discarded, because a test contradicts a proof");
      }
      giveUp(e.diagnostic().message());
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      status = module.user.failed(name, e);
      giveUp("the search failed");
    }
  }

  private void giveUp(String why) {
    OpenReason reason = new OpenReason.Unsupported(why);
    module.pathResults.giveUp(name, reason);
    result = PassMerge.givenUp(result, undecided, reason);
  }
}
