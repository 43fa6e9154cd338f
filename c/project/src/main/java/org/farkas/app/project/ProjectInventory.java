package org.farkas.app.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.buildsystem.BuildDescription;
import org.farkas.app.project.buildsystem.BuildDescription.Origin;
import org.farkas.app.project.buildsystem.BuildInspector;
import org.farkas.app.project.scope.FileRoles;
import org.farkas.app.project.scope.LeftOutFiles;
import org.farkas.app.project.scope.OtherConfigurations;
import org.farkas.app.project.scope.SourceScope;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.PlainFolder;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.sources.RecordedFlags;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.app.project.store.StoredModules;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.driver.NotModelled;
import org.farkas.frontend.scan.HeaderText;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.FileFilter;
import org.farkas.report.BuildReport;
import org.farkas.report.BuildReport.Reason;
import org.farkas.report.Untested;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** The files of a project as its build sees them, and which of them a run tests. It parses none. */
@NullMarked
final class ProjectInventory {
  private static final String OTHER_SOURCE =
      "C++ modules, assembly, other languages and sources with unusual suffixes are not supported";

  final ProjectSources sources;

  /** For paths from the root. */
  final FileFilter filter;

  /** The headers that a run tests through hosts, because no source in scope includes them. */
  final List<Path> headerLibrary;

  private final Path home;
  private final SourceScope scope;
  private final PlainFolder tree;
  private final Map<Path, List<SourceFile>> compiled = new LinkedHashMap<>();

  /** The files that are in {@link #sources} only because the project's tests may compile them. */
  private final Set<Path> tentative = new HashSet<>();

  private final Set<Path> guessed = new HashSet<>();
  final CProject.Selection selection;
  private final Function<Path, List<String>> typed;
  private BuildDescription build;

  /**
   * Asks the build.
   *
   * @param results the output folder of earlier runs
   * @param out takes generated files
   * @param typed gives the user's flags for a file, with paths from the working folder
   * @param measures whether the project's own tests will be measured
   */
  ProjectInventory(
      CProject.Selection selection,
      Path results,
      OutputFolder out,
      Function<Path, List<String>> typed,
      boolean measures,
      UserInterface user,
      Budget whole) {
    Path given = selection.path();
    if (!Files.exists(given)) {
      throw DiagnosticException.user("file-missing", "there is no file " + given, "");
    }
    this.selection = selection;
    this.typed = typed;
    this.home = ProjectSources.home(given);
    this.scope =
        new SourceScope(
            home,
            new SourceScope.Globs(
                selection.includes(), selection.excludes(), selection.also(), measures));
    this.tree =
        selection.isSourceFile()
            ? PlainFolder.EMPTY
            : PlainFolder.of(home, ProjectFiles.real(results));
    this.build = describe(new BuildInspector(selection.build(), measures, out, user, whole));
    scope.learn(build.inputs());
    build
        .compilations()
        .forEach(it -> compiled.computeIfAbsent(it.file(), _ -> new ArrayList<>()).add(it));
    compiled.replaceAll((_, all) -> OtherConfigurations.preferred(all));
    List<String> stored = StoredModules.testedFiles(results);
    scope.keep(stored.stream().map(each -> home.resolve(each).normalize()).toList());
    if (selection.isSourceFile()) {
      scope.keep(compiled.keySet());
    }
    if (build.origin() == Origin.NO_BUILD && !measures) {
      scope.markAsExamples(
          HeaderLibrary.programsBeside(
              home,
              tree.files(FileKind.SOURCE).stream().filter(scope::isOwn).toList(),
              headersWithCode(scope::isOwn)));
    }
    keepSomething(measures);
    this.sources = ProjectSources.of(given, files(measures), scope.filter(home), user::note);
    Path root = sources.root();
    scope.keep(stored.stream().map(each -> root.resolve(each).normalize()).toList());
    this.filter = scope.filter(root);
    List<ModuleSource> chosen = sources.chosen(filter);
    chosen.forEach(each -> scope.open(root.resolve(each.file())));
    if (!selection.isSourceFile() && !selection.also().isEmpty()) {
      unusedGlobs().forEach(user::note);
    }
    this.headerLibrary =
        measures || selection.isSourceFile() ? List.of() : headerLibrary(chosen, results);
  }

