package org.farkas.app.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.board.Boards;
import org.farkas.app.c.WarmUp;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.project.buildsystem.BuildRequest;
import org.farkas.app.project.callees.Callees;
import org.farkas.app.project.callees.ProjectCode;
import org.farkas.app.project.library.Libraries;
import org.farkas.app.project.library.LibraryOptions;
import org.farkas.app.project.library.MeasuredFiles;
import org.farkas.app.project.module.ExclusiveHeaders;
import org.farkas.app.project.module.MeasuredModule;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.module.UnfinishedRun;
import org.farkas.app.project.scope.IncludedSources;
import org.farkas.app.project.scope.InstanceCensus;
import org.farkas.app.project.scope.ModuleScope;
import org.farkas.app.project.scope.UnreachedHeaders;
import org.farkas.app.project.sources.HeaderPlaces;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.sources.SuiteNames;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.project.store.StoredModules;
import org.farkas.app.run.ExtraSuite;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.scan.HeaderText;
import org.farkas.job.ExitStatus;
import org.farkas.job.Suggestions;
import org.farkas.job.UserInterface;
import org.farkas.job.existing.Measurement;
import org.farkas.job.output.ConflictMarkers;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.Cluster;
import org.farkas.job.project.FileFilter;
import org.farkas.job.project.Project;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.BuildReport;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.farkas.report.Untested;
import org.farkas.testcase.recorded.RecordedCalls;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A C or C++ code base with the user's options, as {@link ProjectJob} takes it.
 *
 * <p>The file is long because it implements all of {@link Project}, and its modules share its
 * state.
 */
@NullMarked
public final class CProject implements Project, AutoCloseable {

  final ProjectLayout layout;
  final ProjectOptions options;
  final UserInterface user;
  final EditableFiles files;
  final List<String> excludes;

  /** The options of a source file. */
  final Function<Path, ModuleOptions> optionsOf;

  final LinkedFiles linked;
  final HeaderOwners headerOwners;
  final HeaderPlaces headerPlaces;

  /** The functions of headers that a module has claimed, by place and name. */
  final Set<String> headerFunctions = ConcurrentHashMap.newKeySet();

  final ProjectInventory inventory;

  /** By source file, its configurations that are not tested. */
  private final Map<Path, List<Untested>> otherConfigurations = new ConcurrentHashMap<>();

  /** The project's own tests run outside the total budget. */
  private final long ownTestsMillis;

  private Comparator<Source> order = (_, _) -> 0;
  final FileFilter filter;

  /** The {@link #furtherBuilds} before the run. */
  private List<SuiteBuild> buildsBefore = List.of();

  private final Optional<Measurement> measurement;
  final List<ModuleSource> chosen;
  final List<ModuleSource> all;
  private List<CModule> modules;

  /** The modules, also those that define none of the {@link #functions}. */
  private List<CModule> inScope = List.of();

  /** The values of {@code --function}; empty if all functions are tested. */
  final List<String> functions;

  private final Path path;
  private @Nullable StoredModules stored;
  private final Set<Path> sources;

  /** Where headers are looked for; empty if the user names a single source file. */
  final Optional<Path> tree;

  private LinkedFiles.@Nullable Shared shared;
  private LibraryOptions libraryOptions = LibraryOptions.OFF;
  private volatile Optional<Libraries.Result> libraries = Optional.empty();

  /** Present if library suites can stand for the files that are not opened. */
  volatile Optional<MeasuredModules> measured = Optional.empty();

  /**
   * Which files make the project.
   *
   * @param path a compilation database, a folder or a file
   * @param functions as the user names them; empty for all
   */
  public record Selection(
      Path path,
      List<String> includes,
      List<String> excludes,
      List<String> also,
      BuildRequest build,
      Callees callees,
      List<String> functions) {

    /** Whether it is a source file, and nothing remains to be chosen. */
    public boolean isOneFile() {
      return isSourceFile() && includes.isEmpty() && excludes.isEmpty();
    }

    /** Whether it is a {@code .h} file of C++, which only a generated source file can compile. */
    public boolean needsHost() {
      return HeaderLibrary.isCppHeader(path);
    }

    boolean isSourceFile() {
      return !Files.isDirectory(path) && !ProjectSources.isDatabase(path);
    }
  }

