package org.farkas.app.c;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.ScratchFolder;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.config.InputHints;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.app.search.AnyStateSearch;
import org.farkas.app.search.PreparedUnits;
import org.farkas.app.search.RunUnits;
import org.farkas.app.search.ScopeCallees;
import org.farkas.app.search.StaticHelpers;
import org.farkas.app.search.UnitSearches;
import org.farkas.base.Background;
import org.farkas.base.Budget;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.certificate.Certificate;
import org.farkas.cfg.CallGraph;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.exec.library.Surroundings;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.exec.machine.StaticImage;
import org.farkas.exec.observe.Observation;
import org.farkas.exec.stubs.StubFailures;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.FileReading;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.driver.CrossFlags;
import org.farkas.frontend.clang.driver.FlagMeanings;
import org.farkas.ir.Barrier;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.job.Delivered;
import org.farkas.job.SuiteUnit;
import org.farkas.model.Assumption;
import org.farkas.model.Mutant;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Unit;
import org.farkas.replay.build.NarrowTarget;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.NativeProgram;
import org.farkas.replay.build.ReplaySource;
import org.farkas.replay.run.ContainerReport;
import org.farkas.replay.run.NativeReplay;
import org.farkas.replay.run.ReplayOptions;
import org.farkas.replay.run.ServerPool;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.schedule.Progress;
import org.farkas.search.Precondition;
import org.farkas.search.SolverFactory;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.search.assume.VerdictAssumptions;
import org.farkas.search.portfolio.Strategy;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverChain;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.solve.sat.CadicalSolver;
import org.farkas.solve.smt.BitwuzlaSolver;
import org.farkas.solve.smt.Z3Solver;
import org.farkas.source.CallSequence;
import org.farkas.source.CppFunction;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.cpp.UnhashedText;
import org.farkas.source.marks.UnmarkedCode;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.strategy.refine.InvariantHints;
import org.farkas.strategy.strengthen.SuiteStrengthener;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.Played;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.scenario.Scenario;

/** C files: read by clang, run natively, searched by one strategy, emitted as C. */
public final class ClangEngine implements UnitEngine {
  private static final long MAX_OBSERVED_INSTRUCTIONS = 20_000_000;

  /** With so many, the fuzzer's build would take much of a named function's budget. */
  private static final int MANY_CONDITIONS = 1_000;

  private volatile boolean listsVariableWrites;
  private final SourceRequest request;
  private final SolverFactory solvers;
  private final ScratchFolder scratch;
  private final LoadedProgram loaded;
  private final ServerPool servers;
  private final Program program;
  private final String sourceHash;
  private final CallGraph calls;
  private final RunUnits units;
  private final ReplaySource replaySource;
  private final SuiteWriter suites;
  private final MutatedModule mutated;
  private final Queue<Machine> idleMachines = new ConcurrentLinkedQueue<>();
  private final Object searchBuildLock = new Object();
  private Optional<NativeProgram> builtForSearches;
  private NativeProgram built;
  private String othersHash;
  private ContainerReport container;

  private ClangEngine(
      SourceRequest request, SolverFactory solvers, ScratchFolder scratch, LoadedProgram loaded) {
    this.request = request;
    this.solvers = solvers;
    this.scratch = scratch;
    this.loaded = loaded;
    this.servers =
        new ServerPool(
            ReplayOptions.DEFAULT.withAllowUncontained(request.allowUncontained()), scratch.path());
    this.program = loaded.program();
    this.sourceHash = StoredSuite.hashOf(request.file());
    this.calls = CallGraph.of(program.module());
    this.units = new RunUnits(program, calls);
    this.replaySource = ReplaySource.of(program);
    this.mutated = new MutatedModule(program);
    this.suites =
        switch (program.source().language()) {
          case C -> new CSuiteWriter(this, scratch.path());
          case CPP -> new CppSuiteWriter(this, scratch.path());
        };
  }