  /** Beside sources, only C++ headers count that outweigh them, and that none of them includes. */
  private List<Path> headerLibrary(List<ModuleSource> chosen, Path results) {
    if (chosen.stream().anyMatch(it -> targetOf(it).kind() == BuildTarget.Kind.LIBRARY)) {
      return List.of();
    }
    Path root = sources.root();
    List<Path> files =
        chosen.stream()
            .filter(it -> HeaderLibrary.hasCode(root, it))
            .map(ModuleSource::file)
            .toList();
    List<Path> headers =
        HeaderLibrary.headers(sources, files, filter, new OutputFolder(results, "", true));
    List<Path> ofCpp =
        headers.stream().filter(it -> HeaderText.of(root.resolve(it)).needsCpp()).toList();
    boolean outweighs =
        HeaderLibrary.bytes(ofCpp.stream().map(root::resolve).toList())
            > HeaderLibrary.bytes(files.stream().map(root::resolve).toList());
    return chosen.isEmpty() ? headers : outweighs ? ofCpp : List.of();
  }

  private BuildDescription describe(BuildInspector inspector) {
    Path given = selection.path();
    if (Files.isDirectory(given)) {
      List<Path> own = tree.files(FileKind.SOURCE).stream().filter(scope::isOwn).toList();
      return inspector.ofFolder(
          given,
          own,
          () -> HeaderLibrary.bytes(own) <= HeaderLibrary.bytes(headersWithCode(scope::isOwn)));
    }
    if (selection.build().namesBuild()) {
      throw DiagnosticException.user(
          "bad-option",
          "--build, --preset and --cmake-arg need the project's folder, not " + given,
          "name the folder, and choose files with --include");
    }
    return ProjectSources.isDatabase(given)
        ? inspector.ofDatabase(given, home)
        : BuildInspector.ofFile(given);
  }

  /** Finds something to test if the build compiles none of the project's own sources. */
  private void keepSomething(boolean measures) {
    FileFilter chosen = scope.filter(home);
    Predicate<Path> wanted = file -> chosen.takes(home.relativize(file));
    if (compiled.keySet().stream().anyMatch(wanted)) {
      return;
    }
    List<Path> own = tree.files(FileKind.SOURCE).stream().filter(wanted).toList();
    List<Path> headers = headersWithCode(wanted);
    if (own.isEmpty() && headers.isEmpty() && selection.includes().isEmpty() && !measures) {
      // The project consists of what others would leave out, such as examples.
      scope.keep(compiled.isEmpty() ? tree.files(FileKind.SOURCE) : compiled.keySet());
    } else if (build.isComplete()
        && build.origin() != Origin.DATABASE
        && compiled.keySet().stream().noneMatch(scope::isOwn)
        && HeaderLibrary.bytes(own) > HeaderLibrary.bytes(headers)) {
      build =
          build.failing(
              "'%s' compiles none of the project's own sources".formatted(build.taken()),
              "Give a command that does with --build. To use only your own flags, pass --build none"
                  + " and put them after --.");
    }
  }

  private List<Path> headersWithCode(Predicate<Path> wanted) {
    return tree.files(FileKind.HEADER).stream()
        .filter(file -> wanted.test(file) && HeaderText.of(file).hasFunctionBody())
        .toList();
  }

  /** One compilation of each file, with guessed ones for those that the build does not name. */
  private List<SourceFile> files(boolean measures) {
    List<SourceFile> files = new ArrayList<>();
    compiled.values().forEach(each -> files.add(each.getFirst()));
    // With CMake or a database, an include chooses only among the files of the build.
    boolean open = build.origin() != Origin.CMAKE && build.origin() != Origin.DATABASE;
    for (Path file : tree.files(FileKind.SOURCE)) {
      boolean asked = scope.isAdded(file, home) || (open && scope.isIncluded(file, home));
      boolean needed = asked || !build.isComplete();
      if (!compiled.containsKey(file) && (needed || (open && measures))) {
        guessed.add(file);
        files.add(
            new SourceFile(file, home, List.of(), BuildTarget.UNKNOWN).with(_ -> guess(file)));
        if (!needed || (!asked && build.origin() == Origin.COMPONENT)) {
          tentative.add(file);
        }
      }
    }
    return files;
  }

