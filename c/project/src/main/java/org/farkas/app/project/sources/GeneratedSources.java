package org.farkas.app.project.sources;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.Include;
import org.jspecify.annotations.NullMarked;

/** The files that CMake and Meson write only to include the user's files. */
@NullMarked
final class GeneratedSources {
  private static final Pattern UNITY =
      Pattern.compile("(?s).*/(Unity/unity_[^/]+|[^/]+\\.p/[^/]+-unity\\d*)\\.(c|cc|cpp|cxx)");
  private static final Pattern PRECOMPILED = Pattern.compile("(?s)(.*/)?cmake_pch[^/]*");

  private GeneratedSources() {}

  /** The sources that a file stands for: those of a unity build, or else itself. */
  static List<Path> sourcesOf(Path file, Path directory) {
    List<String> names = UNITY.matcher(file.toString()).matches() ? includes(file) : List.of();
    return names.isEmpty()
        ? List.of(file)
        : names.stream()
            .map(
                name ->
                    Files.exists(file.resolveSibling(name))
                        ? file.resolveSibling(name)
                        : directory.resolve(name))
            .toList();
  }

  /** Whether it is CMake's list of precompiled headers, or the source that compiles that list. */
  static boolean isPrecompiled(Path file) {
    return PRECOMPILED.matcher(file.toString()).matches();
  }

  /** The names in a file's {@code #include} lines; none if it cannot be read. */
  static List<String> includes(Path file) {
    return Include.namesIn(ProjectFiles.text(file, StandardCharsets.UTF_8));
  }
}
