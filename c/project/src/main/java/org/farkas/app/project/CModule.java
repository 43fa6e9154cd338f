package org.farkas.app.project;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.ModuleStore.Claim;
import org.farkas.app.project.callees.LinkWrappers;
import org.farkas.app.project.module.MeasuredModule;
import org.farkas.app.project.module.ModuleCosts;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.module.ModuleRun;
import org.farkas.app.project.module.OpenModule;
import org.farkas.app.project.scope.ModuleScope;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Activity;
import org.farkas.base.Deadline;
import org.farkas.base.DebugLog;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.farkas.job.ExitStatus;
import org.farkas.job.project.Parcel;
import org.farkas.job.project.Project;
import org.farkas.job.queue.QueuedFile;
import org.farkas.model.DecisionModel;
import org.farkas.report.ModuleReport;
import org.farkas.report.Untested;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One C or C++ file of a project: reused if nothing has changed, else opened, searched and written.
 */
@NullMarked
final class CModule implements Project.Source {
  private final CProject project;
  private final ModuleSource source;
  private final ProjectLayout layout;
  private final Optional<ModuleState> stored;
  final ModuleStore store;
  final EarlierRun earlier;
  private volatile ModuleScope scope = new ModuleScope(List.of(), Map.of(), List.of());

  private volatile boolean postponed;

  /** The shown names of the functions in its new result. */
  private volatile Set<String> counted = Set.of();

  /** Stubs that {@code --callees auto} would replace in functions with uncovered targets. */
  private volatile List<String> obstructingStubs = List.of();

  /** In a campaign, what an executor has read. */
  private Optional<Supplier<String>> answer = Optional.empty();

  private final AtomicReference<@Nullable Read> ahead = new AtomicReference<>();

  /**
   * The file before it has claimed any function.
   *
   * @param before the hash of its text; an edit during the run is thus noticed by the next one
   */
  private record Read(
      ModuleOptions options, Map<String, String> before, Optional<LinkedFiles.Opened> opened) {}

  CModule(CProject project, ModuleSource source) {
    this.project = project;
    this.source = source;
    this.layout = project.layout;
    this.stored = ModuleState.read(layout.resolve(ProjectLayout.module(source.name())));
    this.store = new ModuleStore(project, source, stored);
    this.earlier = new EarlierRun(project, source, stored, store);
  }

  @Override
  public String file() {
    return source.file().toString();
  }

  @Override
  public long weight() {
    return absoluteFile().toFile().length();
  }

  @Override
  public long compileMillis() {
    return needsNoSearch() || stored.filter(each -> each.hasSameSources(layout.root())).isPresent()
        ? 0
        : ModuleCosts.of(Language.of(source.file())).compileMillis(weight())
            + project.measured.map(it -> it.headerMillis(source.file())).orElse(0L);
  }

  @Override
  public boolean mayWait() {
    return project.options.writesSuites() && isNew() && project.functions.isEmpty();
  }

  private boolean isNew() {
    return stored.filter(it -> !it.settings().equals(MeasuredModule.SETTINGS)).isEmpty()
        && project.committed(source).isEmpty();
  }

  /** Whether library tests cover all of a file that has no suite of its own. */
  private boolean needsNoSearch() {
    return project.measured.filter(it -> isNew() && it.isComplete(source.file())).isPresent()
        && requestedInstances().isEmpty()
        && (Language.of(source.file()) == Language.CPP || !project.hasOtherConfigurations(source));
  }

  /** The values of {@code --instantiate}, which only a search of the file itself can satisfy. */
  private List<String> requestedInstances() {
    return Language.of(source.file()).has(Language.Trait.TEMPLATES)
        ? options().general().source().entries().cpp().instantiate()
        : List.of();
  }

  /** What library tests leave of it, if they have measured it. */
  Optional<Integer> targetsLeft() {
    return project.measured.flatMap(it -> it.targetsLeft(source.file()));
  }

  @Override
  public Optional<Project.Done> unopened() {
    project.linked.readings.release(absoluteFile());
    Optional<ModuleReport> report =
        project.measured.flatMap(it -> it.of(source.file(), source.name()));
    if (report.isPresent()) {
      scope = new ModuleScope(List.of(file()), Map.of(), List.of());
    }
    postponed = !requestedInstances().isEmpty();
    if (!postponed && project.measured.filter(it -> it.hasHeadersOf(source.file())).isPresent()) {
      return Optional.of(new Project.Done(Optional.empty(), ExitStatus.DECIDED));
    }
    return report.map(it -> ModuleStore.done(it, ExitStatus.DECIDED));
  }

  /** Whether a later run must tell which values of {@code --instantiate} it uses. */
  boolean hasPostponedRequests() {
    return postponed;
  }

  /** Only a file with a suite counts, because its flags can be read. */
  boolean isCrossCompiled() {
    return !store.build().isEmpty() && CrossTarget.of(source.flags()).isPresent();
  }

  List<String> obstructingStubs() {
    return obstructingStubs;
  }

