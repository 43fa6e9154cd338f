package org.farkas.app.project.module;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.StoredPaths;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.callees.ModuleCallees;
import org.farkas.app.project.kept.ChosenFunctions;
import org.farkas.app.project.kept.KeptSuite;
import org.farkas.app.project.kept.ModuleCode;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ModuleHeader;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.search.StaticHelpers;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Scope;
import org.farkas.criteria.Target;
import org.farkas.job.UserInterface;
import org.farkas.job.project.SuitePolicy;
import org.farkas.job.queue.QueuedFile;
import org.farkas.model.Mutant;
import org.farkas.report.ModuleReport;
import org.farkas.report.TargetKeys;
import org.farkas.schedule.Progress;
import org.farkas.search.Candidate;
import org.farkas.search.Corpus;
import org.farkas.search.StrategyResult;
import org.farkas.search.portfolio.Strategy;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language.Trait;
import org.farkas.testcase.InputVector;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A C file that is ready to be searched, with what all its functions share. Safe for several
 * threads.
 */
@NullMarked
public final class OpenModule implements ModuleCode {
  /** Runs the seeds and nothing else. */
  private static final Strategy SEEDS_ONLY =
      new Strategy("stored", List.of(), Strategy.RandomUse.NEVER);

  private static final long SEEDS_MILLIS = 600_000;
  private static final int MANY_TARGETS = 60;

  final String name;

  final ClangEngine engine;

  final ModuleCallees callees;
  final ModuleOptions options;
  final ProjectLayout layout;
  final StaticHelpers helpers;
  final UserInterface user;

  /** The functions whose targets count for this module, in source order. */
  final List<String> functions;

  final ChosenFunctions chosen;

  /** How the results in a function's folder name the program. */
  final StoredPaths paths;

  /** The inputs of the tests that stay in the suite: seeds, and those of the committed suite. */
  final Set<InputVector> kept = ConcurrentHashMap.newKeySet();

  /** The mutants that the tests of some function are expected to kill. */
  final Set<Mutant> killed = ConcurrentHashMap.newKeySet();

  ModuleCoverage coverage;

  /** The targets that need no search: committed tests cover them, or a check knows them as open. */
  final Set<Target> settled = new HashSet<>();

  final Corpus corpus;
  final ModulePaths pathResults = new ModulePaths(this);

  private final ModuleSource source;
  private final List<String> stubbed;
  private Optional<ExistingCoverage> existing;
  private @Nullable KeptSuite suite;
  private final TargetKeys keys;

  /** Empty without library tests, and in C++, where further searches cost too much. */
  private final Optional<LibraryGap> gap;

  /** Whether tests get their values from all mutants, also from those that library tests kill. */
  private boolean needsAllMutants;

  private @Nullable StoredRoles roles;
  private @Nullable String programHash;

  /**
   * Takes over an open engine.
   *
   * @param source with all its flags
   * @param others the files that it is linked with, from the root
   * @param stubbed see {@link ModuleHeader}
   */
  public OpenModule(
      ModuleSource source,
      List<Path> others,
      List<String> stubbed,
      ClangEngine engine,
      ModuleCallees callees,
      ModuleOptions options,
      ChosenFunctions chosen,
      ProjectLayout layout,
      UserInterface user) {
    this.name = source.name();
    this.source = source;
    this.stubbed = stubbed;
    this.engine = engine;

    this.callees = callees;
    this.corpus = new Corpus(callees.usage::literals);
    this.options = options;
    this.chosen = chosen;
    this.functions = chosen.counted();
    this.layout = layout;
    this.user = user;

    this.existing = options.otherTests(engine.source());
    this.helpers = StaticHelpers.of(engine.program());
    this.gap =
        options
            .library()
            .filter(_ -> !has(Trait.SLOW_BUILDS))
            .map(it -> new LibraryGap(this, it, existing.orElseThrow()));
    this.coverage =
        new ModuleCoverage(
            searchLedger(Set.copyOf(functions)), ModuleCosts.of(engine.source().language()));
    this.keys = new TargetKeys(engine.source());
    Path root = layout.resolve(ProjectLayout.function(name, "f")).relativize(layout.root());
    this.paths = new StoredPaths(root.toString(), source.file(), others, source.flags());
  }

  /** The faults that library tests reach in the files of its functions. */
  List<ModuleReport.RankedFinding> libraryFindings() {
    return options.library().stream()
        .flatMap(it -> it.findings().stream())
        .filter(
            it ->
                it.where().file().equals(source.file().toString())
                    || header().headers().contains(it.where().file()))
        .toList();
  }

