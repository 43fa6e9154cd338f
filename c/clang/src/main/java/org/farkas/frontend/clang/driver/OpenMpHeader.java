package org.farkas.frontend.clang.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.DebugLog;
import org.farkas.base.NativeLibraries;
import org.jspecify.annotations.NullMarked;

/** Lends clang the {@code omp.h} of the build's compiler, and none of its other own headers. */
@NullMarked
final class OpenMpHeader {
  private OpenMpHeader() {}

  static Stream<String> flags(CompilerFacts facts, List<String> flags) {
    return facts.headerFolders().stream()
        .filter(_ -> ReplacedFlags.of(flags).openMp())
        .map(it -> it.resolve("omp.h"))
        .filter(Files::isRegularFile)
        .limit(1)
        .map(it -> "-idirafter" + folderFor(it));
  }

  private static Path folderFor(Path header) {
    Path folder =
        NativeLibraries.cacheDirectory()
            .resolve("openmp-" + new ContentHash().add(header.toString()));
    try {
      if (!Files.exists(folder.resolve("omp.h"))) {
        // Clang's attribute takes no deallocator.
        String text =
            "#define __malloc__(...) __malloc__\n#include \"%s\"\n#undef __malloc__\n"
                .formatted(header);
        Path draft = Files.createTempFile(Files.createDirectories(folder), "omp", ".tmp");
        Files.move(
            Files.writeString(draft, text),
            folder.resolve("omp.h"),
            StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      DebugLog.failure("cannot write to " + folder, e);
    }
    return folder;
  }
}
