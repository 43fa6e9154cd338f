package org.farkas.app.jvm.builds;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.Consumer;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * The folder of a project or of one of its modules.
 *
 * @param path as the user would name it: relative if the user's path is
 */
@NullMarked
public record ModuleFolder(BuildTool tool, Path path) {
  /** The module that a build file or its folder names. */
  public static Optional<ModuleFolder> at(Path path) {
    Path folder = Files.isDirectory(path) ? path : path.resolve("..").normalize();
    return BuildTool.of(path).map(tool -> new ModuleFolder(tool, folder));
  }

  /** The module whose {@code src/main} holds a path, or is in it. */
  public static Optional<ModuleFolder> around(Path sources) {
    Path real = ProjectFiles.real(sources);
    return ProjectFiles.upwards(real)
        .filter(each -> Files.isDirectory(each.resolve("src/main")))
        .filter(
            each ->
                real.startsWith(each.resolve("src/main")) || each.resolve("src").startsWith(real))
        .findFirst()
        .map(each -> named(sources, each))
        .flatMap(
            folder ->
                BuildTool.of(folder)
                    // A subproject of Gradle needs no build file of its own.
                    .or(() -> GradleProject.rootOf(folder).map(_ -> BuildTool.GRADLE))
                    .map(tool -> new ModuleFolder(tool, folder)));
  }

  /**
   * Builds the module, its submodules, and the modules that they depend on.
   *
   * @param log gets the tool's output
   * @throws org.farkas.base.DiagnosticException if the tool is missing or fails
   */
  public JavaBuild build(Path scratch, Path log, Consumer<String> notes) {
    BuildRun run =
        new BuildRun(scratch.toAbsolutePath(), log.toAbsolutePath(), notes, new HashMap<>());
    return switch (tool) {
      case MAVEN -> MavenProject.build(this, run);
      case GRADLE -> GradleProject.build(this, run);
    };
  }

  /** The real folder of the whole build that the module belongs to. */
  public Path root() {
    Path real = ProjectFiles.real(path);
    return switch (tool) {
      case MAVEN -> MavenProject.reactorOf(real.resolve(MavenProject.POM));
      case GRADLE -> GradleProject.rootOf(real).orElse(real);
    };
  }

  /** Build tools give absolute paths; results name files from the folder as the user gave it. */
  public Path named(Path file) {
    return named(path, file);
  }

  private static Path named(Path given, Path file) {
    Path real = ProjectFiles.real(file);
    Path named = given.resolve(ProjectFiles.real(given).relativize(real)).normalize();
    return ProjectFiles.real(named).equals(real) ? named : file;
  }
}