  /**
   * Finds the project's files, and measures its own tests if the options ask for that.
   *
   * @throws DiagnosticException if there are none, or the output folder cannot be written
   */
  public CProject(
      Selection selection,
      ProjectOptions options,
      Function<Path, ModuleOptions> optionsOf,
      UserInterface user,
      Budget whole) {
    ConflictMarkers.requireNone(options.out());
    OutputFolder out = new OutputFolder(options.out(), "", true);

    this.inventory =
        new ProjectInventory(
            selection,
            options.out(),
            out,
            file -> optionsOf.apply(file).general().source().clangFlags(),
            options.existing().isPresent(),
            user,
            whole);
    this.options = options;
    this.functions = selection.functions();
    this.path = selection.path();
    this.filter = inventory.filter;
    long startMillis = whole.nowMillis();
    ChosenModules choice = ChosenModules.of(selection, inventory, options, user, whole);
    this.ownTestsMillis = choice.own().isPresent() ? whole.nowMillis() - startMillis : 0;
    ProjectSources found = choice.sources();
    Optional<OwnTests> own = choice.own();
    this.chosen = choice.modules();
    this.layout = new ProjectLayout(found.root(), out);

    this.user = user;
    this.measurement = own.map(OwnTests::measurement);
    RecordedCalls calls = own.map(OwnTests::calls).orElseGet(RecordedCalls::new);
    Map<Path, Set<Path>> exclusive = ExclusiveHeaders.of(found, chosen, selection.isSourceFile());
    this.optionsOf =
        file -> {
          ModuleOptions all =
              optionsOf
                  .apply(file)
                  .withExisting(measurement, libraries.map(Libraries.Result::credit), calls);
          Set<Path> files = exclusive.get(found.root().relativize(file).normalize());
          return files == null ? all : ExclusiveHeaders.add(all, files);
        };
    this.excludes = selection.excludes();
    this.files = new EditableFiles(options.out(), options.force());
    this.sources = found.files().stream().map(ModuleSource::file).collect(Collectors.toSet());
    this.linked =
        LinkedFiles.of(
            layout,
            new ProjectCode(
                layout.root(),
                found.files().stream().filter(inventory::isLinkable).toList(),
                options.cores()),
            selection.callees(),
            user);
    this.all = found.files();
    this.modules = chosen.stream().map(each -> new CModule(this, each)).toList();
    this.headerOwners = new HeaderOwners(filter, chosen, found.files());
    this.headerPlaces = new HeaderPlaces(layout.root());
    this.tree = tree(selection.path());
    noteRenamed(chosen);
  }

  @Override
  public Comparator<Source> runOrder() {
    return order;
  }

  /** Whether the build also compiles a module to other code. */
  boolean hasOtherConfigurations(ModuleSource source) {
    return !otherConfigurations
        .computeIfAbsent(source.file(), _ -> inventory.otherConfigurations(source))
        .isEmpty();
  }

  @Override
  public BuildReport build() {
    Set<Path> read = new HashSet<>();
    modules.forEach(each -> each.scope().read().forEach(file -> read.add(Path.of(file))));
    read.removeIf(file -> root().resolve(file).normalize().startsWith(layout.resolve("")));
    return inventory.report(chosen, read);
  }

  @Override
  public Optional<Measurement> measurement() {
    return measurement;
  }

  /** Sources outside the project's own folder move the root up, but bring no other headers in. */
  private Optional<Path> tree(Path given) {
    if (!Files.isDirectory(given) && !ProjectSources.isDatabase(given)) {
      return Optional.empty();
    }
    Path home = ProjectSources.home(given);
    boolean hasSources =
        home.startsWith(layout.root())
            && sources.stream().anyMatch(each -> layout.root().resolve(each).startsWith(home));
    return Optional.of(hasSources ? home : layout.root());
  }

  private void noteRenamed(List<ModuleSource> chosen) {
    List<String> renamed =
        chosen.stream()
            .filter(
                each -> !each.name().equals(ProjectSources.identifier(each.file().getFileName())))
            .map(each -> each.file() + " gets test_" + each.name())
            .toList();
    if (!renamed.isEmpty()) {
      user.note(
          "files with the same name get suites named after their folders: "
              + Suggestions.listing(renamed));
    }
  }

  /** Runs the project, and first its libraries. */
  public ProjectJob.Outcome run(LibraryOptions wishes, Budget whole) {
    libraryOptions = wishes;
    return run(whole);
  }

