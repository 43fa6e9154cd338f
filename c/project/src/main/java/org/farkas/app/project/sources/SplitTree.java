package org.farkas.app.project.sources;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.Include;
import org.jspecify.annotations.NullMarked;

/**
 * The tree that a build has left, in two parts: the project, and a folder with the headers that the
 * build has added. An include that crosses from one part to the other needs a further search
 * folder. All paths are absolute. Safe for several threads.
 */
@NullMarked
final class SplitTree {
  private static final List<String> ANGLED_SEARCH = List.of("-I", "-isystem", "-idirafter");

  private final Path home;
  private final Path kept;
  private final Map<Path, List<Include>> includes = new ConcurrentHashMap<>();

  SplitTree(Path home, Path kept) {
    this.home = home;
    this.kept = kept;
  }

  /**
   * Adds search folders, so that each include finds the file that it has found in the build.
   *
   * @param built the flags of the build, as if it had run in the project
   * @param moved the same flags for the two parts
   */
  List<String> completed(Path source, List<String> built, List<String> moved) {
    List<String> flags = new ArrayList<>(moved);
    Deque<Path> pending = new ArrayDeque<>(List.of(source));
    paths(built, "-include").forEach(pending::add);
    Set<Path> seen = new HashSet<>(pending);
    while (!pending.isEmpty()) {
      Path includer = pending.remove();
      for (Include include : includes.computeIfAbsent(stored(includer), SplitTree::scan)) {
        Optional<Path> folder =
            folderOf(include, includer, built, it -> Files.isRegularFile(stored(it.normalize())));
        if (folder.isEmpty()) {
          continue;
        }
        Path header = folder.get().resolve(include.name()).normalize();
        if (!header.startsWith(home) || !folder.get().startsWith(home)) {
          continue;
        }
        Optional<Path> found =
            folderOf(include, stored(includer), flags, Files::isRegularFile)
                .map(it -> it.resolve(include.name()).normalize());
        if (!found.equals(Optional.of(stored(header)))) {
          Path needed = stored(header).equals(header) ? folder.get() : inKept(folder.get());
          String flag = (include.isQuoted() ? "-iquote" : "-I") + needed;
          if (!flags.contains(flag)) {
            flags.addFirst(flag);
          }
        }
        if (seen.add(header)) {
          pending.add(header);
        }
      }
    }
    return flags;
  }

  /** The first folder in which a compiler finds an include. */
  private static Optional<Path> folderOf(
      Include include, Path includer, List<String> flags, Predicate<Path> exists) {
    Stream<Path> first =
        include.isQuoted()
            ? Stream.concat(Stream.of(includer.resolveSibling("")), paths(flags, "-iquote"))
            : Stream.empty();
    return Stream.concat(first, ANGLED_SEARCH.stream().flatMap(it -> paths(flags, it)))
        .filter(it -> exists.test(it.resolve(include.name())))
        .findFirst();
  }

  private static Stream<Path> paths(List<String> flags, String name) {
    return new ModuleSource("", Path.of(""), flags)
        .joinedFlags(name).stream().map(it -> Path.of(it.substring(name.length())).normalize());
  }

  /** Where a file of the build's tree is now. */
  private Path stored(Path file) {
    return file.startsWith(home) && !Files.exists(file) ? inKept(file) : file;
  }

  private Path inKept(Path path) {
    return kept.resolve(home.relativize(path));
  }

  private static List<Include> scan(Path file) {
    return Include.mentionedIn(ProjectFiles.text(file, StandardCharsets.ISO_8859_1)).stream()
        .filter(Include::isPortable)
        .toList();
  }
}
