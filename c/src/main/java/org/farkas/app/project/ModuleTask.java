package org.farkas.app.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.app.delivery.SuiteBuild;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.module.ModuleRun;
import org.farkas.app.project.module.OpenModule;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.json.RecordJson;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.SystemHeaders;
import org.farkas.job.ExitStatus;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.Parcel;
import org.farkas.job.project.Project;
import org.farkas.job.project.ProjectOptions;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * A C or C++ module as a task of a campaign. The driver has already chosen its flags, its linked
 * files and its functions.
 *
 * @param root of the project on the driver
 * @param file from the root, like {@code others}
 * @param settings see {@link ModuleOptions}
 * @param programHash of the program as the driver read it
 */
@NullMarked
public record ModuleTask(
    String root,
    String name,
    String file,
    List<String> flags,
    List<String> others,
    List<String> functions,
    Map<String, List<String>> settings,
    String programHash) {

  private static final Pattern PROBE = Pattern.compile("__has_include\\s*\\(\\s*[<\"]([\\w./+-]+)");

  /** A {@link ModuleRun.Result} as JSON can hold it. */
  record Result(
      ModuleReport report,
      boolean blocked,
      List<OutputFile> files,
      List<SuiteBuild> build,
      String result,
      String outline,
      boolean complete,
      ExitStatus status) {
    static Result of(ModuleRun.Result run) {
      return new Result(
          run.report(),
          run.files().isEmpty(),
          run.files().orElse(List.of()),
          run.build().stream().toList(),
          run.result(),
          run.outline(),
          run.complete(),
          run.status());
    }

    ModuleRun.Result asRun() {
      return new ModuleRun.Result(
          report,
          Optional.of(files).filter(_ -> !blocked),
          build.stream().findFirst(),
          result,
          outline,
          complete,
          status);
    }
  }

  /** The request for a module whose flags are complete. */
  static SourceRequest request(
      Path root, ModuleSource source, List<Path> others, SourceRequest asked) {
    return new SourceRequest(
        root.resolve(source.file()),
        others.stream().map(root::resolve).toList(),
        new GeneratedFrom(root, true).flags(source.flags(), source.file()),
        asked.marks(),
        asked.entries().ofModule(),
        asked.wrap(),
        asked.allowUncontained());
  }

  /** Files that are found from the project's root travel; executors must have the others. */
  Parcel pack(
      ClangEngine engine, ProjectLayout layout, Function<ModuleRun.Result, Project.Done> write) {
    Program program = engine.program();
    Set<Path> sent = new TreeSet<>(program.userFiles());
    sent.addAll(SystemHeaders.of(program));
    sent.removeIf(each -> each.startsWith(program.instrumentedFile().resolveSibling("")));
    sent.addAll(probedHeaders(program, layout.root()));
    Set<Path> required = new TreeSet<>(sent);
    required.removeIf(each -> each.startsWith(layout.root()));
    sent.removeAll(required);
    sent.add(layout.resolve(ProjectLayout.TESTS).resolve(SharedRuntimeStyle.HEADER));
    // Suites for Unity are tried with its sources, which the module does not include.
    for (String flag : LinkedFiles.joined(flags, "-I")) {
      Stream.of("unity.c", "unity.h", "unity_internals.h", "unity_config.h")
          .map(layout.root().resolve(flag.substring(2))::resolve)
          .filter(Files::isRegularFile)
          .forEach(sent::add);
    }
    return new Parcel(
        this,
        ProjectLayout.module(name),
        functions.size() + (long) engine.source().decisions().size(),
        sent,
        required,
        List.of(engine.source().language().gnuCompiler()),
        json -> write.apply(RecordJson.parse(json, Result.class).asRun()));
  }

  /** The headers that {@code __has_include} finds; the program need not include them. */
  private List<Path> probedHeaders(Program program, Path root) {
    List<Path> folders =
        LinkedFiles.joined(flags, "-I|-isystem|-iquote").stream()
            .map(flag -> root.resolve(flag.replaceFirst("^-(I|isystem|iquote)", "")))
            .toList();
    List<Path> found = new ArrayList<>();
    for (Path user : program.userFiles()) {
      try {
        PROBE
            .matcher(Files.readString(user, StandardCharsets.ISO_8859_1))
            .results()
            .flatMap(
                probe ->
                    Stream.concat(Stream.of(user.resolveSibling("")), folders.stream())
                        .map(folder -> folder.resolve(probe.group(1))))
            .filter(Files::isRegularFile)
            .forEach(found::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return found;
  }

  /** Runs the module on an executor. */
  public Record run(
      TaskPlace place, ProjectOptions project, Function<Path, ModuleOptions> optionsOf) {
    ProjectLayout layout =
        new ProjectLayout(place.of(root), new OutputFolder(project.out(), "", true));
    ModuleSource source = new ModuleSource(name, Path.of(file), flags);
    List<Path> linked = others.stream().map(Path::of).toList();
    ModuleOptions given = optionsOf.apply(layout.root().resolve(file));
    SourceRequest request = request(layout.root(), source, linked, given.general().source());
    try (ClangEngine engine = ClangEngine.open(request)) {
      if (!engine.programHash(flags).equals(programHash)) {
        throw TaskPlace.differs("reads %s differently than the driver".formatted(file));
      }
      ModuleOptions options =
          new ModuleOptions(given.general(), given.sections(), settings, given.fixedBudgets())
              .withSource(request, engine.source());
      OpenModule module =
          new OpenModule(source, linked, engine, options, functions, layout, place.user());
      return Result.of(
          new ModuleRun(module, project, place.time(project)).run(place.weight()).orElseThrow());
    }
  }
}