  /** Runs the project. */
  public ProjectJob.Outcome run(Budget whole) {
    nameModules();
    buildsBefore = furtherBuilds();
    boolean isFirst = modules.stream().anyMatch(CModule::mayWait);
    return isFirst ? WarmUp.during(() -> runModules(whole)) : runModules(whole);
  }

  private ProjectJob.Outcome runModules(Budget whole) {
    inScope = modules;
    if (!functions.isEmpty()) {
      modules = FunctionFiles.of(this, path, functions);
      if (whole.cancelled()) {
        throw DiagnosticException.resources("interrupted", "interrupted while reading a file", "");
      }
      inScope.stream().filter(it -> !modules.contains(it)).forEach(CModule::release);
    }
    if (options.onlyMeasures()) {
      return new ProjectJob(this, options, user, whole).run();
    }

    try (ExecutorService threads = Executors.newFixedThreadPool(options.cores())) {
      modules.forEach(each -> each.earlier.startCommittedSuite(whole, threads));
      // A check reads the sources meanwhile, unless that writes wrappers which suites compile.
      if (options.writesSuites() || Files.exists(layout.resolve("generated/linked"))) {
        modules.forEach(it -> it.earlier.judged());
      }
      return runJob(options.after(whole.elapsedMillis() - ownTestsMillis, user::note), whole);
    }
  }

  private ProjectJob.Outcome runJob(ProjectOptions given, Budget whole) {

    // Suites are tried in the tests folder, so the headers must be there first.
    ExitStatus header =
        options.writesSuites() ? new BuildFiles(this).writeHeaders() : ExitStatus.DECIDED;
    long startMillis = whole.nowMillis();
    libraries = ProjectLibraries.run(this, libraryOptions, given.ofFunctions(functions), whole);
    measured =
        libraries
            .filter(
                it ->
                    functions.isEmpty()
                        && !it.models().all().isEmpty()
                        && MeasuredModule.suffices(
                            modules.getFirst().options().general().criterion()))
            .map(it -> new MeasuredModules(this, it.models()));
    ProjectOptions left =
        given.without(whole.nowMillis() - startMillis, hasResults() && given.cluster().isEmpty());
    order = ModuleOrder.of(modules, layout, left);
    ProjectJob.Outcome outcome = new ProjectJob(this, left, user, whole).run();
    ExitStatus status = outcome.status().and(header);
    for (DiagnosticException each :
        whole.cancelled()
            ? List.<DiagnosticException>of()
            : ProjectLibraries.installErrors(libraryOptions, options, libraries())) {
      status = status.and(user.failed("", each));
    }
    if (outcome.report().failures().isEmpty() && !whole.cancelled()) {
      UnusedRequests.noteUnknownAllocators(this, sources);
      for (DiagnosticException each : UnusedRequests.of(modules)) {
        status = status.and(user.failed("", each));
      }
    }
    return new ProjectJob.Outcome(outcome.report(), status);
  }

  /** Names the suites, moves the results of renamed modules, and undoes unfinished counted runs. */
  private void nameModules() {
    Set<String> names = new HashSet<>();
    List<ModuleSource> own =
        tree.isEmpty() ? chosen.stream().map(this::amongStored).toList() : chosen;
    Stream.concat(all.stream(), own.stream()).forEach(each -> names.add(each.name()));
    List<ModuleSource> named =
        new SuiteNames(layout.root(), options.out()).of(own, names, user::note);

    stored =
        new StoredModules(
            layout,
            named.stream()
                .collect(
                    Collectors.toMap(ModuleSource::file, ModuleSource::name, (first, _) -> first)));
    if (options.deterministic() && !options.onlyMeasures()) {
      named.forEach(each -> UnfinishedRun.undo(layout, each.name()));
    }
    modules = named.stream().map(each -> new CModule(this, each)).toList();
  }

  /** A run of one file does not see the others, which may have its name. Their records do. */
  private ModuleSource amongStored(ModuleSource module) {
    Path file = layout.root().resolve(module.file());
    Map<String, Path> recorded = RecordFile.sources(options.out());
    String name =
        Stream.concat(
                recorded.keySet().stream().filter(it -> file.equals(recorded.get(it))),
                Stream.concat(
                        Stream.of(module.name(), ProjectSources.identifier(module.file())),
                        Stream.iterate(2, number -> number + 1).map(it -> module.name() + "_" + it))
                    .filter(it -> !recorded.containsKey(it) || !Files.exists(recorded.get(it))))
            .findFirst()
            .orElseThrow();
    return new ModuleSource(name, module.file(), module.flags());
  }

