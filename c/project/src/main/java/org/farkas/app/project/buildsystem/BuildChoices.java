package org.farkas.app.project.buildsystem;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.project.sources.CompilationDatabase;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** Finds the compilation databases and build systems of a project, the preferred ones first. */
@NullMarked
public final class BuildChoices {
  private BuildChoices() {}

  /** The databases in a folder, in its build folders, and in their subfolders. */
  public static List<Path> databases(Path folder) {
    List<Path> builds =
        ProjectFiles.subfolders(folder).stream()
            .filter(each -> String.valueOf(each.getFileName()).matches("(?i).*build.*|out"))
            .toList();
    Stream<Path> nested =
        Stream.concat(builds.stream(), Stream.of(folder.resolve("out/build")))
            .filter(each -> !Files.exists(each.resolve(CompilationDatabase.FILE_NAME)))
            .flatMap(each -> ProjectFiles.subfolders(each).stream());
    Set<Path> seen = new HashSet<>();
    return Stream.of(Stream.of(folder, folder.resolve("build")), builds.stream(), nested)
        .flatMap(each -> each)
        .map(each -> each.resolve(CompilationDatabase.FILE_NAME).normalize())
        .filter(each -> Files.isRegularFile(each) && seen.add(ProjectFiles.real(each)))
        .toList();
  }

  /**
   * The folder of the build files, from the root. It is a subfolder if the root has none, and that
   * subfolder holds most of the project's own sources.
   */
  static Path folder(Path home, List<Path> sources) {
    Path root = Path.of("");
    if (Files.exists(home.resolve(CMakeBuild.FILE_NAME)) || !systems(home, root, "").isEmpty()) {
      return root;
    }
    return ProjectFiles.subfolders(home).stream()
        .filter(
            each -> 2 * sources.stream().filter(it -> it.startsWith(each)).count() > sources.size())
        .map(home::relativize)
        .filter(each -> !systems(home, each, "").isEmpty())
        .findFirst()
        .orElse(root);
  }

  /** The build systems that a folder has files for, with a preset that may be empty. */
  static List<BuildSystem> systems(Path home, Path folder, String preset) {
    Path sources = home.resolve(folder);
    List<BuildSystem> systems = new ArrayList<>();
    if (Files.exists(sources.resolve(CMakeBuild.FILE_NAME)) && !CMakeBuild.isComponent(sources)) {
      // Without its preset, firmware would be configured for this machine, so that is no fallback.
      systems.add(new CMakeBuild(folder, preset, List.of()));
    }
    if (Files.exists(sources.resolve(MesonBuild.FILE_NAME))) {
      systems.add(new MesonBuild(folder));
    }
    RecordedBuild.find(home, folder).ifPresent(systems::add);
    return systems;
  }

  /** The preset that the project means if the user names none; empty if that is unclear. */
  static String usualPreset(List<String> presets) {
    if (presets.size() == 1) {
      return presets.getFirst();
    }
    return presets.contains("default") ? "default" : "";
  }
}