  Stream<String> systemFolders() {
    return ModuleFunctions.systemFolders(source);
  }

  /** What it has seen and not tested so far. */
  ModuleScope scope() {
    return scope;
  }

  /** The code without targets in the functions that it has tested in this run. */
  Stream<Untested> untestedInResult() {
    return scope.untested().stream().filter(it -> counted.contains(it.function()));
  }

  ModuleOptions options() {
    return project.optionsOf.apply(absoluteFile());
  }

  /** Whether the text of the file has a match; false if it cannot be read. */
  boolean mentions(Pattern pattern) {
    return project.mentions(source.file(), pattern);
  }

  /**
   * Reads the file before its turn, and keeps it until {@link #release}. Empty without functions.
   */
  Optional<DecisionModel> readEarly() {
    if (ahead.get() == null) {
      project.user.status(file(), "reading " + file());
      ahead.set(read(options()));
    }
    return Objects.requireNonNull(ahead.get()).opened().map(it -> it.engine().source());
  }

  /** Checks the options of the named functions, after {@link #readEarly}. */
  void checkOptions() {
    Read read = Objects.requireNonNull(ahead.get());
    ModuleTask.checkNamed(read.opened().orElseThrow(), read.options(), layout);
  }

  /** Asks the library search to share its reading of a C file that this process will open. */
  void expectReading() {
    if (Language.of(source.file()) == Language.C
        && project.options.cluster().isEmpty()
        && project.linked.candidates().isEmpty()
        && project.functions.isEmpty()
        && !earlier.isSkipped()
        && stored.filter(it -> it.hasSameSources(layout.root())).isEmpty()) {
      project.linked.readings.expect(
          absoluteFile(), () -> request().program().request(layout.root(), options()));
    }
  }

  private Path absoluteFile() {
    return layout.root().resolve(source.file());
  }

  /** Closes the file if it was read before its turn, and has not been opened since. */
  void release() {
    project.linked.readings.release(absoluteFile());
    Optional.ofNullable(ahead.getAndSet(null))
        .flatMap(Read::opened)
        .ifPresent(LinkedFiles.Opened::close);
  }

  ModuleRequest request() {
    return request(options());
  }

  ModuleRequest request(ModuleOptions options) {
    return new ModuleRequest(project, source, options);
  }

  /** Whether it must be read again, whatever functions other modules claim. */
  boolean hasChanged() {
    if (needsNoSearch() || earlier.isSkipped()) {
      return false;
    }
    ModuleOptions options = options();
    return earlier.unchanged(options, earlier.settings(options)).isEmpty();
  }

  /** Takes what an executor answers to its {@link ModuleRequest#program}. */
  void take(Supplier<String> read) {
    answer = Optional.of(read);
  }

  @Override
  public Project.Opened open() {
    if (earlier.isSkipped()) {
      return _ -> unopened().orElse(new Project.Done(Optional.empty(), ExitStatus.DECIDED));
    }
    if (needsNoSearch()) {
      return _ -> unopened().orElseThrow();
    }
    ModuleOptions options = options();
    String settings = earlier.settings(options);
    Optional<ModuleState> reusable =
        earlier.unchanged(options, settings).filter(earlier::hasSameHeaderFunctions);
    Optional<ModuleScope> storedScope =
        reusable.flatMap(
            _ -> ModuleScope.read(layout.resolve(ProjectLayout.module(source.name()))));
    if (reusable.isEmpty() || storedScope.isEmpty()) {
      return project.options.cluster().isPresent()
          ? portable(options, settings)
          : compile(options, settings);
    }
    scope = storedScope.get();
    project.headerFunctions.addAll(reusable.get().headerFunctions().keySet());
    reusable.get().outputs().stream()
        .filter(project.files::isEdited)
        .forEach(path -> project.user.note(path + " was edited and is not overwritten"));
    return _ -> ModuleStore.done(reusable.get().report().reused(), ExitStatus.DECIDED);
  }

  /** The answers are kept, because the module may be opened again after it has claimed. */
  private Predicate<FunctionInfo> claimable() {
    Predicate<FunctionInfo> now = ModuleFunctions.mayClaim(project, source);
    Map<String, Boolean> known = new ConcurrentHashMap<>();
    return function -> known.computeIfAbsent(function.name(), _ -> now.test(function));
  }

  @Override
  public Runnable readAhead() {
    if (ahead.get() == null && hasChanged()) {
      DebugLog.log("reading %s ahead", file());
      ahead.set(read(options()));
    }
    return this::release;
  }

  private Read read(ModuleOptions given) {
    // The committed suite may test any function of the file.
    boolean onlyNamed =
        !given.general().functions().isEmpty() && project.committed(source).isEmpty();
    Predicate<FunctionInfo> named = given.general().source().entries().wanted();
    ModuleOptions options =
        given.only(
            given.general().functions().isEmpty()
                ? claimable()
                : onlyNamed ? named : named.or(claimable()));
    try (var _ = Activity.READING.start()) {
      return new Read(
          options, ModuleState.hashes(List.of(file()), layout.root()), request(options).open());
    } finally {
      project.linked.readings.release(absoluteFile());
    }
  }