  /** The flags of the nearest compiled file, and the folders that the file's includes need. */
  private List<String> guess(Path file) {
    Language language = Language.of(file);
    List<String> flags = new ArrayList<>();
    compiled.values().stream()
        .map(List::getFirst)
        .filter(each -> Language.of(each.file()) == language)
        .min(Comparator.comparingInt(each -> file.relativize(each.file()).getNameCount()))
        .map(each -> FlagPaths.beneath(each.flags(), each.directory()))
        .ifPresentOrElse(
            flags::addAll,
            () -> flags.addAll(BuildToolchain.impliedFlags(language, typed.apply(file))));
    includeFlags(file).stream().filter(flag -> !flags.contains(flag)).forEach(flags::add);
    if (build.origin() != Origin.NO_BUILD) {
      flags.add(NotModelled.GUESSED);
    }
    return flags;
  }

  private List<String> includeFlags(Path file) {
    List<Path> known =
        new ModuleSource("", file, typed.apply(file))
            .joinedFlags("-I").stream()
                .map(flag -> ProjectFiles.real(Path.of(flag.substring(2))))
                .toList();
    return tree.includeFlags(file, known);
  }

  /** The sources with the flags that the build of the project's tests has used. */
  ProjectSources after(RecordedFlags recorded) {
    if (build.origin() == Origin.DATABASE) {
      return sources;
    }
    boolean any = guessed.removeIf(recorded::has) || !compiled.isEmpty();
    Predicate<Path> unused = file -> any && tentative.contains(file) && !recorded.has(file);
    Path root = sources.root();
    List<ModuleSource> files =
        sources.files().stream().filter(it -> !unused.test(root.resolve(it.file()))).toList();
    // Among several configurations, runs with and without the project's tests choose alike.
    Set<Path> ambiguous =
        files.stream()
            .filter(each -> filter.takes(each.file()) && !otherConfigurations(each).isEmpty())
            .map(each -> root.resolve(each.file()))
            .collect(Collectors.toSet());
    return recorded.appliedTo(new ProjectSources(root, files), ambiguous::contains);
  }

  /** The host of a header. If the build has failed, its flags are guessed. */
  ModuleSource asHost(ModuleSource host) {
    if (build.problem().isEmpty()) {
      return host;
    }
    guessed.add(sources.root().resolve(host.file()));
    List<String> flags =
        Stream.concat(host.flags().stream(), Stream.of(NotModelled.GUESSED)).toList();
    return new ModuleSource(host.name(), host.file(), flags);
  }

  BuildDescription build() {
    return build;
  }

  /** Whether a file with an absolute path is no test or example, and not excluded. */
  boolean isProduct(Path file) {
    return scope.isLinkable(file, sources.root());
  }

  /** Whether modules may be linked with a file. */
  boolean isLinkable(ModuleSource source) {
    return isProduct(sources.root().resolve(source.file()));
  }

  /**
   * The target that a file is compiled for; a library if there is one. A C++ file that several
   * programs share counts as a library.
   */
  BuildTarget targetOf(ModuleSource source) {
    List<BuildTarget> all =
        compiled.getOrDefault(sources.root().resolve(source.file()), List.of()).stream()
            .map(SourceFile::target)
            .distinct()
            .sorted(Comparator.comparing(BuildTarget::kind).thenComparing(BuildTarget::name))
            .toList();
    if (all.size() > 1
        && all.subList(0, 2).stream().allMatch(it -> it.kind() == BuildTarget.Kind.PROGRAM)
        && Language.of(source.file()) == Language.CPP
        && !FileRoles.isEntry(sources.root().resolve(source.file()))) {
      return new BuildTarget("", BuildTarget.Kind.LIBRARY);
    }
    return all.isEmpty() ? BuildTarget.UNKNOWN : all.getFirst();
  }

  /** Whether a file with an absolute path belongs to a copy of another project. */
  boolean isBundled(Path file) {
    return scope.isVendored(file);
  }

  /** The configurations of a module that are not tested. */
  List<Untested> otherConfigurations(ModuleSource source) {
    Path root = sources.root();
    Path file = root.resolve(source.file());
    List<SourceFile> all = compiled.getOrDefault(file, List.of());
    return all.isEmpty()
        ? List.of()
        : OtherConfigurations.of(
            source, all, root, flags -> ModuleRequest.joined(flags, typed.apply(file), file, root));
  }

