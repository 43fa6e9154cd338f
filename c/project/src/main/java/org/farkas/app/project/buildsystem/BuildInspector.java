package org.farkas.app.project.buildsystem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.project.buildsystem.BuildDescription.Origin;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.CompilationDatabase;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Executables;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Shell;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/** Chooses one of a project's builds, and gets its description. */
@NullMarked
public final class BuildInspector {
  private static final String BY_HAND =
      "To use only your own flags, pass --build none and put them after --.";

  private final BuildRequest request;
  private final boolean measures;
  private final OutputFolder out;
  private final UserInterface user;
  private final Budget whole;
  private final StringBuilder failedOutput = new StringBuilder();

  /**
   * Runs nothing yet.
   *
   * @param measures whether the project's tests will run; CMake then configures with the same
   *     rights
   * @param out takes generated headers, and the output of builds that fail
   */
  public BuildInspector(
      BuildRequest request, boolean measures, OutputFolder out, UserInterface user, Budget whole) {
    this.request = request;
    this.measures = measures;
    this.out = out;
    this.user = user;
    this.whole = whole;
  }

  /** Reads a compilation database. */
  public BuildDescription ofDatabase(Path database, Path home) {
    return BuildDescription.of(
        Origin.DATABASE,
        home.relativize(ProjectFiles.real(database)).toString(),
        CompilationDatabase.read(database, object -> Optional.of(BuildTarget.ofObject(object))));
  }

  /** The description of a file that is named by itself. */
  public static BuildDescription ofFile(Path file) {
    Path folder = ProjectFiles.real(file.toAbsolutePath().normalize().resolveSibling(""));
    SourceFile source =
        new SourceFile(folder.resolve(file.getFileName()), folder, List.of(), BuildTarget.UNKNOWN);
    return BuildDescription.of(Origin.NO_BUILD, "", List.of(source));
  }

  /**
   * Describes the project in a folder.
   *
   * @param sources its own source files, with absolute paths
   * @param ofHeaders whether its code is mostly in headers, so that a build may compile nothing
   * @throws DiagnosticException if the user names a build that does not exist, or CMake and it
   *     fails
   */
  public BuildDescription ofFolder(Path given, List<Path> sources, BooleanSupplier ofHeaders) {
    Path home = ProjectFiles.real(given);
    Submodules.warning(home).ifPresent(user::note);
    Path folder = BuildChoices.folder(home, sources);
    List<Path> databases = BuildChoices.databases(given);
    List<String> presets = CMakeBuild.presets(home.resolve(folder));
    List<BuildSystem> systems =
        BuildChoices.systems(home, folder, BuildChoices.usualPreset(presets));
    if (request.namesBuild()) {
      return ofSystems(home, List.of(named(home, folder)), List.of(), ofHeaders);
    }
    if (!databases.isEmpty()) {
      user.note("using " + databases.getFirst());
      List<String> others = new ArrayList<>();
      databases.stream()
          .skip(1)
          .forEach(each -> others.add(home.relativize(ProjectFiles.real(each)).toString()));
      presets.stream()
          .filter(each -> !databases.getFirst().resolveSibling("").endsWith(each))
          .forEach(each -> others.add("--preset " + Shell.word(each)));
      return ofDatabase(databases.getFirst(), home).besides(others);
    }
    boolean component = CMakeBuild.isComponent(home);
    if (systems.isEmpty() && !component) {
      return BuildDescription.of(Origin.NO_BUILD, "", List.of());
    }
    if (request.build().equals("none")) {
      return BuildDescription.of(Origin.TURNED_OFF, "", List.of());
    }
    if (systems.isEmpty()) {
      return BuildDescription.of(Origin.COMPONENT, "", List.of())
          .failing(
              "CMakeLists.txt describes a component of an SDK, and no stand-alone CMake project",
              "Give the compile_commands.json of a project that uses it. " + BY_HAND);
    }
    List<String> options = new ArrayList<>();
    systems.forEach(each -> options.add(each.option()));
    presets.forEach(each -> options.add("--preset " + Shell.word(each)));

    return ofSystems(home, systems, options, ofHeaders);
  }

  private BuildSystem named(Path home, Path folder) {
    if (request.namesCmake()) {
      require(home.resolve(folder).resolve(CMakeBuild.FILE_NAME));
      return new CMakeBuild(folder, request.preset(), request.cmakeArguments());
    }
    if (request.build().equals("meson")) {
      require(home.resolve(folder).resolve(MesonBuild.FILE_NAME));
      return new MesonBuild(folder);
    }
    if (request.build().equals("autotools")) {
      return RecordedBuild.find(home, folder)
          .orElseThrow(() -> missing(home.resolve(folder).resolve("configure.ac")));
    }
    if (request.build().matches("[\\w.+-]+") && Executables.find(request.build()).isEmpty()) {
      throw DiagnosticException.user(
          "bad-option",
          "--build names '%s', which is not installed".formatted(request.build()),
          "give cmake, meson, autotools, make, none, or a shell command");
    }
    return RecordedBuild.ofCommand(request.build());
  }