  /** Takes the reviewed suite, before any search is made. */
  void keep(KeptSuite reviewed, SuitePolicy policy) {
    boolean checks = policy.checks();
    suite = reviewed;
    // Library kills neither count as verdicts nor let a committed test go.
    needsAllMutants = policy.prune() || !chosen.named().isEmpty() || !targets().mutants().isEmpty();
    // A Test-Comp suite cannot hold the tests of other functions, or edited ones.
    if (!reviewed.measured().isEmpty() && !options.general().testComp()) {
      existing =
          Optional.of(
              new ExistingCoverage(
                  Stream.concat(
                          existing.stream().flatMap(it -> it.tests().stream()),
                          reviewed.measured().stream())
                      .toList()));
      coverage =
          new ModuleCoverage(
              searchLedger(Set.copyOf(functions)), ModuleCosts.of(engine.source().language()));
    }
    if (reviewed.exists()) {
      Ledger all = targets();
      chosen.searched().stream()
          .flatMap(it -> reviewed.runsOf(it).stream())
          .forEach(
              run -> {
                reviewed.testOf(run.inputs()).ifPresent(_ -> kept.add(run.inputs()));
                settled.addAll(all.preview(run.usable()).newlyCovered());
              });
      settled.addAll(checks ? reviewed.knownOpen() : Set.of());
      if (!checks && waitsForLibrary()) {
        settled.addAll(all.targets());
      }
    } else if (checks) {
      settled.addAll(targets().targets());
    }
    if (!policy.lines().isEmpty()) {
      targets().targets().stream()
          .filter(it -> !policy.searches(it.where().line()))
          .forEach(settled::add);
    }
  }

  boolean waitsForLibrary() {
    return options.library().filter(LibraryCredit::hasFailures).isPresent();
  }

  KeptSuite suite() {
    return Objects.requireNonNull(suite);
  }

  @Override
  public ClangEngine engine() {
    return engine;
  }

  @Override
  public ProjectLayout layout() {
    return layout;
  }

  @Override
  public ModuleSource source() {
    return source;
  }

  @Override
  public ChosenFunctions functions() {
    return chosen;
  }

  @Override
  public GenerateOptions options(String function) {
    return function.isEmpty() ? options.general() : options.of(function);
  }

  @Override
  public ModuleHeader header() {
    String file = source.file().toString();
    List<String> headers =
        chosen.all().stream()
            .flatMap(it -> engine.source().function(it).stream())
            .map(it -> layout.portable(it.where()).file())
            .filter(it -> !it.equals(file))
            .distinct()
            .sorted()
            .toList();
    return new ModuleHeader(
        layout.resolve("").relativize(layout.root()).toString(),
        file,
        headers,
        List.of(),
        ModuleHeader.program(paths.flags(), paths.otherNames()),
        options.general().checks().allCalls(),
        stubbed);
  }

  @Override
  public Ledger targets() {
    return Ledger.of(engine.source(), options.general().criterion(), Set.copyOf(functions));
  }

  @Override
  public StrategyResult confirm(String function, List<InputVector> inputs, Budget whole) {
    return confirm(function, inputs, whole, UnitEngine.Simplification.later(whole));
  }

  StrategyResult confirm(
      String function, List<InputVector> inputs, Budget whole, UnitEngine.Simplification then) {
    return inputs.isEmpty() || !isCallable(function)
        ? StrategyResult.NONE
        : engine
            .search(
                new UnitEngine.Task(
                        function,
                        ledger(scopeOf(function)),
                        options.of(function).with(SEEDS_ONLY),
                        whole.ofWork(SEEDS_MILLIS),
                        progress(function))
                    .then(then)
                    .with(inputs))
            .result();
  }

  @Override
  public Optional<UnitEngine.PathTest> pathOf(InputVector inputs) {
    return pathResults.of(inputs);
  }

  @Override
  public void note(String message) {
    user.note(source.file() + ": " + message);
  }

  boolean has(Trait trait) {
    return engine.source().language().has(trait);
  }

  /** Shows nothing but the steps that have failed for a function or the file. */
  Progress progress(String subject) {
    return user.warningOfFailures(subject, Progress.NONE);
  }

  /** Tells the user what is being done for the file. */
  void status(QueuedFile time, String text) {
    user.status(paths.file().toString(), time.status(paths.file() + ": " + text));
  }

  /** Whether an earlier run has left results of its functions. */
  boolean hasStoredResults() {
    return functions.stream().anyMatch(this::hasStoredResult);
  }

  private boolean hasStoredResult(String function) {
    return Files.exists(layout.resolve(ProjectLayout.function(name, function)));
  }

