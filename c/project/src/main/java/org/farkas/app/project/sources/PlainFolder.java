package org.farkas.app.project.sources;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.Include;
import org.farkas.job.output.Manifest;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/**
 * A folder without a build description: its source files, each with the header folders that it
 * needs.
 */
@NullMarked
public final class PlainFolder {

  private static final List<Path> SYSTEM_HEADERS =
      List.of(Path.of("/usr/include"), Path.of("/usr/include/x86_64-linux-gnu"));
  private static final Set<String> COMPILER_HEADERS =
      Set.of("stddef.h", "stdbool.h", "stdarg.h", "stdatomic.h", "float.h");

  public static final PlainFolder EMPTY = new PlainFolder(List.of());

  private final List<Path> files;
  private final Map<Path, List<Path>> byName;
  private final Map<Path, List<Include>> includes = new HashMap<>();

  private PlainFolder(List<Path> files) {
    this.files = files;
    this.byName = files.stream().collect(Collectors.groupingBy(Path::getFileName));
  }

  /** Its files of a kind. */
  public List<Path> files(FileKind kind) {
    return files.stream().filter(kind::has).toList();
  }

  /** Lists a folder and its subfolders, without hidden folders and those of builds and results. */
  public static PlainFolder of(Path folder, Path out) {
    List<Path> files = new ArrayList<>();
    list(folder, out, files);
    return new PlainFolder(files);
  }

  private static void list(Path folder, Path out, List<Path> files) {
    for (Path entry : ProjectFiles.entries(folder)) {
      if (String.valueOf(entry.getFileName()).startsWith(".")) {
        continue;
      }
      if (Files.isRegularFile(entry)) {
        files.add(entry);
      } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
          && !entry.equals(out)
          && !isOutput(entry)) {
        list(entry, out, files);
      }
    }
  }

  /** Whether a folder holds results or a build, and no project. */
  public static boolean isOutput(Path folder) {
    return !Files.exists(folder.resolve("CMakeLists.txt"))
        && Stream.of(Manifest.FILE_NAME, Manifest.OPTIONS_FILE, "CMakeCache.txt", "meson-private")
            .map(folder::resolve)
            .anyMatch(Files::exists);
  }

  /**
   * The {@code -I} flags of a file. It follows includes, whatever conditions stand around them.
   *
   * @param known the folders that the compiler searches already
   */
  public synchronized List<String> includeFlags(Path file, List<Path> known) {
    Set<Path> folders = new LinkedHashSet<>(known);
    Set<Path> seen = new HashSet<>(Set.of(file));
    Deque<Path> pending = new ArrayDeque<>(seen);
    while (!pending.isEmpty()) {
      Path includer = pending.remove();
      for (Include include : includes.computeIfAbsent(includer, PlainFolder::scan)) {
        find(include, includer, folders).filter(seen::add).ifPresent(pending::add);
      }
    }
    known.forEach(folders::remove);
    return folders.stream().map(folder -> "-I" + folder).toList();
  }

  /** The included file; its folder is added if the compiler would not find it yet. */
  private Optional<Path> find(Include include, Path includer, Set<Path> folders) {
    Path name = Path.of(include.name()).normalize();
    Stream<Path> beside =
        include.isQuoted() ? Stream.of(includer.resolveSibling(".")) : Stream.empty();
    Optional<Path> found =
        Stream.concat(beside, folders.stream())
            .map(folder -> folder.resolve(name).normalize())
            .filter(Files::isRegularFile)
            .findFirst();
    if (found.isPresent() || (!include.isQuoted() && isOfTheSystem(name))) {
      return found;
    }
    Optional<Path> nearest =
        byName.getOrDefault(name.getFileName(), List.of()).stream()
            .filter(each -> each.endsWith(name))
            .min(Comparator.comparingInt(each -> includer.relativize(each).getNameCount()));
    nearest.ifPresent(
        each -> folders.add(each.resolve("../".repeat(name.getNameCount())).normalize()));
    return nearest;
  }

  private static boolean isOfTheSystem(Path name) {
    return COMPILER_HEADERS.contains(name.toString())
        || SYSTEM_HEADERS.stream().anyMatch(folder -> Files.exists(folder.resolve(name)));
  }

  private static List<Include> scan(Path file) {
    return Include.in(ProjectFiles.text(file, StandardCharsets.ISO_8859_1)).stream()
        .filter(each -> each.isPortable() && !each.name().startsWith("/"))
        .toList();
  }
}
