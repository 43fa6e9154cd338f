package org.farkas.app.project.sources;

import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * One compilation of a C or C++ file.
 *
 * @param directory from which the relative paths of the flags start; absolute, like the file
 */
@NullMarked
public record SourceFile(Path file, Path directory, List<String> flags, BuildTarget target) {
  /**
   * The same at another place. The flags are worked out now, because they may name files of a build
   * that is about to be deleted. An error in them is kept for whoever reads them.
   */
  public SourceFile moved(Path to, Path folder, UnaryOperator<List<String>> change) {
    try {
      return new SourceFile(to, folder, change.apply(List.copyOf(flags)), target);
    } catch (DiagnosticException e) {
      LazyFlags failing =
          new LazyFlags(
              () -> {
                throw e;
              });
      return new SourceFile(to, folder, failing, target);
    }
  }

  /** The same with other flags, which are worked out when they are read. */
  public SourceFile with(UnaryOperator<List<String>> change) {
    return new SourceFile(file, directory, new LazyFlags(() -> change.apply(flags)), target);
  }
}
