package org.farkas.frontend.scan;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * Which of a project's files may include which, judged by their text and whatever conditions stand
 * around an {@code #include}. All paths start at the root.
 */
@NullMarked
public final class IncludeGraph {
  private final Path root;
  private final Map<String, List<Path>> byName;

  /** For each {@code #include} of a file, the files that it may name. */
  private final Map<Path, List<List<Path>>> includes = new ConcurrentHashMap<>();

  public IncludeGraph(Path root, Collection<Path> files) {
    this.root = root;
    this.byName =
        files.stream().collect(Collectors.groupingBy(each -> String.valueOf(each.getFileName())));
  }

  /** The graph of all files below a folder. */
  public static IncludeGraph below(Path root) {
    return new IncludeGraph(root, files(root));
  }

  public static List<Path> files(Path root) {
    return ProjectFiles.below(root, "").stream().map(root::relativize).toList();
  }

  /** The files that some files may include, directly or not. */
  public Set<Path> includedBy(Collection<Path> files) {
    return includedBy(files, Set.of());
  }

  /** The same without the directives that may name one of the resolved files. */
  public Set<Path> includedBy(Collection<Path> files, Set<Path> resolved) {
    Set<Path> found = new HashSet<>();
    Deque<Path> pending = new ArrayDeque<>(files);
    while (!pending.isEmpty()) {
      for (List<Path> meant : includes.computeIfAbsent(pending.remove(), this::read)) {
        if (meant.stream().noneMatch(resolved::contains)) {
          meant.stream().filter(found::add).forEach(pending::add);
        }
      }
    }
    return found;
  }

  private List<List<Path>> read(Path file) {
    return HeaderText.of(root.resolve(file)).includes().stream()
        .map(
            include ->
                byName.getOrDefault(include.replaceFirst(".*/", ""), List.of()).stream()
                    .filter(each -> ("/" + each).endsWith("/" + include))
                    .toList())
        .toList();
  }

  /** For each of some files, those that only it reads; it is among them unless one includes it. */
  public Map<Path, Set<Path>> exclusive(Set<Path> files) {
    Map<Path, Set<Path>> read = new HashMap<>();
    Map<Path, Integer> readers = new HashMap<>();
    for (Path file : files) {
      Set<Path> own = includedBy(List.of(file));
      own.add(file);
      own.forEach(each -> readers.merge(each, 1, Integer::sum));
      read.put(file, own);
    }
    read.values().forEach(own -> own.removeIf(each -> readers.getOrDefault(each, 0) > 1));
    return read;
  }
}
