package org.farkas.app.project.sources;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.job.project.FileFilter;
import org.jspecify.annotations.NullMarked;

/**
 * The C and C++ files of a project.
 *
 * @param root absolute, without links; all chosen sources lie in it
 * @param files in the order of their paths
 */
@NullMarked
public record ProjectSources(Path root, List<ModuleSource> files) {
  /**
   * Finds the root, and names the files.
   *
   * @param given a compilation database, a folder or a single file
   * @param files one compilation of each file
   * @param filter on paths from {@link #home}; files that it leaves out do not move the root
   */
  public static ProjectSources of(
      Path given, List<SourceFile> files, FileFilter filter, Consumer<String> notes) {
    Path home = home(given);
    List<Path> existing = files.stream().map(SourceFile::file).filter(Files::exists).toList();
    List<Path> chosen =
        existing.stream().filter(file -> filter.takes(home.relativize(file))).toList();
    long own = chosen.stream().filter(file -> file.startsWith(home)).count();
    Path root =
        own > 0 && own == chosen.size() ? home : enclosing(existing, home, isDatabase(given));
    if (own > 0 && !root.equals(home)) {
      notes.accept(
          ("the build also compiles files outside %s, so paths start at %s; --exclude .. leaves"
                  + " those files out")
              .formatted(home, root));
    }
    return new ProjectSources(root, named(files, root));
  }

  /** The nearest folder that holds all files. */
  private static Path enclosing(List<Path> files, Path home, boolean database) {
    Path root = home;
    if (database && !files.isEmpty() && files.stream().noneMatch(file -> file.startsWith(home))) {
      root = parent(files.getFirst()); // a build folder outside the project
    }
    for (Path file : files) {
      while (!file.startsWith(root)) {
        root = parent(root);
      }
    }
    return root;
  }

  /** The folder in which the project's {@code farkas.yaml} is looked for. */
  public static Path home(Path given) {
    if (Files.isDirectory(given)) {
      return ProjectFiles.real(given);
    }
    Path folder = ProjectFiles.real(parent(given.toAbsolutePath().normalize()));
    if (!isDatabase(given)) {
      Path here = ProjectFiles.real(Path.of(""));
      return folder.startsWith(here) && here.getNameCount() > 0 ? here : folder;
    }
    return Stream.iterate(folder, Objects::nonNull, Path::getParent)
        .limit(3)
        .filter(
            each ->
                Stream.of(ConfigurationFile.NAME, "CMakeLists.txt", "meson.build", ".git")
                    .map(each::resolve)
                    .anyMatch(Files::exists))
        .findFirst()
        .orElse(folder.endsWith("build") ? parent(folder) : folder);
  }

  public static boolean isDatabase(Path given) {
    return !Files.isDirectory(given) && given.toString().matches("(?is).*\\.json");
  }

  private static Path parent(Path path) {
    return Objects.requireNonNullElse(path.getParent(), path);
  }

  /** Files of one name are named by their folders too. */
  private static List<ModuleSource> named(List<SourceFile> files, Path root) {
    Map<String, Long> counts =
        files.stream()
            .collect(
                Collectors.groupingBy(
                    each -> identifier(each.file().getFileName()), Collectors.counting()));
    Set<String> taken = new HashSet<>();
    List<ModuleSource> modules = new ArrayList<>();
    for (SourceFile each : files.stream().sorted(Comparator.comparing(SourceFile::file)).toList()) {
      Path file = root.relativize(each.file());
      String stem = identifier(file.getFileName());
      String wanted = counts.getOrDefault(stem, 0L) > 1 ? identifier(file) : stem;
      String name = wanted;
      for (int number = 2; !taken.add(name); number++) {
        name = wanted + "_" + number;
      }
      modules.add(
          new ModuleSource(
              name, file, new LazyFlags(() -> portable(each.flags(), each.directory(), root))));
    }
    return modules;
  }

  /** The name that a file has where no other file has the same. */
  public static String identifier(Path file) {
    String name = file.toString().replaceFirst("\\.[^./]*$", "").replaceAll("[^A-Za-z0-9_]", "_");
    return name.matches("[A-Za-z_].*") ? name : "m_" + name;
  }

  /** Flags that were given for a folder, as they read from the root wherever that lies. */
  public static List<String> portable(List<String> flags, Path directory, Path root) {
    return FlagPaths.within(FlagPaths.rebased(flags, directory, root), root).stream()
        .map(
            flag ->
                (flag.startsWith("-D") || flag.startsWith(BuildToolchain.MARK))
                        && root.getNameCount() > 0
                    ? flag.replaceAll(Pattern.quote(root.toString()) + "(?![\\w.-])", ".")
                    : flag)
        .toList();
  }

  /** The {@code -I} flags that headers need if no build describes them; all paths are absolute. */
  public Function<Path, List<String>> guessedFlags(Path out) {
    PlainFolder folder = PlainFolder.of(root, out);
    return file -> folder.includeFlags(file, List.of());
  }

  /** The files that the user chose. */
  public List<ModuleSource> chosen(FileFilter filter) {
    return files.stream().filter(each -> filter.takes(each.file())).toList();
  }
}
