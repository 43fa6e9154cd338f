package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.project.function.FunctionSteps;
import org.farkas.app.project.function.Stage;
import org.farkas.app.search.PreparedUnits;
import org.farkas.app.search.ReplacementSearch;
import org.farkas.app.search.Strategies;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Contradiction;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.cover.Minimisation;
import org.farkas.job.ExitStatus;
import org.farkas.job.Work;
import org.farkas.job.project.GreedyPasses;
import org.farkas.job.project.SearchTime;
import org.farkas.model.OpenReason;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.search.examples.RecordedInputs;
import org.farkas.search.portfolio.Strategy;
import org.farkas.source.Language.Trait;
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
final class FunctionSearch implements GreedyPasses.Unit {

  private static final int MANY_CPP_TARGETS = 60;

  private final OpenModule module;
  private final String name;

  /** The function that has its targets: itself, or its template. */
  private final String owner;

  private final GenerateOptions options;
  private final SearchTime time;
  private final Predicate<Target> provedFromCallers;
  private final Ledger scope;
  private final FunctionStore store;
  private final FunctionSteps steps;
  private final FunctionStrengthening strengthening;
  private final Set<InputVector> refused = new HashSet<>();
  private volatile FunctionResult result = FunctionResult.NONE;
  private volatile List<Target> undecided;
  private volatile boolean searched;
  private volatile ExitStatus status = ExitStatus.DECIDED;

  FunctionSearch(
      OpenModule module,
      String name,
      SearchTime time,
      boolean accept,
      Predicate<Target> provedFromCallers) {
    this.module = module;
    this.name = name;
    this.owner = module.engine.source().function(name).orElseThrow().template().orElse(name);
    this.options = module.options.of(name);
    this.time = time;
    this.provedFromCallers = provedFromCallers;
    this.scope = module.ledger(module.scopeOf(name));
    this.store = new FunctionStore(module, name, options, scope, accept);
    this.steps = new FunctionSteps(module.engine, options, /* ownCallsOnly= */ true, time.whole());
    this.strengthening = new FunctionStrengthening(module, name, scope, time, steps);
    this.undecided = scope.undecided();
  }

  String name() {
    return name;
  }

  FunctionResult result() {
    return result;
  }

