package org.farkas.app.existing;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.Manifest;
import org.jspecify.annotations.NullMarked;

/** Copies a project without anything through which a build could write into the original. */
@NullMarked
public final class TreeCopy {
  private static final int MAX_FILES = 500_000;
  private static final long MAX_GIBIBYTES = 8;
  private static final Set<String> HISTORIES = Set.of(".git", ".hg", ".svn");

  /** A folder with one of these holds results of Farkas, or a build with absolute paths. */
  private static final List<String> OUTPUT_MARKERS =
      List.of(Manifest.FILE_NAME, Manifest.OPTIONS_FILE, "CMakeCache.txt", "meson-private");

  /** What CMake writes beside {@code CMakeFiles} when it builds among the sources. */
  private static final Set<String> OF_CMAKE =
      Set.of("CMakeFiles", "CMakeCache.txt", "Makefile", "build.ninja", "CTestTestfile.cmake");

  /** A build may take in generated suites through this file, which is empty in the copy. */
  private static final String SUITES = "tests/CMakeLists.txt";

  private final Path root;
  private final Set<Path> skipped;
  private final List<Path> entries = new ArrayList<>();
  private final List<Path> suites = new ArrayList<>();
  private long bytes;

  private TreeCopy(Path root, Set<Path> skipped) {
    this.root = root;
    this.skipped = skipped;
  }

  /**
   * Copies a tree, and keeps the times of its files.
   *
   * @throws DiagnosticException if it is too large, or the disk is full
   */
  public static void copy(Path root, Path to, Set<Path> skipped) {
    TreeCopy tree = new TreeCopy(root, skipped);
    try {
      tree.list(root);
      Files.createDirectories(to);
      for (Path each : tree.entries) {
        tree.copy(each, to.resolve(root.relativize(each)));
      }
      for (Path each : tree.suites) {
        // Below a link to an output folder elsewhere lies the user's own file.
        Path file = ProjectFiles.real(to.resolve(each));
        if (file.startsWith(ProjectFiles.real(to))) {
          Files.createDirectories(file.resolveSibling(""));
          Files.writeString(file, "");
        }
      }
    } catch (IOException e) {
      throw FullDisk.caused(e, to)
          ? FullDisk.failure(to, FullDisk.SCRATCH_ADVICE, e)
          : DiagnosticException.user(
              "file-unreadable", "can't copy %s: %s".formatted(root, e.getMessage()), "");
    }
  }

  private void list(Path folder) throws IOException {
    boolean configured = Files.isDirectory(folder.resolve("CMakeFiles"));
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
      for (Path each : all) {
        String name = String.valueOf(each.getFileName());
        if ((Files.exists(each.resolve(Manifest.FILE_NAME))
                || Files.exists(each.resolve(Manifest.OPTIONS_FILE)))
            && Files.exists(each.resolve(SUITES))) {
          suites.add(root.relativize(each.resolve(SUITES)));
        }
        if (!HISTORIES.contains(name)
            && !skipped.contains(each)
            && !(configured && OF_CMAKE.contains(name))) {
          add(each);
        }
      }
    }
  }

  private void add(Path entry) throws IOException {
    BasicFileAttributes facts =
        Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    boolean readable = facts.isSymbolicLink() || Files.isReadable(entry);
    if (facts.isOther() || !readable || (facts.isDirectory() && isOutput(entry))) {
      return;
    }
    entries.add(entry);
    bytes += facts.size();
    if (entries.size() > MAX_FILES || bytes > MAX_GIBIBYTES << 30) {
      throw DiagnosticException.user(
          "project-too-large",
          "%s is too large to copy for its build: the limits are %d files and %d GiB"
              .formatted(root, MAX_FILES, MAX_GIBIBYTES),
          "name the project's own folder, or a fresh checkout");
    }
    if (facts.isDirectory()) {
      list(entry);
    }
  }

  /** Whether a folder holds results of Farkas or a configured build, which no copy has. */
  public static boolean isOutput(Path folder) {
    return !Files.exists(folder.resolve("CMakeLists.txt"))
        && OUTPUT_MARKERS.stream().map(folder::resolve).anyMatch(Files::exists);
  }

  /** Whether Maven or Gradle builds into a folder. */
  public static boolean isBuiltForJava(Path folder) {
    Stream<String> scripts =
        switch (String.valueOf(folder.getFileName())) {
          case "target" -> Stream.of("pom.xml");
          case "build" -> Stream.of("build.gradle", "build.gradle.kts");
          default -> Stream.empty();
        };
    return scripts.map(folder::resolveSibling).anyMatch(Files::exists);
  }

  private void copy(Path entry, Path copy) throws IOException {
    if (Files.isSymbolicLink(entry)) {
      Path folder = Objects.requireNonNull(entry.getParent());
      Path target = ProjectFiles.real(folder.resolve(Files.readSymbolicLink(entry)));
      Path relative = folder.equals(target) ? Path.of(".") : folder.relativize(target);
      Files.createSymbolicLink(copy, target.startsWith(root) ? relative : target);
    } else if (Files.isDirectory(entry)) {
      Files.createDirectory(copy);
    } else {
      Files.copy(entry, copy, StandardCopyOption.COPY_ATTRIBUTES);
    }
  }
}