  @Override
  public List<ModuleReport.Change> orphanedTests() {
    if (options.onlyMeasures() || !functions.isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            modules.stream().flatMap(each -> each.store.orphanedTests().stream()),
            Objects.requireNonNull(stored).deleteOrphans(options, files, user::note).stream())
        .toList();
  }

  @Override
  public List<LibraryReport> libraries() {
    return libraries.map(Libraries.Result::finalReports).orElse(List.of());
  }

  @Override
  public boolean hasResults() {
    return measured.isPresent() && libraries().stream().anyMatch(it -> !it.passed().isEmpty());
  }

  @Override
  public List<ModuleReport> otherModules(boolean lacksTime) {
    if (!functions.isEmpty()) {
      return List.of();
    }
    Set<String> seen = new HashSet<>();
    modules.forEach(it -> seen.addAll(it.scope().unclaimed().keySet()));
    return measured
        .orElseGet(() -> new MeasuredModules(this, new MeasuredFiles()))
        .ofHeaders(seen, lacksTime);
  }

  /** Whether a file, named from the root, has a match; false if it cannot be read. */
  boolean mentions(Path file, Pattern pattern) {
    return pattern.matcher(HeaderText.of(layout.root().resolve(file)).text()).find();
  }

  /** What the executors of a campaign need to link modules. */
  synchronized LinkedFiles.Shared shared() {
    if (shared == null) {
      shared = linked.share();
    }
    return shared;
  }

  @Override
  public void close() {
    modules.forEach(CModule::release);
    linked.close();
  }

  /** After a run with stubs, suggests {@code --callees auto} if it may cover more. */
  public Optional<String> advice() {
    List<String> stubs =
        modules.stream().flatMap(each -> each.obstructingStubs().stream()).distinct().toList();
    return stubs.isEmpty() || !options.writesSuites() || linked.callees().links()
        ? Optional.empty()
        : Optional.of(
            "Try --callees auto: uncovered code calls stubs that it would replace (%s)."
                .formatted(Suggestions.listing(stubs)));
  }

  /** Suggests the framework of the project's own tests, if none is chosen and no suite has it. */
  public Optional<String> frameworkAdvice() {
    List<SuiteBuild> suites = modules.stream().flatMap(it -> it.store.build().stream()).toList();
    return suites.isEmpty()
            || !options.writesSuites()
            || optionsOf
                .apply(linked.code().root().resolve(chosen.getFirst().file()))
                .general()
                .format()
                .isPresent()
        ? Optional.empty()
        : linked
            .code()
            .usage
            .framework()
            .filter(
                name ->
                    suites.stream().noneMatch(it -> it.framework().equals(name))
                        && (name.matches("googletest|catch2|doctest")
                            || suites.stream().anyMatch(it -> !it.cpp())))
            .map(
                "The project's tests use %1$s. For suites like them, pass --framework %1$s."
                    ::formatted);
  }

  /** The compilers of the suites, with their versions. */
  public List<String> compilers() {
    return modules.stream()
        .flatMap(it -> it.store.build().stream())
        .map(it -> it.needsClang() ? "clang" : it.hostCompiler(it.cpp()))
        .distinct()
        .map(
            it ->
                Optional.of(Boards.compiler(it, Path.of("")).version())
                    .filter(version -> !version.isEmpty())
                    .orElse(it))
        .toList();
  }

  /** Whether the build compiles a file for another processor. */
  public boolean isCrossCompiled() {
    return modules.stream().anyMatch(CModule::isCrossCompiled);
  }

  List<CModule> chosen() {
    return modules;
  }

  @Override
  public boolean isFiltered() {
    return !functions.isEmpty();
  }

  @Override
  public Path root() {
    return layout.root();
  }

  @Override
  public List<Source> modules() {
    return List.copyOf(modules);
  }

  @Override
  public void readOn(Cluster cluster, Budget whole) {
    ClusterReading.run(this, cluster, whole);
  }

