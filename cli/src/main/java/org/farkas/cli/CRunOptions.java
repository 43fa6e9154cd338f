package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.project.CProject;
import org.farkas.app.project.buildsystem.BuildRequest;
import org.farkas.app.project.callees.Callees;
import org.farkas.app.project.library.LibraryOptions;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.ProjectFiles;
import org.farkas.cli.options.AllocatorArguments;
import org.farkas.cli.options.CriterionArgument;
import org.farkas.frontend.clang.driver.BuildFlags;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.job.options.Options;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.library.engine.FaultSite;
import org.farkas.model.Decision;
import org.farkas.source.CallCounts;
import org.farkas.source.FurtherArguments;
import org.farkas.source.cpp.CppOptions;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.entries.Preparations;
import org.farkas.source.language.Language;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testcase.recorded.RecordedCalls;
import org.jspecify.annotations.NullMarked;

/**
 * The options of any run of C or C++: those of the whole run, its files, and those of each file.
 *
 * @param path what the command names: a file, a folder or a compilation database
 * @param clangFlags those after {@code --}
 */
@NullMarked
record CRunOptions(
    RunConfiguration configuration, Path path, List<String> clangFlags, Consumer<String> notes) {
  /** Whether the user chooses the functions, with {@code --function} or {@code --all}. */
  boolean choosesFunctions() {
    return !functions().isEmpty() || configuration.given().get(Options.ALL);
  }

  /**
   * Those of the command line, or else those that {@code farkas.yaml} lists. The file of a whole
   * project only gives functions their options, so it does not choose any.
   */
  private List<String> functions() {
    Settings given = configuration.given();
    if (given.has(Options.FUNCTION) || given.get(Options.ALL) || given.get(Options.EXISTING)) {
      return given.all(Options.FUNCTION);
    }
    Path beside = path.resolveSibling(ConfigurationFile.NAME);
    return configuration.file().stream()
        .filter(each -> isNamed() || each.file().equals(beside))
        .flatMap(each -> each.functions(path).keySet().stream())
        .toList();
  }

  private boolean isNamed() {
    return !configuration.given().get(Options.CONFIG).isEmpty();
  }

  /** For chosen functions of one source file, the keys about the whole project do not apply. */
  CRunOptions withoutProjectKeys() {
    return choosesFunctions() && isSourceFile()
        ? new CRunOptions(configuration.ofOneFile(), path, clangFlags, notes)
        : this;
  }

  /**
   * The same with the functions that {@code farkas.yaml} chooses, as if the user had typed them.
   */
  RunConfiguration withChosenFunctions() {
    return choosing(functions());
  }

  private RunConfiguration choosing(List<String> functions) {
    Settings chosen =
        new Settings(functions.stream().map(it -> new Setting(Options.FUNCTION, it)).toList());
    return configuration.withGiven(configuration.given().overriddenBy(chosen));
  }

  /** A Test-Comp suite is for {@code main}, unless the user chooses other functions. */
  CRunOptions withTestCompEntry() {
    if (choosesFunctions() || !GenerateArguments.testComp(configuration.settings())) {
      return this;
    }
    return new CRunOptions(choosing(List.of("main")), path, clangFlags, notes);
  }

  boolean isSourceFile() {
    return !Files.isDirectory(path) && !ProjectSources.isDatabase(path);
  }

  /** The names of the criteria, with the required ones. */
  String criterion() {
    return configuration.settings().convert(CriterionArgument::parse).name();
  }

  CProject.Selection selection() {
    // Globs start at the project's root, so those of a file above it mean other folders.
    Path root = ProjectSources.home(path);
    boolean above =
        !isNamed()
            && configuration.file().stream()
                .map(each -> ProjectFiles.real(each.folder()))
                .anyMatch(folder -> root.startsWith(folder) && !root.equals(folder));
    Settings settings =
        configuration
            .ignoring(
                above
                    ? List.of(
                        Options.INCLUDE,
                        Options.EXCLUDE,
                        Options.ALSO,
                        Options.BUILD,
                        Options.PRESET,
                        Options.CMAKE_ARG)
                    : List.of())
            .settings();
    // The build in farkas.yaml is for runs of the whole project.
    Settings ofBuild = Files.isDirectory(path) ? settings : configuration.given();
    BuildRequest build =
        new BuildRequest(
            ofBuild.get(Options.BUILD).strip(),
            ofBuild.get(Options.PRESET),
            ofBuild.all(Options.CMAKE_ARG),
            settings.get(Options.ALLOW_UNCONTAINED));
    return new CProject.Selection(
        configuration
            .file()
            .filter(_ -> Files.isDirectory(path) && !build.namesBuild())
            .flatMap(ConfigurationFile::database)
            .orElse(path),
        settings.all(Options.INCLUDE),
        settings.all(Options.EXCLUDE),
        settings.all(Options.ALSO),
        build,
        settings.convert(CRunOptions::callees),
        functions());
  }

  LibraryOptions library() {
    return configuration
        .settings()
        .convert(
            settings ->
                new LibraryOptions(
                    libraryMode(settings),
                    settings.all(Options.FIXTURES).stream()
                        .map(LibraryOptions.Fixture::parse)
                        .toList(),
                    settings.all(Options.TOLERATE).stream().map(FaultSite::parse).toList(),
                    installs(settings)));
  }

  /** A stored {@code --install} does not apply to a run of a part of the project. */
  private boolean installs(Settings settings) {
    boolean isWhole =
        !isSourceFile() && !choosesFunctions() && libraryMode(settings) != LibraryOptions.Mode.OFF;
    return settings.get(Options.INSTALL) && isWhole;
  }

  private LibraryOptions.Mode libraryMode(Settings settings) {
    String mode = settings.find(Options.LIBRARY).orElse("auto");
    return switch (mode) {
      case "auto" ->
          choosesFunctions()
                  || settings.has(Options.CALLEES)
                  || settings.has(Options.STRATEGY)
                  || CriterionArgument.ofPaths(settings)
                  || settings.get(Options.COUNT_PATHS)
              ? LibraryOptions.Mode.KEEP
              : LibraryOptions.Mode.AUTO;
      case "on" -> LibraryOptions.Mode.ON;
      case "off" -> LibraryOptions.Mode.OFF;
      default -> throw bad("--library must be auto, on or off, not '" + mode + "'", "");
    };
  }

  private static Callees callees(Settings settings) {
    String callees = settings.get(Options.CALLEES);
    return switch (callees) {
      case "stub" -> Callees.STUB;
      case "values" -> Callees.VALUES;
      case "auto" -> Callees.AUTO;
      case "real" -> Callees.REAL;
      default ->
          throw bad("--callees must be values, stub, auto or real, not '" + callees + "'", "");
    };
  }

  private static CppOptions cpp(Settings settings) {
    return new CppOptions(settings.get(Options.PRIVATE_ACCESS), settings.all(Options.INSTANTIATE));
  }

  /** Refuses bad options of the whole run, which would otherwise fail in every file. */
  void check() {
    Settings settings = configuration.settings();
    var _ = GenerateArguments.parse(settings, request(path, settings, Map.of()));
  }

  /** The flags for clang: those of {@code farkas.yaml}, then those of the command line. */
  List<String> flags(Path file) {
    List<String> flags = new ArrayList<>();
    for (ConfigurationFile each : configuration.file().stream().toList()) {
      List<String> own = BuildFlags.normalize(each.flags(file), each.folder());
      flags.addAll(FlagPaths.rebased(own, each.folder(), Path.of("")));
    }
    flags.addAll(clangFlags);
    if (isSourceFile()) {
      flags.addAll(BuildToolchain.impliedFlags(Language.of(file), flags));
    }
    return flags;
  }

  /** The options of one file. Their {@code general()} has the functions that are chosen. */
  ModuleOptions module(Path file) {
    FileSettings listed = FileSettings.of(configuration, file);
    FileSettings settings =
        configuration.given().get(Options.ALL)
            ? listed.forSuiteOfAll()
            : listed.forSuiteOf(functions());
    Map<String, Settings> own = settings.byFunction();
    SourceRequest request = request(file, settings.general(), own);
    GenerateOptions general =
        GenerateArguments.parse(exporting(settings.general(), file), request)
            .withFunctions(functions());
    Map<String, GenerateOptions> options = new HashMap<>();
    own.forEach(
        (function, each) ->
            options.put(function, GenerateArguments.parse(exporting(each, file), request)));
    Stream.concat(Stream.of(general), options.values().stream())
        .flatMap(each -> each.contract().samples().stream())
        .flatMap(samples -> samples.warnings().stream())
        .forEach(warning -> notes.accept("warning: " + warning));
    if (!choosesFunctions()) {
      options.forEach(
          (function, each) -> {
            if (!each.criterion().name().equals(general.criterion().name())) {
              notes.accept(function + ": a project run uses the criterion of the function's file");
            }
          });
    }
    return new ModuleOptions(
        general,
        settings.sections(options),
        settings.fingerprints(general.criterion()),
        settings.fixedBudgets(choosesFunctions()),
        Optional.empty(),
        Optional.empty(),
        new RecordedCalls());
  }

  /** Files may have functions of the same name, so each gets its own folder for --export-lp. */
  private Settings exporting(Settings settings, Path file) {
    if (isSourceFile() || !settings.has(Options.EXPORT_LP)) {
      return settings;
    }
    Path home = ProjectSources.home(path);
    Path absolute = file.toAbsolutePath().normalize();
    Path below = (absolute.startsWith(home) ? home : Path.of("/")).relativize(absolute);
    Path folder = settings.get(Options.EXPORT_LP).resolve(below);
    return settings.overriddenBy(
        new Settings(List.of(new Setting(Options.EXPORT_LP, folder.toString()))));
  }

  /** One program serves all functions of a file, so it has what the options of any need. */
  private SourceRequest request(Path file, Settings general, Map<String, Settings> own) {
    List<String> functions = functions();

    Set<Decision.Kind> marks = new HashSet<>(general.convert(GenerateArguments::marks));
    Set<String> preconditions = new HashSet<>();
    CallArguments.precondition(general).ifPresent(preconditions::add);
    Map<String, Integer> calls = new HashMap<>();
    SortedMap<String, List<String>> variadic = new TreeMap<>();
    Map<String, Preparations> preparations = new HashMap<>();
    List<Settings> tested = new ArrayList<>();
    own.forEach(
        (function, each) -> {
          if (functions.contains(function) || general.get(Options.ALL)) {
            tested.add(
                each.filter(it -> it.isFromFile() || !it.option().equals(Options.POSTCONDITION)));
          }
          CallArguments.precondition(each).ifPresent(preconditions::add);
          calls.put(function, CallArguments.calls(each));
          variadic.put(function, each.convert(CallArguments::variadic));
          preparations.put(function, each.convert(CallArguments::preparations));
        });
    tested.add(general);
    return new SourceRequest(
        file,
        general.all(Options.WITH),
        flags(file),
        new MarkRequest(
            marks,
            GenerateArguments.postcondition(tested, functions),
            Stream.concat(Stream.of(general), own.values().stream())
                .anyMatch(RunOptions::strengthens)),
        new EntryRequest(
            Set.copyOf(functions),
            new CallCounts(CallArguments.calls(general), calls),
            preconditions,
            new FurtherArguments(
                general.convert(CallArguments::variadic), variadic, functions.isEmpty()),
            general.get(Options.VOLATILE_READS),
            general.convert(CallArguments::preparations).withOwn(preparations),
            general.convert(AllocatorArguments::of),
            general.convert(CRunOptions::cpp)),
        general.get(Options.WRAP),
        general.get(Options.ALLOW_UNCONTAINED));
  }
}
