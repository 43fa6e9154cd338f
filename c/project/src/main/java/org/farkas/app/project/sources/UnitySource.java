package org.farkas.app.project.sources;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.frontend.clang.ConfiguredText;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.driver.NotModelled;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A generated file that includes several sources. The macros of one also hold in the later ones.
 */
@NullMarked
final class UnitySource {
  private final Path file;
  private final Path directory;
  private final List<String> flags;
  private @Nullable Map<Path, NavigableMap<Integer, String>> joined;

  UnitySource(Path file, Path directory, List<String> flags) {
    this.file = file;
    this.directory = directory;
    this.flags = flags;
  }

  /** The flags of one of its sources, with a mark if that has other code by itself. */
  synchronized List<String> flagsOf(Path source) {
    if (joined == null) {
      joined = code(file);
    }
    return joined.entrySet().containsAll(code(source).entrySet())
        ? flags
        : Stream.concat(flags.stream(), Stream.of(NotModelled.UNITY)).toList();
  }

  private Map<Path, NavigableMap<Integer, String>> code(Path source) {
    List<String> all = new ArrayList<>(FlagPaths.absolute(flags, directory));
    all.add("-D__FILE__=\"\""); // the two spell the path differently
    try (ScratchFolder scratch = ScratchFolder.create()) {
      return ConfiguredText.of(source, all, scratch.path()).lines().code();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
