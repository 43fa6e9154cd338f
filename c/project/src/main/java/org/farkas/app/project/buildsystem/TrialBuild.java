package org.farkas.app.project.buildsystem;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/**
 * Builds and runs a new test with a project's own CMake or Meson files, in a copy of the project.
 */
@NullMarked
public final class TrialBuild implements AutoCloseable {
  private final Setup setup;
  private final BuildWorkspace workspace;

  /** The arguments with which the project cannot be configured even without a new test. */
  private final Map<List<String>, Boolean> configures = new HashMap<>();

  private final Set<Path> changed = new HashSet<>();

  /**
   * How a project is built.
   *
   * @param sources with absolute paths
   */
  public record Setup(
      Path root, BuildDescription.Origin origin, BuildRequest request, List<Path> sources) {
    private Path folder() {
      return BuildChoices.folder(root, sources);
    }

    private boolean has(BuildDescription.Origin system, String file) {
      return (origin == system || origin == BuildDescription.Origin.DATABASE)
          && Files.isRegularFile(root.resolve(folder()).resolve(file), LinkOption.NOFOLLOW_LINKS);
    }

    private boolean usesCmake() {
      return has(BuildDescription.Origin.CMAKE, CMakeBuild.FILE_NAME);
    }

    /** Whether Farkas can add a test to this kind of build. */
    public boolean takesBlocks() {
      return usesCmake() || has(BuildDescription.Origin.MESON, MesonBuild.FILE_NAME);
    }

    /** The ways to do so, the best one first. */
    public List<BuildBlock> blocksFor(TestProgram test) {
      return (usesCmake()
              ? new CMakeBlocks(root, folder(), test).all()
              : new MesonBlocks(root, folder(), test).all())
          .stream().distinct().toList();
    }
  }

  /**
   * What a trial has shown.
   *
   * @param error the first one, in one line
   */
  public record Outcome(boolean passed, String output, String error) {}

  /** The build has the user's rights only if the user has named it. */
  public TrialBuild(Setup setup, OutputFolder out, UserInterface user, Budget whole)
      throws IOException {
    this.setup = setup;
    BuildWorkspace first =
        new BuildWorkspace(setup.root, out, !setup.request.namesBuild(), user, whole);
    if (!first.prepare()) {
      first.close();
      if (!setup.request.allowUncontained()) {
        throw DiagnosticException.user(
            "install-failed",
            "this system cannot run the build in a sandbox",
            "name the build with --build");
      }
      first = new BuildWorkspace(setup.root, out, false, user, whole);
      first.prepare();
    }
    this.workspace = first;
    workspace.announce(setup.usesCmake() ? "cmake --build" : "meson test");
  }

  /** Tries a block with some new files, whose texts have one byte in each char. */
  public Outcome run(TestProgram test, BuildBlock block, Map<Path, String> files)
      throws IOException {
    if (workspace.sources().equals(setup.root)) {
      workspace.copyProject();
    }
    for (Path each : changed) {
      write(each, ProjectFiles.text(setup.root.resolve(each), StandardCharsets.ISO_8859_1));
    }
    Path build =
        workspace.folder().resolve("build" + Integer.toHexString(block.arguments().hashCode()));
    if (!configures.containsKey(block.arguments())) {
      configures.put(block.arguments(), configure(build, block.arguments()));
    }
    if (!configures.getOrDefault(block.arguments(), false)) {
      return new Outcome(false, "", workspace.error());
    }

    for (Map.Entry<Path, String> each : files.entrySet()) {
      write(each.getKey(), each.getValue());
    }
    changed.add(block.file());
    write(
        block.file(),
        BuildBlock.appended(
            ProjectFiles.text(setup.root.resolve(block.file()), StandardCharsets.ISO_8859_1),
            asBytes(block.tried())));
    int start = workspace.log().length();
    boolean passed = true;
    for (List<String> command : commands(test, build.toString())) {
      passed = passed && workspace.run(command, Map.of());
    }
    if (passed && timesCompiled(test, build) > 1) {
      return new Outcome(
          false,
          "",
          "another target compiles %s too, because of a wildcard".formatted(test.source()));
    }
    return new Outcome(passed, workspace.log().substring(start), passed ? "" : workspace.error());
  }

  private static long timesCompiled(TestProgram test, Path build) {
    return RecordJson.tree(build.resolve("compile_commands.json"))
        .valueStream()
        .filter(it -> it.path("file").asText().endsWith("/" + test.source()))
        .count();
  }

  private static String asBytes(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** An unchanged file keeps its time, so that it is not compiled again. */
  private void write(Path file, String text) throws IOException {
    Path copy = workspace.sources().resolve(file);
    if (!ProjectFiles.real(copy).startsWith(workspace.folder())) {
      throw new IOException(file + " lies outside the project");
    } else if (!text.equals(ProjectFiles.text(copy, StandardCharsets.ISO_8859_1))) {
      Files.createDirectories(copy.resolveSibling(""));
      Files.writeString(copy, text, StandardCharsets.ISO_8859_1);
    }
  }

  private boolean configure(Path build, List<String> arguments) throws IOException {
    Path folder = setup.folder();
    String preset =
        setup.request.preset().isEmpty()
            ? BuildChoices.usualPreset(CMakeBuild.presets(setup.root.resolve(folder)))
            : setup.request.preset();
    ConfiguredBuild system =
        setup.usesCmake()
            ? new CMakeBuild(folder, preset, setup.request.cmakeArguments())
            : new MesonBuild(folder);
    List<String> command = new ArrayList<>(system.configuring(workspace, build));
    system.withoutOptionalParts(setup.root.resolve(folder)).stream()
        .filter(it -> !it.toLowerCase(Locale.ROOT).contains("test"))
        .forEach(command::add);
    command.addAll(arguments);
    if (workspace.run(command, Map.of())) {
      return true;
    }
    return command.addAll(system.remedies(workspace.log())) && workspace.run(command, Map.of());
  }

  private List<List<String>> commands(TestProgram test, String build) {
    return setup.usesCmake()
        ? List.of(
            List.of("cmake", build),
            List.of("cmake", "--build", build, ConfiguredBuild.jobs(), "--target", test.name()),
            List.of(
                "cmake",
                "-E",
                "chdir",
                build,
                "ctest",
                "--no-tests=error",
                "--output-on-failure",
                "--timeout",
                "60",
                "-R",
                "^" + test.name() + "$"))
        : List.of(
            List.of("ninja", "-C", build, "build.ninja"),
            List.of("meson", "test", "-C", build, "--verbose", test.name()));
  }

  @Override
  public void close() {
    workspace.close();
  }
}