  /**
   * The sources in scope that Farkas cannot test, such as C++ modules and assembly.
   *
   * @param read the files that the modules were compiled from, named from the root
   */
  List<Untested> otherSources(Set<Path> read) {
    Path root = sources.root();
    Set<Path> built = Set.copyOf(build.otherSources());
    return anyOtherSources()
        .filter(
            file ->
                built.contains(file)
                    || (!build.isComplete() && !read.contains(root.relativize(file))))
        .map(root::relativize)
        .filter(filter::takes)
        .map(file -> Untested.ofFile(file.toString(), OTHER_SOURCE))
        .toList();
  }

  /** Such files of the project, whether or not the build compiles them. */
  private Stream<Path> anyOtherSources() {
    return Stream.concat(build.otherSources().stream(), tree.files(FileKind.OTHER_SOURCE).stream())
        .filter(file -> file.startsWith(sources.root()) && Files.isRegularFile(file))
        .distinct();
  }

  /** A warning for each glob of {@code --also} that matches no file. */
  private List<String> unusedGlobs() {
    List<Path> files =
        Stream.of(FileKind.values())
            .flatMap(kind -> tree.files(kind).stream())
            .map(sources.root()::relativize)
            .collect(Collectors.toCollection(ArrayList::new));
    sources.files().forEach(each -> files.add(each.file()));
    return selection.also().stream()
        .filter(glob -> files.stream().noneMatch(FileFilter.matching(List.of(glob))))
        .map("warning: the pattern '%s' of --also matches no file"::formatted)
        .toList();
  }

  /**
   * What reports say about the build and the scope.
   *
   * @param read the files that the modules were compiled from, named from the root
   */
  BuildReport report(List<ModuleSource> modules, Set<Path> read) {
    Path root = sources.root();
    List<Path> unknown =
        modules.stream().map(each -> root.resolve(each.file())).filter(guessed::contains).toList();
    List<String> flags =
        unknown.stream()
            .flatMap(file -> ProjectSources.portable(includeFlags(file), root, root).stream())
            .distinct()
            .toList();
    boolean counts = build.origin() == Origin.NO_BUILD || build.origin() == Origin.TURNED_OFF;
    return new BuildReport(
        build.taken(),
        build.others(),
        build.problem().map(BuildDescription.Problem::cause).orElse(""),
        build.problem().map(BuildDescription.Problem::advice).orElse(""),
        flags,
        counts
            ? List.of()
            : unknown.stream().map(file -> root.relativize(file).toString()).toList(),
        leftOut(modules, read));
  }

  /** The project's headers with code that only {@code -isystem} keeps out of the run. */
  private Stream<Path> systemHeaders(List<ModuleSource> modules) {
    List<String> folders =
        modules.stream().flatMap(ModuleFunctions::systemFolders).distinct().toList();
    Path root = sources.root();
    return headersWithCode(
            file ->
                folders.stream().anyMatch(root.relativize(file)::startsWith)
                    && filter.takes(root.relativize(file)))
        .stream()
        .map(root::relativize);
  }

  private List<BuildReport.LeftOut> leftOut(List<ModuleSource> modules, Set<Path> read) {
    Path root = sources.root();
    SortedMap<Path, Optional<Reason>> files = new TreeMap<>();
    for (Path file :
        Stream.of(
                tree.files(FileKind.SOURCE).stream(), compiled.keySet().stream(), anyOtherSources())
            .flatMap(each -> each)
            .toList()) {
      Path name = root.relativize(file);
      Reason other = filter.takes(name) ? Reason.NOT_COMPILED : Reason.NOT_CHOSEN;
      files.put(name, scope.reason(file, root).or(() -> Optional.of(other)));
    }
    for (Path name : read) {
      Path file = root.resolve(name);
      Optional<Reason> reason = scope.reason(file, root);
      if (reason.isEmpty() && !compiled.containsKey(file) && !filter.excludes(name)) {
        files.put(name, reason);
      } else if (reason.isPresent() && HeaderText.of(file).hasFunctionBody()) {
        files.put(name, reason);
      }
    }
    otherSources(read).forEach(each -> files.put(Path.of(each.file()), Optional.empty()));
    systemHeaders(modules).forEach(each -> files.put(each, Optional.of(Reason.VENDORED)));
    modules.forEach(each -> files.put(each.file(), Optional.empty()));
    return LeftOutFiles.of(files);
  }
}
