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
  /** The names that the user gave, in the working folder. */
  public static StoredPaths asGiven(SourceRequest request) {
    return new StoredPaths(
        Path.of("").toAbsolutePath().toString(),
        request.file(),
        request.others(),
        request.clangFlags());
  }

  public List<String> otherNames() {
    return others.stream().map(Path::toString).toList();
  }
}
