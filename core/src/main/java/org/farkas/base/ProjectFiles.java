package org.farkas.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Names source files independently of the working folder and of where their project is stored. */
@NullMarked
public final class ProjectFiles {
  private static final List<String> REPOSITORY_MARKERS = List.of(".git", ".hg", ".svn");
  private static final List<String> BUILD_FILES =
      List.of(
          "farkas.yaml",
          "compile_commands.json",
          "CMakeLists.txt",
          "Makefile",
          "meson.build",
          "pom.xml",
          "build.gradle",
          "build.gradle.kts",
          "settings.gradle",
          "settings.gradle.kts");
  private static final int MAX_DEPTH = 16;

  private ProjectFiles() {}

  /**
   * The path of a file from the root of its project, with slashes. The root is the enclosing
   * repository; without one, the outermost folder with a build file; without that, the file's own
   * folder.
   */
  public static String name(Path file) {
    Path real = real(file);
    return Optional.ofNullable(real.getParent())
        .map(folder -> root(folder).orElse(folder))
        .map(root -> root.relativize(real))
        .orElse(real)
        .toString();
  }

  /** The repository around a folder, or else the outermost folder with a build file. */
  public static Optional<Path> root(Path folder) {
    List<Path> folders = Stream.iterate(folder, Objects::nonNull, Path::getParent).toList();
    return containing(folders, REPOSITORY_MARKERS)
        .or(() -> containing(folders.reversed(), BUILD_FILES));
  }

  /** An absolute path and the folders above it, up to the root of its Git repository. */
  public static Stream<Path> upwards(Path path) {
    return Stream.iterate(
        path,
        Objects::nonNull,
        each -> Files.exists(each.resolve(".git")) ? null : each.getParent());
  }

  private static Optional<Path> containing(List<Path> folders, List<String> names) {
    return folders.stream()
        .filter(folder -> names.stream().map(folder::resolve).anyMatch(Files::exists))
        .findFirst();
  }

  /** The files below a folder with this ending, without those in hidden folders. */
  public static List<Path> below(Path folder, String ending) {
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

  /** The entries of a folder in the order of their names; none if it cannot be read. */
  public static List<Path> entries(Path folder) {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  public static List<Path> subfolders(Path folder) {
    return entries(folder).stream().filter(Files::isDirectory).toList();
  }

  /** The text of a file, with invalid bytes replaced; empty if it cannot be read. */
  public static String text(Path file, Charset charset) {
    try {
      return new String(Files.readAllBytes(file), charset);
    } catch (IOException _) {
      return "";
    }
  }

  /** Visits the files in the folders that are entered, and skips what cannot be read. */
  public static void walk(
      Path top, Predicate<Path> entered, Consumer<Path> visitor, FileVisitOption... options) {
    SimpleFileVisitor<Path> adapter =
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return entered.test(folder) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            visitor.accept(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return FileVisitResult.CONTINUE;
          }
        };
    try {
      Files.walkFileTree(top, Set.of(options), Integer.MAX_VALUE, adapter);
    } catch (IOException e) {
      DebugLog.failure("cannot list " + top, e);
    }
  }

  /** The absolute path without links, as far as the file exists. */
  public static Path real(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException _) {
      Path absolute = file.toAbsolutePath().normalize();
      Path parent = absolute.getParent();
      return parent == null ? absolute : real(parent).resolve(absolute.getFileName());
    }
  }
}
