package org.farkas.app.project;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.FlagPaths;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.config.ContractCheck;
import org.farkas.app.config.SetupCheck;
import org.farkas.app.delivery.SuiteBuild;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.module.ModuleRun;
import org.farkas.app.project.module.OpenModule;
import org.farkas.app.project.scope.ModuleScope;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.store.ModuleState;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.job.ExitStatus;
import org.farkas.job.output.OutputFile;
import org.farkas.job.project.Parcel;
import org.farkas.job.project.Project;
import org.farkas.job.project.SearchTime;
import org.farkas.report.ModuleReport;
import org.farkas.report.Outline;
import org.farkas.report.json.ResultJson;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/**
 * One C or C++ file of a project: reused if nothing has changed, else opened, searched and written.
 */
@NullMarked
final class CModule implements Project.Source {
  private final CProject project;
  private final ModuleSource source;
  private final ProjectLayout layout;
  private final Optional<ModuleState> stored;
  private volatile List<SuiteBuild> build;
  private volatile ModuleScope scope = new ModuleScope(List.of(), Map.of(), List.of());

  CModule(CProject project, ModuleSource source) {
    this.project = project;
    this.source = source;
    this.layout = project.layout;
    this.stored = ModuleState.read(layout.resolve(ProjectLayout.module(source.name())));
    this.build = stored.map(ModuleState::build).orElse(List.of());
  }

  @Override
  public String file() {
    return source.file().toString();
  }

  @Override
  public long weight() {
    return layout.root().resolve(source.file()).toFile().length();
  }

  /** How its suite is built: the one that stands in the output folder now. */
  List<SuiteBuild> build() {
    return build;
  }

  Stream<String> systemFolders() {
    return ModuleFunctions.systemFolders(source);
  }

  /** What it has seen and not tested so far. */
  ModuleScope scope() {
    return scope;
  }

  ModuleOptions options() {
    return project.optionsOf.apply(layout.root().resolve(source.file()));
  }

  /** Whether the text of the file has a match; false if it cannot be read. */
  boolean mentions(Pattern pattern) {
    try {
      Path file = layout.root().resolve(source.file());
      return pattern.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find();
    } catch (IOException _) {
      return false;
    }
  }

  /** The program, with the paths and flags that a user would type in the working folder. */
  SourceRequest requestFromHere(ModuleOptions options) {
    Path here = ProjectFiles.real(Path.of(""));
    UnaryOperator<Path> typed = file -> here.relativize(layout.root().resolve(file));
    Linked linked = linked(withFlags(options), options);
    return options
        .general()
        .source()
        .withFiles(typed.apply(source.file()), linked.others().stream().map(typed).toList())
        .withFlags(FlagPaths.rebased(linked.source().flags(), layout.root(), here));
  }

  private ModuleSource withFlags(ModuleOptions options) {
    List<String> flags = new ArrayList<>(source.flags());
    flags.addAll(
        ProjectSources.portable(
            options.general().source().clangFlags().stream()
                .filter(Language.of(source.file())::takesFlag)
                .toList(),
            ProjectFiles.real(Path.of("")),
            layout.root()));
    return new ModuleSource(source.name(), source.file(), flags);
  }

  /** The module with all its flags, and the other files of its program, from the root. */
  private record Linked(ModuleSource source, List<Path> others) {}

  private Linked linked(ModuleSource own, ModuleOptions options) {
    if (!Language.of(own.file()).has(Language.Trait.LINKED_FILES)) {
      return new Linked(own, List.of());
    }
    List<String> flags = new ArrayList<>(own.flags());
    List<Path> others = new ArrayList<>();
    options
        .general()
        .source()
        .others()
        .forEach(it -> others.add(layout.relative(ProjectFiles.real(it))));
    project
        .linked
        .map(files -> files.of(own))
        .ifPresent(
            link -> {
              flags.addAll(link.flags());
              others.addAll(link.files());
            });
    return new Linked(
        new ModuleSource(own.name(), own.file(), flags),
        others.stream().filter(each -> !each.equals(own.file())).distinct().toList());
  }

  @Override
  public Project.Opened open() {
    ModuleOptions options = options();
    ModuleSource complete = withFlags(options);
    String settings = settings(complete, options);
    Optional<ModuleState> reusable =
        stored.filter(state -> !options.hasSeeds() && isReusable(state, settings));
    Optional<ModuleScope> storedScope =
        reusable.flatMap(
            _ -> ModuleScope.read(layout.resolve(ProjectLayout.module(source.name()))));
    if (reusable.isEmpty() || storedScope.isEmpty()) {
      return compile(complete, options, settings);
    }
    scope = storedScope.get();
    project.headerFunctions.addAll(reusable.get().headerFunctions().keySet());
    reusable.get().outputs().stream()
        .filter(project.files::isEdited)
        .forEach(path -> project.user.note(path + " was edited and is not overwritten"));
    return time -> {
      time.take(weight(), 0);
      return done(reusable.get().report().reused(), ExitStatus.DECIDED);
    };
  }

  private static Project.Done done(ModuleReport report, ExitStatus status) {
    return new Project.Done(
        Optional.of(report).filter(each -> !each.functions().isEmpty()), status);
  }

  private String settings(ModuleSource complete, ModuleOptions options) {
    ContentHash hash = new ContentHash().add(file()).add(complete.flags()).add(project.excludes);
    hash.add(layout.relative(layout.resolve("")).toString());
    hash.add(options.general().format().map(SuiteFormat::name).orElse(""));
    new TreeMap<>(options.settings())
        .forEach((function, settings) -> hash.add(function).add(settings));
    project.linked.ifPresent(linked -> hash.add(linked.candidates().toString()));
    return hash.toString();
  }