  /** Whether a function has a search of its own; in C++, only its callers may be able to run it. */
  boolean isCallable(String function) {
    return engine.source().function(function).orElseThrow().callable();
  }

  /** Whether a function has targets that existing tests leave, or results of an earlier run. */
  boolean hasWork(String function) {
    return existing.isEmpty()
        || options.hasWholeSearch(function)
        || chosen.named().contains(function)
        || !isEmpty(searchLedger(scopeOf(function)))
        || hasStoredResult(function)
        || suite().hasTestsOf(function)
        || !suite().otherInputsOf(function).isEmpty();
  }

  /**
   * Whether existing tests leave anything for its suite to cover. A file of a library suite needs
   * none, because {@code generate} may have had no time for direct tests, or found none.
   */
  boolean needsSuite() {
    return options.library().filter(it -> it.sources().contains(source.file())).isEmpty()
        && !isEmpty(ledger(Set.copyOf(functions)));
  }

  private static boolean isEmpty(Ledger ledger) {
    return ledger.targets().isEmpty() && ledger.pairs().isEmpty() && ledger.mutants().isEmpty();
  }

  /** Whether direct tests are to kill a mutant. */
  boolean wants(Mutant mutant) {
    return needsAllMutants || gap.map(it -> it.leaves(mutant)).orElse(true);
  }

  /** False if a function is searched only for faults, so that the suite gets none of its tests. */
  boolean deliversTestsOf(String function) {
    return needsAllMutants || gap.map(it -> it.needsTests(scopeOf(function))).orElse(true);
  }

  /** Whether the new library tests of this run reach a mutant and do not kill it. */
  boolean survivesLibrary(Mutant mutant) {
    return gap.filter(it -> it.survives(mutant)).isPresent();
  }

  /** Tells the summary which of these mutants a chosen test kills. */
  void noteKills(Candidate test) {
    gap.ifPresent(it -> test.kills().forEach(each -> it.kill(each, layout)));
  }

  /** Whether a target of a {@link #searchLedger} needs no test. */
  boolean isCoveredByLibrary(Target target) {
    return gap.filter(it -> it.covers(target)).isPresent();
  }

  /** Whether the build of the fuzzer pays before any function has stalled. */
  boolean isLarge() {
    return coverage.targets() >= MANY_TARGETS;
  }

  /** The functions whose targets a function is searched for, itself included. */
  Set<String> scopeOf(String function) {
    Scope scope = options.scopeOf(function);
    if (chosen.named().contains(function)) {
      return scope.functions(engine.source(), function, engine::callees);
    }
    Set<String> searched = new HashSet<>(helpers.calledBy(function));
    searched.retainAll(functions);
    if (scope == Scope.FUNCTION) {
      searched.removeIf(this::isCallable);
    } else if (scope == Scope.ALL) {
      scope.functions(engine.source(), function, engine::callees).stream()
          .filter(functions::contains)
          .forEach(searched::add);
    }
    searched.add(function);
    engine
        .source()
        .function(function)
        .flatMap(FunctionInfo::host)
        .filter(functions::contains)
        .ifPresent(searched::add);
    return searched;
  }

  /**
   * Whether the proofs of a function may ignore that other code calls its callees. The other entry
   * points of a module have their own searches, but the callbacks of a named function have none.
   */
  boolean provesOwnCallsOnly(String function) {
    return !chosen.named().contains(function)
        || scopeOf(function).stream()
            .noneMatch(it -> !it.equals(function) && helpers.mayBeCalledBack(it));
  }

  /** The targets of some functions, without those that existing tests cover. */
  Ledger ledger(Set<String> scope) {
    return ledger(scope, gap.map(it -> it.unseen).orElse(Set.of()));
  }

  /** The same with the targets that are searched only for faults and mutants near them. */
  Ledger searchLedger(Set<String> scope) {
    return ledger(scope, gap.map(it -> it.searchedAgain).orElse(Set.of()));
  }

  private Ledger ledger(Set<String> scope, Set<String> direct) {
    Ledger all = Ledger.of(engine.source(), options.general().criterion(), scope);
    return existing.map(it -> all.without(it, direct)).orElse(all);
  }

  @Override
  public synchronized String key(Target target) {
    String key = keys.of(target);
    return target.function() + key.substring(key.lastIndexOf(':'));
  }

  synchronized StoredRoles roles() {
    if (roles == null) {
      roles = new StoredRoles(this);
    }
    return roles;
  }

  synchronized String programHash() {
    if (programHash == null) {
      programHash = engine.programHash(paths.flags());
    }
    return programHash;
  }
}
