package org.farkas.frontend.clang.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.base.ByteOrderMark;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** Expands {@code @file} arguments by gcc's rules for quotes and backslashes. */
@NullMarked
public final class ResponseFiles {
  private static final int MAX_DEPTH = 16;
  private static final long MAX_BYTES = 1 << 20;

  private ResponseFiles() {}

  /**
   * Replaces each {@code @file} with the flags in that file.
   *
   * @param folder the base of relative file names, including nested ones
   * @throws DiagnosticException if a file cannot be read, or includes itself
   */
  public static List<String> expand(List<String> flags, Path folder) {
    return expand(flags, folder, 0);
  }

  private static List<String> expand(List<String> flags, Path folder, int depth) {
    List<String> result = new ArrayList<>();
    for (String flag : flags) {
      if (!flag.startsWith("@")) {
        result.add(flag);
      } else if (depth == MAX_DEPTH) {
        throw unusable(flag, "it includes itself");
      } else {
        result.addAll(expand(CommandWords.ofResponseFile(read(flag, folder)), folder, depth + 1));
      }
    }
    return result;
  }

  private static String read(String flag, Path folder) {
    try {
      Path file = folder.resolve(flag.substring(1));
      if (!Files.isRegularFile(file)) {
        throw unusable(flag, "there is no file " + file);
      }
      if (Files.size(file) > MAX_BYTES) {
        throw unusable(flag, "it is larger than 1 MiB");
      }
      return ByteOrderMark.decode(Files.readAllBytes(file));
    } catch (IOException | InvalidPathException e) {
      throw unusable(flag, e.toString());
    }
  }

  private static DiagnosticException unusable(String flag, String why) {
    return DiagnosticException.user(
        "bad-flag", "can't read flags from " + flag + ": " + why, "give a text file of flags");
  }
}
