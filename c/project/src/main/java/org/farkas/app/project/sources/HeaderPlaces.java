package org.farkas.app.project.sources;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.Include;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the files that the includes of a module may name, without a compiler. A new header can hide
 * another one, or satisfy {@code __has_include}, although no file that was read before has changed.
 * Safe for several threads.
 */
@NullMarked
public final class HeaderPlaces {
  private static final String SEARCH_FLAGS = "-I|-iquote|-isystem|-idirafter";
  private static final List<String> SYSTEM_FOLDERS =
      List.of("/usr/local/include", "/usr/include/x86_64-linux-gnu", "/usr/include");

  private final Path root;
  private final Map<Path, List<Include>> includes = new ConcurrentHashMap<>();

  public HeaderPlaces(Path root) {
    this.root = root;
  }

  /** The existing files, sorted and named from the root. It follows the project's own headers. */
  public List<String> of(ModuleSource module) {
    List<Path> folders =
        Stream.concat(
                module.joinedFlags(SEARCH_FLAGS).stream()
                    .map(flag -> flag.replaceFirst(SEARCH_FLAGS, "")),
                SYSTEM_FOLDERS.stream())
            .map(Path::of)
            .toList();
    Set<Path> tried = new HashSet<>();
    Set<String> found = new TreeSet<>();
    Deque<Path> pending = new ArrayDeque<>(List.of(module.file()));
    while (!pending.isEmpty()) {
      Path includer = pending.remove();
      for (Include include : includes.computeIfAbsent(includer, this::scan)) {
        List<Path> places =
            Stream.concat(Stream.of(includer.resolveSibling("")), folders.stream())
                .map(folder -> folder.resolve(include.name()).normalize())
                .toList();
        for (Path place : places) {
          if (tried.add(place) && Files.isRegularFile(root.resolve(place))) {
            found.add(place.toString());
            if (root.resolve(place).normalize().startsWith(root)) {
              pending.add(place);
            }
          }
        }
      }
    }
    return List.copyOf(found);
  }

  private List<Include> scan(Path file) {
    return Include.mentionedIn(ProjectFiles.text(root.resolve(file), StandardCharsets.ISO_8859_1))
        .stream()
        .filter(Include::isPortable)
        .toList();
  }
}