  List<Target> scopeTargets() {
    return scope.targets();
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

  /** Runs the stored tests, and takes over the stored verdicts if they still hold. */
  void restore() {
    guarded(
        () -> {
          FunctionResult stored = store.restore(time.whole()).checked(steps.admission(), scope);
          adopt(strengthening.restored(stored, store.restoredKills()));
          searched = isDue(Stage.DELIVERY);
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
          adopt(strengthening.strengthened(result, mostMillis));
          ended(Stage.STRENGTHENING);
          store.write(result);
        });
    return steps.strengthenedMillis() - before;
  }

  @Override
  public List<Target> wantedTargets() {
    return module.isCallable(name)
        ? uncoveredTargets().stream().filter(target -> !result.isConditional(target)).toList()
        : List.of();
  }

  private List<Target> uncoveredTargets() {
    Set<Target> uncovered = module.uncovered();
    boolean helper = module.helpers.isHelper(name);
    return undecided.stream()
        .filter(
            target ->
                !module.helpers.isSearchedThroughCallers(target.function())
                    || uncovered.contains(target))
        .filter(target -> !helper || !provedFromCallers.test(target))
        .toList();
  }

  @Override
  public boolean isCoveredByOthers(Target target) {
    return !module.uncovered().contains(target);
  }

  @Override
  public boolean owns(Target target) {
    return target.function().equals(owner);
  }

  @Override
  public boolean isInMainFile() {
    String file = module.engine.source().function(name).orElseThrow().where().file();
    return module.layout.relative(Path.of(file)).equals(module.paths.file());
  }

  @Override
  public int wanted() {
    return result.progress().finished() ? 0 : wantedTargets().size();
  }

  /** Such a function of C++ is typically a parser with private helpers, which tests cannot call. */
  @Override
  public boolean isSlowToCover() {
    return module.has(Trait.SHARED_TARGETS) && wanted() >= MANY_CPP_TARGETS;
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
  public boolean progressed() {
    return result.progress().progressed();
  }

  @Override
  public OptionalLong fixedMillis() {
    return module.options.hasFixedBudget(name)
        ? OptionalLong.of(options.work().budgetMillis())
        : OptionalLong.empty();
  }

  @Override
  public void search(Budget budget) {
    module.status(name + (passes() == 0 ? "" : ", pass " + (passes() + 1)));
    guarded(() -> pass(wantedTargets(), budget, false));
  }

  /** Searches for tests to replace those that delivery left out; returns whether it found any. */
  boolean replace(Set<InputVector> leftOut, Budget budget) {
    FunctionResult before = result;
    refused.addAll(leftOut);
    guarded(
        () -> {
          UnitEngine.Task task = task(credited(before.tests()), options, budget);
          StrategyResult more =
              ReplacementSearch.run(
                  module.engine, task, before.asStrategyResult(), refusedAmong(before.tests()));
          adopt(
              PassMerge.of(
                  before,
                  more,
                  scope,
                  scope.only(List.of()),
                  chosen(more.candidates(), Set.of()),
                  true));
          store.write(result);
        });
    return !result.equals(before);
  }

  /** The targets that a {@link SequencePass} would search for. */
  List<Target> wantedSequences() {
    return isDue(Stage.SEQUENCES) && takesLatePasses()
        ? PreparedUnits.searched(name, module.engine.source(), options.shapes()).stream()
            .filter(each -> each.entry().automatic())
            .flatMap(entry -> SequencePass.targets(entry, result, scope, wantedTargets()).stream())
            .toList()
        : List.of();
  }

  private boolean takesLatePasses() {
    return status == ExitStatus.DECIDED && options.strategy().name().equals(Strategies.DEFAULT);
  }

  /** Searches call sequences alone. Open targets keep their reasons. */
  void searchSequences(Budget budget) {
    module.status(name + ", call sequences");
    guarded(() -> pass(wantedSequences(), budget, true));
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
    guarded(
        () -> {
          Ledger ledger = scope.only(wantedProofs());
          StrategyResult found =
              module.engine.proveForAnyState(name, ledger, budget, module.progress(name));
          adopt(
              PassMerge.of(
                  result,
                  steps.admission().admitted(found, ledger, 0),
                  scope,
                  ledger,
                  result.tests(),
                  true));
          store.write(result);
        });
  }

  /** Notes that the run has ended in order, so that the next one does not go on with it. */
  void finish(boolean complete) {
    ended(Stage.DELIVERY);
    if (complete) {
      result = result.finished();
    }
    boolean skipped =
        module.has(Trait.SLOW_BUILDS) && !complete && result.equals(FunctionResult.NONE);
    if (status == ExitStatus.DECIDED && !skipped) {
      guarded(() -> store.write(result));
    }
  }

  private void pass(List<Target> wanted, Budget budget, boolean sequences) {
    searched = true;

    FunctionResult before = result;
    Ledger ledger = scope.only(wanted);
    if (!ledger.pairs().isEmpty() && !sequences) {
      before.tests().stream()
          .filter(Candidate::clean)
          .forEach(test -> ledger.credit(-1 - test.number(), test.usable()));
    }
    Budget simplifying =
        steps.simplifying(
            budget, Math.min(FunctionSteps.SIMPLIFICATION_MILLIS, budget.remainingMillis()));
    Set<Integer> raw = new HashSet<>();
    GenerateOptions own = options.with(sequences ? Strategies.SEQUENCES : strategy());
    UnitEngine.Task task =
        task(ledger, own, budget)
            .then(
                new UnitEngine.Simplification(
                    found -> chosenAmong(found.candidates(), raw), simplifying));
    // A C++ pass goes on from the objects that earlier tests build.
    List<InputVector> known =
        sequences
            ? before.asStrategyResult().inputs().toList()
            : before.tests().stream()
                .filter(test -> module.has(Trait.GENERATED_ENTRIES) && test.clean())
                .map(Candidate::inputs)
                .toList();
    List<RecordedCall> calls =
        module.options.recorded().of(module.engine.source().function(name).orElseThrow());
    if (!calls.isEmpty() && !sequences) {
      task = task.withExamples(new RecordedInputs(name, calls));
    }
    StrategyResult found = steps.search(task.with(known)).result();
    found.mismatches().stream()
        .limit(1)
        .forEach(each -> module.user.note(name + ": replay mismatch: " + each.message()));
    List<Candidate> tests = chosen(withOwn(found.candidates()), raw);
    adopt(PassMerge.of(before, found, scope, ledger, tests, sequences || time.whole().cancelled()));
    if (!sequences) {
      result = result.withStages(EnumSet.of(Stage.RESTORE));
    }
    strengthening.passed(found.candidates(), result.tests());
    store.write(result);
  }

  private Strategy strategy() {
    return module.isLarge() ? Strategies.inLargeModule(options.strategy()) : options.strategy();
  }

  /** By default a short pass also has little time for tests that cover several targets at once. */
  private UnitEngine.Task task(Ledger ledger, GenerateOptions own, Budget budget) {
    Work work = options.work();
    Minimisation minimisation = work.minimisation();
    if (minimisation.equals(Minimisation.DEFAULT) && fixedMillis().isEmpty()) {
      minimisation =
          new Minimisation(Math.min(minimisation.exactMillis(), budget.remainingMillis() / 4));
    }
    Work ofPass = work.alone(work.seed() + passes(), minimisation);
    return new UnitEngine.Task(name, ledger, own.withWork(ofPass), budget, module.progress(name));
  }

  private List<Candidate> withOwn(List<Candidate> found) {
    return FunctionResult.numbered(Stream.concat(result.tests().stream(), found.stream()).toList());
  }

  /**
   * The numbers of those new tests that the function will keep.
   *
   * @param raw gets the others, which are not simplified, by their numbers in {@link #withOwn}
   */
  private Set<Integer> chosenAmong(List<Candidate> found, Set<Integer> raw) {
    int own = result.tests().size();
    List<Candidate> kept = chosen(withOwn(found), Set.of());
    IntStream.range(own, own + found.size()).forEach(raw::add);
    kept.forEach(test -> raw.remove(test.number()));
    return kept.stream()
        .filter(test -> test.number() >= own)
        .map(test -> found.get(test.number() - own).number())
        .collect(Collectors.toSet());
  }

  /** Refused and raw tests are chosen only for what no other test covers. */
  private List<Candidate> chosen(List<Candidate> tests, Set<Integer> raw) {
    Set<Integer> lastResort = new HashSet<>(refusedAmong(tests));
    lastResort.addAll(raw);
    return SuiteSelection.plan(
            module, tests, credited(tests), lastResort, time.whole(), options.work())
        .tests()
        .stream()
        .map(planned -> tests.get(planned.test()))
        .toList();
  }

  private Set<Integer> refusedAmong(List<Candidate> tests) {
    return tests.stream()
        .filter(test -> refused.contains(test.inputs()))
        .map(Candidate::number)
        .collect(Collectors.toSet());
  }

  private Ledger credited(List<Candidate> tests) {
    Ledger ledger = scope.fresh();
    tests.forEach(test -> test.creditTo(ledger));
    return ledger;
  }

  private void adopt(FunctionResult found) {
    FunctionResult next = found.withoutProofsOfSequences(scope);
    // A target that only a faulting test reaches stays wanted: a longer pass may find a clean one.
    Ledger ledger = credited(next.tests().stream().filter(Candidate::clean).toList());
    next.addProofsTo(ledger);
    undecided = ledger.undecided();
    result = next;
    module.share(next.tests());
  }

  /** A function that cannot be searched leaves its targets open, and stops no other one. */
  private void guarded(Runnable work) {
    try {
      work.run();
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() == Category.RESOURCES || time.whole().cancelled()) {
        throw e;
      }
      if (e.diagnostic().category() != Category.UNSUPPORTED) {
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
    result = PassMerge.givenUp(result, undecided, new OpenReason.Unsupported(why));
  }
}