  @Override
  public List<Untested> untested() {
    if (!functions.isEmpty()) {
      return modules.stream()
          .flatMap(
              it ->
                  Stream.concat(
                      it.untestedInResult(),
                      otherConfigurations.getOrDefault(Path.of(it.file()), List.of()).stream()))
          .toList();
    }
    List<Untested> untested = new ArrayList<>();
    Set<String> accounted = new HashSet<>(headerFunctions);
    Set<Path> read = new HashSet<>();
    for (CModule module : modules) {
      ModuleScope scope = module.scope();
      scope.untested().stream().filter(each -> !untested.contains(each)).forEach(untested::add);
      untested.addAll(otherConfigurations.getOrDefault(Path.of(module.file()), List.of()));
      scope
          .unclaimed()
          .forEach(
              (key, function) -> {
                if (headerOwners.isSelected(Path.of(function.file()))
                    && measured.filter(it -> it.hasReported(key)).isEmpty()
                    && accounted.add(key)) {
                  untested.add(function);
                }
              });
      scope.read().forEach(each -> read.add(Path.of(each)));
    }
    untested.addAll(inventory.otherSources(read));
    untested.addAll(IncludedSources.uncounted(modules.stream().map(CModule::scope).toList()));
    measured.ifPresent(it -> untested.addAll(it.unmarkedBesides(untested)));
    measured.ifPresent(it -> read.addAll(it.headers));
    List<String> system = modules.stream().flatMap(CModule::systemFolders).distinct().toList();
    Predicate<Path> chosen =
        file -> filter.takes(file) && system.stream().noneMatch(file::startsWith);
    tree.stream()
        .map(
            folder ->
                new UnreachedHeaders(layout.root(), layout.resolve(""), folder, sources, chosen))
        .flatMap(headers -> headers.besides(read).stream())
        .map(
            each ->
                Untested.ofFile(
                    each.toString(), "it defines functions, but no tested file includes it"))
        .forEach(untested::add);
    return untested;
  }

  @Override
  public Predicate<String> testsAllInstances(Set<String> failed) {
    // A single file says nothing about the other users of its headers.
    if (tree.isEmpty() || !functions.isEmpty()) {
      return _ -> false;
    }
    Set<Path> untested = new HashSet<>(sources);
    modules.forEach(each -> untested.remove(Path.of(each.file())));
    failed.forEach(each -> untested.add(Path.of(each)));
    return new InstanceCensus(
        layout.root(), untested, modules.stream().map(CModule::scope).toList(), headerFunctions);
  }

  @Override
  public String portable(String message) {
    return layout.portable(message);
  }

  @Override
  public ExitStatus finish(ProjectReport report) {
    if (!options.writesSuites()) {
      return ExitStatus.DECIDED;
    }
    List<SuiteBuild> builds = new ArrayList<>();
    inScope.forEach(each -> builds.addAll(each.store.build()));
    builds.addAll(Objects.requireNonNull(stored).otherBuilds(filter::excludes));
    builds.addAll(furtherBuilds());
    boolean needed =
        measurement.isEmpty() || report.totals().open() + report.totals().notInSuite() > 0;
    return new BuildFiles(this)
        .write(
            Stream.concat(Objects.requireNonNull(stored).builds().stream(), buildsBefore.stream())
                .toList(),
            builds,
            needed);
  }

  /** The builds of the library suites and the extra suites. */
  private List<SuiteBuild> furtherBuilds() {
    return Stream.concat(
            ProjectLibraries.builds(this).stream(),
            ExtraSuite.in(layout.resolve("")).stream().map(ExtraSuite::buildFromTests))
        .toList();
  }

  /** The committed files of a module; empty before the run. */
  Optional<CommittedModule> committed(ModuleSource source) {
    return stored == null ? Optional.empty() : stored.of(source.file());
  }

  /** Writes files of the tests folder; an edited one is reported and stops no other. */
  ExitStatus write(List<OutputFile> outputs) {
    ExitStatus status = ExitStatus.DECIDED;
    for (DiagnosticException refusal : files.write(outputs)) {
      status = user.failed("", refusal);
    }
    return status;
  }

  /**
   * Whether the functions of an included file count. A module that is also included counts by
   * itself.
   */
  boolean isOwnHeader(Path file) {
    return !file.startsWith("..") && !filter.excludes(file) && !isSource(file);
  }

  /** Whether a file, named from the root, is compiled by itself. */
  boolean isSource(Path file) {
    return sources.contains(file);
  }
}
