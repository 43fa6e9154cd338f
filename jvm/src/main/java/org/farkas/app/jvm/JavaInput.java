package org.farkas.app.jvm;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * What the user names as a Java subject.
 *
 * @param path a source file, a jar or a folder
 * @param className the only class to test
 */
@NullMarked
public record JavaInput(Optional<Path> path, Optional<String> className, List<Path> classPath) {
  private static final int MAX_DEPTH = 16;

  /** Whether a path holds Java code rather than C. */
  public static boolean isJava(Path path) {
    if (!Files.isDirectory(path)) {
      return path.toString().matches(".*(\\.(java|jar|class)|pom\\.xml)");
    }
    if (Stream.of("compile_commands.json", "CMakeLists.txt")
        .map(path::resolve)
        .anyMatch(Files::exists)) {
      return false;
    }
    return Files.exists(path.resolve(MavenProject.POM))
        || (files(path, ".c").isEmpty()
            && !(files(path, ".java").isEmpty() && files(path, ".class").isEmpty()));
  }

  /** Whether it stands for many classes, which get one report. */
  public boolean isProject() {
    return className.isEmpty() && path.filter(each -> each.toString().endsWith(".java")).isEmpty();
  }

  /** The files below a folder with this ending, without those in hidden folders. */
  static List<Path> files(Path folder, String ending) {
    try (Stream<Path> all =
        Files.find(
            folder,
            MAX_DEPTH,
            (file, facts) -> !facts.isDirectory() && file.toString().endsWith(ending))) {
      return all.filter(each -> !("/" + folder.relativize(each)).contains("/.")).sorted().toList();
    } catch (IOException | UncheckedIOException _) {
      return List.of();
    }
  }

  /** Splits class paths as {@code java} does: at colons, with {@code folder/*} for all its jars. */
  public static List<Path> parseClassPath(List<String> given) {
    List<Path> entries = new ArrayList<>();
    for (String each :
        given.stream()
            .flatMap(text -> Stream.of(text.strip().split(File.pathSeparator)))
            .filter(text -> !text.isEmpty())
            .toList()) {
      Path entry = Path.of(each.replaceFirst("(^|/)\\*$", "$1."));
      if (!Files.exists(entry)) {
        throw DiagnosticException.user(
            "file-missing",
            "the class path names %s, which does not exist".formatted(each),
            "separate the entries with ':'");
      }
      entries.addAll(
          each.endsWith("*")
              ? files(entry, ".jar").stream().filter(jar -> entry.equals(jar.getParent())).toList()
              : List.of(entry));
    }
    return entries;
  }
}
