package org.farkas.app;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How stored results name their program.
 *
 * @param folder from which the other paths start: absolute, or relative to the folder of the
 *     results
 */
@NullMarked
public record StoredPaths(String folder, Path file, List<Path> others, List<String> flags) {
  public List<String> otherNames() {
    return others.stream().map(Path::toString).toList();
  }
}
