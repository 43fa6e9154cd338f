package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/** Refuses a source that is too large to be read, before the time is spent. */
@NullMarked
final class SourceSizeLimit {
  private static final long MAX_BYTES = 32 << 20;
  private static final long MAX_LINES = 500_000;

  private SourceSizeLimit() {}

  /**
   * Checks the size in bytes.
   *
   * @param text the source itself, or its preprocessed text
   */
  static void checkBytes(Path source, Path text) throws IOException {
    if (Files.size(text) > MAX_BYTES) {
      throw tooLarge(source, "bytes", Files.size(text), MAX_BYTES);
    }
  }

  /** Checks the number of lines of code in a preprocessed text. */
  static void checkLines(Path source, String preprocessed) {
    long lines = preprocessed.lines().filter(l -> !l.isBlank() && !l.startsWith("#")).count();
    if (lines > MAX_LINES) {
      throw tooLarge(source, "lines of code", lines, MAX_LINES);
    }
  }

  private static DiagnosticException tooLarge(Path source, String unit, long size, long limit) {
    return DiagnosticException.user(
        "source-too-large",
        new SourceSpan(source.toString(), 0, 0),
        String.format(Locale.ROOT, "the source has %,d %s; the limit is %,d", size, unit, limit),
        "move the functions to test into a smaller file");
  }
}
