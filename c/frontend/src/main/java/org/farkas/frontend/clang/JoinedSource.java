package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.source.cpp.IncludedSource;
import org.jspecify.annotations.NullMarked;

/**
 * What clang reads for a C++ file: the file itself, or a text that includes it and further files.
 *
 * @param tested as clang names it
 * @param included their absolute paths
 */
@NullMarked
public record JoinedSource(Path tested, Path main, Set<Path> included) implements AutoCloseable {
  public static JoinedSource of(Path file, List<IncludedSource> others, Path scratch)
      throws IOException {
    if (others.isEmpty()) {
      return new JoinedSource(file, file, Set.of());
    }
    Path tested = file.toAbsolutePath();
    return new JoinedSource(
        tested,
        Files.writeString(
            scratch.resolve("farkas-joined.cpp"),
            IncludedSource.directives(tested.toString(), others)),
        others.stream().map(each -> each.beside(tested)).collect(Collectors.toSet()));
  }

  /** Deletes the text, which would otherwise count as one of the user's files. */
  @Override
  public void close() throws IOException {
    if (!included.isEmpty()) {
      Files.delete(main);
    }
  }
}
