package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Headers of the user's that call themselves system headers ({@code #pragma GCC system_header}) so
 * that compilers give no warnings about them. Clang takes what follows such a line for a system
 * header's text, which a preprocessed text that keeps {@code #include} lines of those has no place
 * for: the line that includes such a header leads to the user's text. So clang reads a copy without
 * the line instead of the header, under the header's name; no place in it moves.
 */
final class SystemHeaderPragmas {
  private static final String SAYS = "(?:GCC|clang)\\h+system_header";

  private static final Pattern PRAGMA =
      Pattern.compile(
          "#\\h*pragma\\h+%1$s\\b|\\b_Pragma\\h*\\(\\h*\"\\h*%1$s\\h*\"\\h*\\)".formatted(SAYS));

  private SystemHeaderPragmas() {}

  /**
   * Looks for such headers among the user's files of a preprocessed text, and adds their copies to
   * the overlay.
   *
   * @param raw one byte a char
   * @return whether there are any that the overlay did not have
   */
  static boolean remove(String raw, FileOverlay overlay) throws IOException {
    boolean any = false;
    for (Path file : UserFiles.named(raw)) {
      String text = overlay.text(file);
      if (!text.contains("system_header")) {
        continue; // much faster than the pattern
      }
      String without = PRAGMA.matcher(text).replaceAll(found -> " ".repeat(found.group().length()));
      if (!without.equals(text)) {
        overlay.put(file, without);
        any = true;
      }
    }
    return any;
  }
}