  private static LoadedProgram load(
      SourceRequest request, Optional<FileReading> earlier, Path scratch) {
    try {
      return LoadedProgram.of(
          request.entries(),
          ClangFrontEnd.loader(
              request.file(),
              request.others(),
              flags(request.clangFlags(), request.wrap()),
              request.marks(),
              scratch,
              StaticImage::after,
              earlier));
    } catch (DiagnosticException e) {
      if (e.diagnostic().message().contains("file not found")) {
        requireRunnable(request, scratch); // the target's headers may be what is missing
      }
      throw e;
    }
  }

  private static void requireRunnable(SourceRequest request, Path scratch) {
    List<String> flags = CrossFlags.forHost(request.clangFlags());
    FlagMeanings.requireTargetOfThisMachine(flags);
    NarrowTarget.requireRunnable(flags, scratch);
  }

  private static List<String> flags(List<String> clangFlags, boolean wrap) {
    List<String> flags = new ArrayList<>(clangFlags);
    if (wrap) {
      flags.add("-fwrapv");
    }
    return flags;
  }

  /** What it was opened with. */
  public SourceRequest request() {
    return request;
  }

  /** Opens a file. */
  public static ClangEngine open(SourceRequest request) {
    return open(request, ClangEngine::solver);
  }

  /** Opens a file that may have been read already; see {@link #readingOf}. */
  public static ClangEngine open(SourceRequest request, Optional<FileReading> earlier) {
    return open(request, earlier, ClangEngine::solver);
  }

  /** How it would read a C file that is linked with no other. */
  public static FileReading.Request readingOf(SourceRequest request) {
    return new FileReading.Request(
        request.file(),
        flags(request.clangFlags(), request.wrap()),
        request.marks(),
        request.entries());
  }

  /** Opens a file whose searches ask other solvers. */
  public static ClangEngine open(SourceRequest request, SolverFactory solvers) {
    return open(request, Optional.empty(), solvers);
  }

  private static ClangEngine open(
      SourceRequest request, Optional<FileReading> earlier, SolverFactory solvers) {
    ScratchFolder scratch = ScratchFolder.create();
    try {
      return WarmUp.during(
          () -> new ClangEngine(request, solvers, scratch, load(request, earlier, scratch.path())));
    } catch (RuntimeException | Error e) {
      scratch.close();
      throw e;
    }
  }

  /** An engine with other summaries of its stubs. It replaces this one, which must be unused. */
  public ClangEngine with(StubSummaries stubs) {
    return stubs.equals(request.entries().stubs())
        ? this
        : replaced(request, () -> loaded.with(stubs));
  }