  private Project.Opened compile(ModuleOptions given, String settings) {
    Read read = Optional.ofNullable(ahead.getAndSet(null)).orElseGet(() -> read(given));
    ModuleOptions options = given.with(read.options().general().source());
    Optional<LinkedFiles.Opened> opened = read.opened();
    if (opened.isEmpty()) {
      return withoutFunctions();
    }
    LinkedFiles.Opened linked = opened.get();
    try {
      ModuleSurvey survey =
          ModuleSurvey.of(linked, options.general(), layout.root(), UnaryOperator.identity());
      DecisionModel model = linked.engine().source();
      Set<String> executed =
          options.existing().map(each -> each.of(model).functions(model)).orElse(Set.of());
      Claim claim = claim(survey, read.before(), settings, executed);
      OpenModule module =
          ModuleTask.checked(linked, options, claim.seen().names, layout, project.user);

      return time -> {
        Optional<ModuleRun.Result> first;
        try (linked) {
          first = new ModuleRun(module, project.options, time, earlier.judged()).run();
        }
        if (first.isEmpty()) {
          return new Project.Done(Optional.empty(), ExitStatus.INTERRUPTED);
        }
        StubFallback fallback =
            new StubFallback(project.linked, layout, project.options, options, claim.seen().names);
        return write(
            fallback.after(linked, first.get(), earlier.judged().isPresent(), time),
            linked.program(),
            claim);
      };
    } catch (RuntimeException | Deadline.Passed e) {
      linked.close();
      throw e;
    }
  }

  /** The module in a campaign. The driver reads it only if no executor has. */
  private Project.Opened portable(ModuleOptions options, String settings) {
    Optional<ReadTask.Result> found =
        answer
            .flatMap(each -> ClusterReading.result(each, ReadTask.Result.class))
            .or(() -> request(options).open().map(module -> readHere(module, options)));
    if (found.isEmpty()) {
      return withoutFunctions();
    }
    ReadTask.Result read = found.get();
    if (!earlier.hasPassed() || store.hasTeamText() || !store.extraPaths().isEmpty()) {
      return compile(options, settings); // only the driver has the team's headers
    }
    LinkWrappers.write(read.program().link().texts(), layout.root());
    return new Project.Portable() {
      @Override
      public Project.Done run(QueuedFile file) {
        return compile(options, settings).run(file);
      }

      @Override
      public Parcel pack() {
        Claim claim = claim(read.survey(), Map.of(), settings, Set.of());
        return new ModuleTask(
                read.program(),
                project.shared(),
                claim.seen().names,
                options.settings(),
                read.programHash(),
                earlier.judged().stream().toList(),
                options
                    .library()
                    .map(
                        it ->
                            it.packed(
                                read.files().stream()
                                    .map(Path::of)
                                    .map(Path::normalize)
                                    .collect(Collectors.toSet()),
                                claim.seen().names))
                    .stream()
                    .toList())
            .pack(read, layout, outcome -> write(outcome, read.program(), claim));
      }
    };
  }

  private ReadTask.Result readHere(LinkedFiles.Opened module, ModuleOptions options) {
    try (module) {
      return ReadTask.Result.of(module, options, layout.root(), UnaryOperator.identity());
    }
  }

  private Project.Opened withoutFunctions() {
    store.withoutFunctions();
    scope = ModuleScope.withoutFunctions(file());
    return _ -> new Project.Done(Optional.empty(), ExitStatus.DECIDED);
  }

  private Claim claim(
      ModuleSurvey survey,
      Map<String, String> earlierHashes,
      String settings,
      Set<String> executed) {
    List<String> linkable =
        project.linked.candidates().stream().map(each -> each.file().toString()).toList();
    Map<String, String> inputs = new HashMap<>(ModuleState.hashes(linkable, layout.root()));
    inputs.putAll(survey.hashes());
    inputs.putAll(earlierHashes);
    ModuleFunctions seen = new ModuleFunctions(project, source, survey, executed);
    scope = seen.unfinishedScope();
    return new Claim(seen, settings, inputs, survey.helpedByAuto());
  }

  private Project.Done write(StubFallback.Outcome outcome, ReadTask first, Claim claim) {
    ModuleRun.Result result = outcome.result();
    Optional<StubFallback.Relinked> relinked = outcome.relinked().stream().findFirst();
    relinked.ifPresent(each -> project.linked.writeOnly(each.program()));
    Project.Done done =
        store.store(
            result, relinked.map(each -> claim.relinked(first, each.hashes())).orElse(claim));
    scope = claim.seen().scope();
    counted =
        result.report().functions().stream()
            .map(ModuleReport.FunctionEntry::name)
            .collect(Collectors.toSet());
    obstructingStubs =
        result.report().gaps().stream()
            .filter(gap -> gap.kind().needsJustification())
            .flatMap(gap -> Optional.ofNullable(claim.helpedByAuto().get(gap.function())).stream())
            .toList();
    return done;
  }
}