  private boolean isReusable(ModuleState state, String settings) {
    return state.holds(settings, layout.root())
        && state.outputs().stream().allMatch(project.files::isCurrent)
        && state.headerFunctions().entrySet().stream()
            .allMatch(each -> each.getValue() != project.headerFunctions.contains(each.getKey()));
  }

  private Project.Opened compile(ModuleSource own, ModuleOptions given, String settings) {
    Linked linked = linked(own, given);
    ModuleSource complete = linked.source();
    List<Path> others = linked.others();
    SourceRequest asked = given.general().source();
    SourceRequest request = ModuleTask.request(layout.root(), complete, others, asked);
    // Hashed first, so that an edit during the run is noticed by the next one.
    Map<String, String> inputs = new HashMap<>(ModuleState.hashes(List.of(file()), layout.root()));
    Optional<ClangEngine> opened = engine(request);
    if (opened.isEmpty()) {
      build = List.of();
      scope = new ModuleScope(List.of(file()), Map.of(), List.of());
      return _ -> new Project.Done(Optional.empty(), ExitStatus.DECIDED);
    }
    ClangEngine engine = opened.get();
    try {
      List<String> read = filesRead(engine);
      ModuleState.hashes(withLinkable(read), layout.root()).forEach(inputs::putIfAbsent);
      ModuleFunctions seen =
          new ModuleFunctions(
              project,
              source,
              engine.program(),
              given.general().criterion(),
              asked.entries().preconditions());
      scope = seen.unfinishedScope(read);
      ModuleScope finished = seen.scope(read);
      List<String> functions = seen.names;
      Map<String, Boolean> headerFunctions = seen.ofHeaders;
      ModuleOptions options = given.withSource(request, engine.source());
      new ContractCheck(engine.source(), options.general(), options.sections()).check(functions);
      engine.projectNotes().forEach(project.user::note);
      SetupCheck.problem(engine.source(), asked.entries().preparations(), functions)
          .ifPresent(
              problem ->
                  project.user.note(
                      problem.diagnostic().message() + ", so these tests call no setup function"));
      engine.projectRemark(options.general(), file()).ifPresent(project.user::note);
      OpenModule module =
          new OpenModule(complete, others, engine, options, functions, layout, project.user);
      Function<ModuleRun.Result, Project.Done> write =
          result -> {
            Project.Done done =
                write(result, functions, settings, inputs, headerFunctions, finished);
            scope = finished;
            return done;
          };
      return new Project.Portable() {
        @Override
        public Project.Done run(SearchTime time) {
          try (engine) {
            return new ModuleRun(module, project.options, time)
                .run(weight())
                .map(write)
                .orElse(new Project.Done(Optional.empty(), ExitStatus.INTERRUPTED));
          }
        }

        @Override
        public Parcel pack() {
          try (engine) {
            return new ModuleTask(
                    layout.root().toString(),
                    complete.name(),
                    file(),
                    complete.flags(),
                    others.stream().map(Path::toString).toList(),
                    functions,
                    options.settings(),
                    engine.programHash(complete.flags()))
                .pack(engine, layout, write);
          }
        }
      };
    } catch (RuntimeException e) {
      engine.close();
      throw e;
    }
  }

  /** Empty for a file without functions, such as a table or code that a macro turns off. */
  private Optional<ClangEngine> engine(SourceRequest request) {
    try {
      return Optional.of(ClangEngine.open(request));
    } catch (DiagnosticException e) {
      if (e.diagnostic().code().equals("no-functions") && project.modules().size() > 1) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private List<String> filesRead(ClangEngine engine) {
    return engine.program().userFiles().stream()
        .filter(file -> file.startsWith(layout.root()))
        .map(file -> layout.relative(file).toString())
        .toList();
  }

  private List<String> withLinkable(List<String> read) {
    Stream<String> linkable =
        project.linked.stream()
            .flatMap(linked -> linked.candidates().stream())
            .map(each -> each.file().toString());
    return Stream.concat(read.stream(), linkable).toList();
  }

  private Project.Done write(
      ModuleRun.Result result,
      List<String> functions,
      String settings,
      Map<String, String> inputs,
      Map<String, Boolean> headerFunctions,
      ModuleScope finished) {
    if (result.files().isEmpty()) {
      return done(result.report(), result.status());
    }
    List<OutputFile> files = result.files().get();
    List<String> outputs = files.stream().map(OutputFile::path).toList();
    ExitStatus written = project.write(files);
    stored.stream()
        .flatMap(state -> state.outputs().stream())
        .filter(path -> !outputs.contains(path))
        .forEach(project.files::delete);
    build = result.build().stream().toList();
    String folder = ProjectLayout.module(source.name());
    Set<String> kept = new HashSet<>(functions);
    kept.addAll(
        List.of(
            ModuleState.FILE_NAME, ModuleScope.FILE_NAME, ResultJson.FILE_NAME, Outline.FILE_NAME));
    layout.out().retain(folder, kept);
    layout.store(folder + "/" + ResultJson.FILE_NAME, result.result());
    layout.store(folder + "/" + Outline.FILE_NAME, result.outline());
    layout.store(folder + "/" + ModuleScope.FILE_NAME, RecordJson.write(finished));
    boolean complete = result.complete() && written == ExitStatus.DECIDED;
    layout.store(
        folder + "/" + ModuleState.FILE_NAME,
        RecordJson.write(
            new ModuleState(
                ModuleState.FORMAT,
                settings,
                complete ? inputs : Map.of(),
                headerFunctions,
                outputs,
                build,
                result.report())));
    return done(result.report(), result.status().and(written));
  }
}