  private ClangEngine replaced(SourceRequest other, Supplier<LoadedProgram> load) {
    servers.close();
    try {
      return new ClangEngine(other, solvers, scratch, load.get());
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  @Override
  public SourceModel source() {
    return program.source();
  }

  @Override
  public List<String> notes() {
    return Stream.concat(
            loaded.notes().stream(), program.unmarked().stream().map(UnmarkedCode::warning))
        .toList();
  }

  /** The notes for a project run, whose summary names the code without targets that is in scope. */
  public List<String> projectNotes() {
    return loaded.notes();
  }

  @Override
  public String sourceHash() {
    return sourceHash;
  }

  @Override
  public Collection<String> callees(String function) {
    return ScopeCallees.of(program, calls, function);
  }

  @Override
  public NativeReplay runner() {
    return new NativeReplay(built(), servers).measuringWith(this::buildForSearches);
  }

  @Override
  public Optional<List<String>> missingProtection() {
    return request.allowUncontained() ? Optional.of(container().missing()) : Optional.empty();
  }

  @Override
  public synchronized Optional<String> uncontainedNote() {
    return built == null ? Optional.empty() : container().note();
  }

  private synchronized ContainerReport container() {
    if (container == null) {
      try (NativeReplay replay = runner()) {
        container = replay.container();
      }
    }
    return container;
  }

  @Override
  public void prepare() {
    if (request.entries().units().isEmpty() || source().conditions().size() < MANY_CONDITIONS) {
      WarmUp.duringBuild(this::built);
      return;
    }
    try (Background<?> _ = Background.start("build of the fuzzer", this::buildForSearches)) {
      WarmUp.duringBuild(this::built);
    }
  }

  @Override
  public Played playable(String function, GenerateOptions options) {
    return units.playable(function, options);
  }

  @Override
  public BiPredicate<String, Set<String>> allCallers() {
    return StaticHelpers.of(program)::areAllCallers;
  }

  @Override
  public boolean mayBeCalledBack(String function) {
    return StaticHelpers.of(program).mayBeCalledBack(function);
  }

  @Override
  public boolean compares(String function) {
    String body =
        source()
            .function(function)
            .flatMap(FunctionInfo::cpp)
            .map(CppFunction::symbol)
            .orElse(function);
    return Optional.ofNullable(program.module().functions().get(body)).stream()
        .flatMap(each -> each.blocks().stream())
        .flatMap(block -> block.instructions().stream())
        .anyMatch(
            each ->
                each instanceof Instruction.Compare || each instanceof Instruction.FloatCompare);
  }

  @Override
  public int volatileReads(String function) {
    return units.volatileReads(function);
  }

  @Override
  public synchronized String othersHash() {
    if (othersHash == null) {
      othersHash = program.hashOfOthers();
    }
    return othersHash;
  }

  /** A hash of the file with all that it includes, after a change of how it names its files. */
  public String textHash(UnaryOperator<String> naming) {
    StringBuilder hash =
        new StringBuilder(
            ContentHash.ofBytes(
                naming
                    .apply(CallSequence.unmarked(text(program.instrumentedFile())))
                    .getBytes(StandardCharsets.ISO_8859_1)));
    for (Program.Companion each : program.companions()) {
      String text = ProjectFiles.text(each.instrumentedFile(), StandardCharsets.ISO_8859_1);
      hash.append(ContentHash.ofBytes(naming.apply(text).getBytes(StandardCharsets.ISO_8859_1)));
    }
    return hash.toString();
  }

  @Override
  public String programHash(List<String> clangFlags) {
    ContentHash hash = new ContentHash().add(flags(clangFlags, request.wrap()));
    hash.add(withoutOrigin(program.instrumentedFile()));
    program.companions().forEach(each -> hash.add(withoutOrigin(each.instrumentedFile())));
    return hash.toString();
  }

  /** A preprocessed text without the lines that say where lines come from. */
  private static String withoutOrigin(Path file) {
    return CallSequence.removed(text(file))
        .replace(Barrier.IN_C, Barrier.HASHED)
        .lines()
        .filter(line -> !line.startsWith("# "))
        .collect(Collectors.joining("\n"));
  }

  private static String text(Path file) {
    try {
      return UnhashedText.removed(Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw DiagnosticException.user("file-unreadable", "can't read " + file, "");
    }
  }

  @Override
  public Unit checkable(String function, ShapeOptions shapes, Optional<String> precondition) {
    UnitCode run = run(function, shapes, precondition);
    return new Unit(
        run.module(),
        run.source(),
        run.function(),
        run.variables(),
        run.options(),
        run.precondition().map(Precondition::name),
        Surroundings.ANY);
  }

  @Override
  public List<Assumption> assumptions(
      String function, ShapeOptions shapes, Optional<String> precondition) {
    return VerdictAssumptions.of(run(function, shapes, precondition));
  }

  @Override
  public Optional<Certificate.Invariant> invariant(
      Unit unit,
      ShapeOptions shapes,
      Optional<String> precondition,
      List<Target> targets,
      Budget budget) {
    return InvariantHints.of(
        run(unit.function().name(), shapes, precondition),
        unit.surroundings(),
        targets,
        ClangEngine::solver,
        budget);
  }

  private UnitCode run(String function, ShapeOptions shapes, Optional<String> precondition) {
    if (EntryKind.of(function).isAnyState()) {
      return units
          .anyState(EntryKind.of(function).unit())
          .orElseThrow(
              () ->
                  DiagnosticException.user(
                      "function-not-callable",
                      "the function has no entry for arbitrary member values",
                      ""));
    }
    return units.of(
        EntryKind.of(function).unit(),
        EntryKind.of(function).calls(),
        EntryKind.of(function).readsVolatile(),
        shapes,
        precondition);
  }

  /**
   * Checks that tests can call a function.
   *
   * @throws DiagnosticException with the reason, if they cannot
   */
  public void requireCallable(String name) {
    FunctionInfo function = source().function(name).orElseThrow();
    loaded.requireEntries(name, request.entries());
    String obstacle = built().unsupported().get(name);
    if (obstacle != null) {
      throw DiagnosticException.unsupported(
          "function-not-callable", function.where(), obstacle, "");
    }
  }

  @Override
  public Outcome search(Task task) {
    requireCallable(task.function());
    try (NativeRunner runner = runner()) {
      Outcome outcome = new UnitSearches(units, request, solvers, task, runner).run();
      new InputHints(source(), task.function(), task.options()).addTo(task.ledger());
      return outcome;
    }
  }

  /** Takes what searches have found through the simplification of a task. */
  public StrategyResult simplify(Task task, StrategyResult found) {
    try (NativeRunner runner = runner()) {
      return new UnitSearches(units, request, solvers, task, runner).simplified(found);
    }
  }

  /** Whether a function's targets can be proved for any values of its objects' members. */
  public boolean hasAnyState(String function) {
    return units.hasAnyState(function);
  }

  @Override
  public Optional<String> proofObstacle(String function) {
    return units.proofObstacle(function);
  }

  /** Adds such proofs to a ledger. */
  public StrategyResult proveForAnyState(
      String function, Strategy provers, Ledger ledger, Budget budget, Progress progress) {
    AnyStateSearch search = AnyStateSearch.of(units, function).orElseThrow();
    UnitTask.Settings settings = new UnitTask.Settings(0, false, request.wrap());
    return search.prove(search.task(ledger, budget, settings, solvers, progress), provers);
  }

  @Override
  public StrategyResult strengthen(
      Task task, StrategyResult found, SuiteStrengthener.Request wanted, Supplier<Budget> budget) {
    if (found.candidates().stream().noneMatch(each -> each.clean() && !each.nativeOnly())
        || task.budget().cancelled()
        || !UnitSearches.hasTimeToStrengthen(units, task)) {
      return found;
    }
    Module module = mutated.get(task.progress());
    try (NativeRunner runner = runner()) {
      return new UnitSearches(units, request, solvers, task, runner)
          .strengthened(found, wanted, module, program.doubles().stubs(), budget);
    }
  }

  /** All entries through which tests run a function, the simplest first. */
  public List<UnitTask> tasks(Task task, NativeRunner runner) {
    UnitTask direct = new UnitSearches(units, request, solvers, task, runner).direct;
    return units
        .entries(task.function(), task.options().shapes(), task.options().precondition())
        .map(direct::with)
        .toList();
  }

  private static Solver solver(TermContext terms, SolverStatistics statistics) {
    return SolverChain.standard(
        terms, new CadicalSolver(), new BitwuzlaSolver(), new Z3Solver(), statistics);
  }

  /** It has a lock of its own, so that other searches can go on. */
  private Optional<NativeProgram> buildForSearches() {
    synchronized (searchBuildLock) {
      if (builtForSearches == null) {
        builtForSearches = NativeBuild.buildForSearches(replaySource, scratch.path());
      }
      return builtForSearches;
    }
  }

  /**
   * The builds that searches would otherwise wait for within their budgets. They may run at the
   * same time, and should start in this order.
   */
  public List<Runnable> builds() {
    return List.of(this::built, this::buildForSearches);
  }

  /**
   * Builds the mutants, which the first function to be strengthened would otherwise wait for.
   * Returns whether the budget was enough.
   */
  public boolean buildMutants(Optional<Budget> budget, Progress progress) {
    return mutated.buildWithin(budget, progress);
  }

  /** Does without mutants if their build would take longer. Returns whether it does. */
  public boolean omitsMutantsBeyond(long millis) {
    return mutated.omitBeyond(millis);
  }

  ReplaySource replaySource() {
    return replaySource;
  }

  /** The native program, which is built at its first use. */
  synchronized NativeProgram built() {
    if (built == null) {
      requireRunnable(request, scratch.path());
      built = NativeBuild.build(replaySource, scratch.path());
    }
    return built;
  }

  /** The program as the front end made it. */
  public Program program() {
    return program;
  }

  /** What a function's runs execute and use. */
  public UnitCode unit(String function, ShapeOptions shapes) {
    return units.of(function, 1, false, shapes, Optional.empty());
  }

  @Override
  public SeedFit.Fitted inputsOf(Scenario scenario, String function, GenerateOptions options) {
    String reason = "";
    for (Iterator<UnitCode> entries =
            units.entries(function, options.shapes(), options.precondition()).iterator();
        entries.hasNext(); ) {
      InputLayout layout = entries.next().layout(ShapeGuess.FIRST);
      try {
        return new SeedFit.Fitted(
            Optional.of(scenario.restrictedTo(layout, source()).inputs(layout, source())),
            "",
            false);
      } catch (SeedFit.Misfit e) {
        reason = e.getMessage();
      }
    }
    return new SeedFit.Fitted(Optional.empty(), reason, true);
  }

  /** The same of the prepared entries that the function cannot do without. */
  public List<UnitCode> preparedUnits(String function, ShapeOptions shapes) {
    return PreparedUnits.of(function, source()).stream()
        .filter(each -> !each.entry().automatic())
        .map(each -> units.of(each, false, shapes))
        .toList();
  }

  /** Writes the suite of a module, and tries it. */
  public TriedSuite suite(SuiteOrder order, GenerateOptions options) {
    return SuiteMutants.write(suites, program, order, options);
  }

  /** Runs the files of a plain suite on the mutants. Its tests are given in their order. */
  public Map<Integer, MutantRun> runOnMutants(
      SuiteBuild build, Map<String, String> texts, List<String> tests, SuiteUnit unit) {
    return SuiteMutants.run(program, build, texts, tests, unit);
  }

  /** See {@link org.farkas.job.UnitOutcome#draft}. */
  public Optional<Delivered> draft(Supplier<SuiteOrder> order, GenerateOptions options) {
    return suites.draft(order, options);
  }

  @Override
  public Collection<Path> userFiles() {
    return program.userFiles();
  }

  @Override
  public void keepMutants(Predicate<Mutant> wanted) {
    mutated.keepOnly(wanted);
  }

  /** What the user should know about the format of the suites before a run. */
  public Optional<String> projectRemark(GenerateOptions options, String file) {
    return suites.projectRemark(options, file);
  }

  /** What a test can assert beyond the values of a native run. */
  public Observation observe(InputVector inputs, long maxInstructions) {
    // A new machine would decode the same functions again.
    Machine machine = Optional.ofNullable(idleMachines.poll()).orElseGet(this::machine);
    Observation seen = machine.observe(inputs, maxInstructions);
    idleMachines.add(machine);
    return seen;
  }

  @Override
  public Machine machine() {
    MachineOptions options = MachineOptions.DEFAULT.withWrap(request.wrap());
    Machine machine =
        new Machine(program.module(), source(), Simplifications.newContext(), options);
    if (listsVariableWrites) {
      machine.listVariableWrites();
    }
    return machine;
  }

  /** Lets later runs and tests check the order of writes to volatile variables. */
  public void listVariableWrites() {
    listsVariableWrites = true;
  }

  @Override
  public StubFailures stubFailures() {
    return new StubFailures(program.module(), source());
  }

  @Override
  public CallGraph calls() {
    return calls;
  }

  @Override
  public void close() {
    servers.close();
    scratch.close();
  }
}