  private static void require(Path file) {
    if (!Files.exists(file)) {
      throw missing(file);
    }
  }

  private static DiagnosticException missing(Path file) {
    return DiagnosticException.user(
        "file-missing",
        "there is no file " + file,
        "name the folder that has it, or another build");
  }

  /**
   * Takes the first build that works and compiles something, or else the one that gets furthest.
   */
  private BuildDescription ofSystems(
      Path home, List<BuildSystem> systems, List<String> options, BooleanSupplier ofHeaders) {
    List<BuildDescription> tried = new ArrayList<>();
    for (BuildSystem system : systems) {
      boolean asked = request.namesBuild() || (measures && system instanceof CMakeBuild);
      BuildDescription description = run(system, home, !asked);
      tried.add(description);
      if (description.problem().isEmpty()
          && (!description.compilations().isEmpty() || ofHeaders.getAsBoolean())) {
        return taken(description, system, options);
      }
      description.problem().ifPresent(each -> user.note(each.cause()));
    }
    int best =
        IntStream.range(0, tried.size())
            .boxed()
            .max(
                Comparator.comparing((Integer each) -> !tried.get(each).compilations().isEmpty())
                    .thenComparing(each -> tried.get(each).problem().isEmpty()))
            .orElseThrow();
    return taken(tried.get(best), systems.get(best), options);
  }

  private BuildDescription taken(BuildDescription build, BuildSystem system, List<String> options) {
    storeLog();
    return build.besides(
        options.stream().distinct().filter(it -> !it.equals(system.option())).toList());
  }

  private void storeLog() {
    // The user may have a log of that name.
    String log = out.mayWrite(BuildWorkspace.LOG) ? BuildWorkspace.LOG : ".farkas-build.log";
    if (failedOutput.isEmpty()) {
      out.delete(log);
      return;
    }
    out.store(OutputFile.text(log, failedOutput.toString(), false));
    if (!ScratchFolder.hasNameOfOne(out.path())) {
      user.note("the output of the build is in " + out.path().resolve(log));
    }
  }

  private BuildDescription run(BuildSystem system, Path home, boolean confined) {
    String outside =
        "To run it with network and your own rights, pass %s. ".formatted(system.option());
    BuildDescription nothing = BuildDescription.of(Origin.RECORDED, "", List.of());
    try (BuildWorkspace workspace = new BuildWorkspace(home, out, confined, user, whole)) {
      if (!workspace.prepare()) {
        return request.allowUncontained()
            ? run(system, home, false)
            : nothing.failing("this system cannot run the build in a sandbox", outside + BY_HAND);
      }
      BuildDescription description = system.describe(workspace);
      // The flags would be for another text than the one that Farkas reads.
      Optional<Path> changed = workspace.changedFile();
      if (changed.isPresent()) {
        return BuildDescription.of(description.origin(), description.taken(), List.of())
            .failing("the build rewrites " + changed.get(), "Build the project yourself first.");
      }
      if (description.problem().isEmpty()) {
        return description;
      }
      failedOutput.append(workspace.log());
      BuildDescription.Problem problem = description.problem().get();
      if (request.namesCmake()) {
        storeLog();
        throw cmakeFailure(problem);
      }
      return description.failing(
          problem.cause(), problem.advice() + " " + (confined ? outside : "") + BY_HAND);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(Path.of(System.getProperty("java.io.tmpdir")), e);
    } catch (DiagnosticException e) {
      if (e.diagnostic().code().equals("project-too-large")) {
        return nothing.failing("the project is too large to copy", "Give a compile_commands.json.");
      }
      throw e;
    }
  }

  /** Guessed flags are of no use to someone who has chosen a configuration. */
  private static DiagnosticException cmakeFailure(BuildDescription.Problem problem) {
    return Executables.find("cmake").isEmpty()
        ? DiagnosticException.resources(
            "cmake-missing", problem.cause(), "install it, or give a compile_commands.json")
        : DiagnosticException.user(
            "cmake-failed",
            problem.cause(),
            "check --preset and --cmake-arg, or configure it yourself with"
                + " -DCMAKE_EXPORT_COMPILE_COMMANDS=ON");
  }
}
