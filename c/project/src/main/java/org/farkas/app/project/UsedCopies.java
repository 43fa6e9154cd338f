package org.farkas.app.project;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.farkas.frontend.scan.IncludeGraph;
import org.jspecify.annotations.NullMarked;

/** Tells which bundled libraries the project's own code uses, where no build says that. */
@NullMarked
final class UsedCopies {
  private UsedCopies() {}

  /**
   * The bundled sources that lie beside a header which the own ones include, directly or through
   * another such source. All paths start at the root.
   */
  static Set<Path> among(Collection<Path> bundled, Collection<Path> own, Path root) {
    Set<Path> used = new HashSet<>();
    if (bundled.isEmpty()) {
      return used;
    }
    IncludeGraph graph = IncludeGraph.below(root);
    for (Collection<Path> users = own; !users.isEmpty(); ) {
      Set<Path> headers = graph.includedBy(users);
      users =
          bundled.stream()
              .filter(source -> headers.stream().anyMatch(header -> belongTogether(source, header)))
              .filter(used::add)
              .toList();
    }
    return used;
  }

  /**
   * Below the folder of a header, sources lie in {@code src}, or anywhere if it is {@code include}.
   */
  private static boolean belongTogether(Path source, Path header) {
    Path folder = header.resolveSibling("");
    for (int level = 1; level < folder.getNameCount(); level++) {
      if (folder.getName(level).toString().matches("inc(lude)?")) {
        return source.startsWith(folder.subpath(0, level));
      }
    }
    return source.resolveSibling("").equals(folder) || source.startsWith(folder.resolve("src"));
  }
}
