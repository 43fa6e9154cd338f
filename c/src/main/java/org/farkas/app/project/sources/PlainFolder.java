package org.farkas.app.project.sources;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.job.output.Manifest;
import org.farkas.source.FileKind;
import org.jspecify.annotations.NullMarked;

/**
 * A folder without a build description: its source files, each with the header folders that it
 * needs.
 */
@NullMarked
final class PlainFolder {
  private static final Pattern INCLUDE =
      Pattern.compile("^[ \\t]*#[ \\t]*include[ \\t]*([<\"])([\\w./+ -]+)[>\"]", Pattern.MULTILINE);

  private static final List<Path> SYSTEM_HEADERS =
      List.of(Path.of("/usr/include"), Path.of("/usr/include/x86_64-linux-gnu"));
  private static final Set<String> COMPILER_HEADERS =
      Set.of("stddef.h", "stdbool.h", "stdarg.h", "stdatomic.h", "float.h");

  private final Path root;
  private final List<Path> files;
  private final Map<Path, List<Path>> byName;
  private final Map<Path, List<Include>> includes = new HashMap<>();

  private record Include(Path name, boolean quoted) {}

  private PlainFolder(Path root, List<Path> files) {
    this.root = root;
    this.files = files;
    this.byName = files.stream().collect(Collectors.groupingBy(Path::getFileName));
  }

  /**
   * The files of a folder and its subfolders, without hidden folders and those of builds and
   * results.
   */
  static List<SourceFile> read(Path folder, Path out) {
    PlainFolder plain = of(folder, out);
    return plain.files.stream().filter(FileKind.SOURCE::has).map(plain::source).toList();
  }

  static PlainFolder of(Path folder, Path out) {
    List<Path> files = new ArrayList<>();
    list(folder, out, files);
    return new PlainFolder(folder, files);
  }

  private static void list(Path folder, Path out, List<Path> files) {
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry :
          entries
              .filter(each -> !each.getFileName().toString().startsWith("."))
              .sorted()
              .toList()) {
        if (Files.isRegularFile(entry)) {
          files.add(entry);
        } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
            && !entry.equals(out)
            && !isOutput(entry)) {
          list(entry, out, files);
        }
      }
    } catch (IOException _) {
      throw DiagnosticException.user("file-unreadable", "can't read the folder " + folder, "");
    }
  }

  private static boolean isOutput(Path folder) {
    return Stream.of(Manifest.FILE_NAME, "CMakeCache.txt")
        .map(folder::resolve)
        .anyMatch(Files::exists);
  }

  /** Follows the includes, whatever conditions stand around them. */
  SourceFile source(Path file) {
    Set<Path> folders = new LinkedHashSet<>();
    Set<Path> seen = new HashSet<>(Set.of(file));
    Deque<Path> pending = new ArrayDeque<>(seen);
    while (!pending.isEmpty()) {
      Path includer = pending.remove();
      for (Include include : includes.computeIfAbsent(includer, PlainFolder::scan)) {
        find(include, includer, folders).filter(seen::add).ifPresent(pending::add);
      }
    }
    return new SourceFile(file, root, folders.stream().map(folder -> "-I" + folder).toList());
  }

  /** The included file; its folder is added if the compiler would not find it yet. */
  private Optional<Path> find(Include include, Path includer, Set<Path> folders) {
    Stream<Path> beside =
        include.quoted() ? Stream.of(includer.resolveSibling(".")) : Stream.empty();
    Optional<Path> found =
        Stream.concat(beside, folders.stream())
            .map(folder -> folder.resolve(include.name()).normalize())
            .filter(Files::isRegularFile)
            .findFirst();
    if (found.isPresent() || (!include.quoted() && isOfTheSystem(include.name()))) {
      return found;
    }
    Optional<Path> nearest =
        byName.getOrDefault(include.name().getFileName(), List.of()).stream()
            .filter(each -> each.endsWith(include.name()))
            .min(Comparator.comparingInt(each -> includer.relativize(each).getNameCount()));
    nearest.ifPresent(
        each -> folders.add(each.resolve("../".repeat(include.name().getNameCount())).normalize()));
    return nearest;
  }

  private static boolean isOfTheSystem(Path name) {
    return COMPILER_HEADERS.contains(name.toString())
        || SYSTEM_HEADERS.stream().anyMatch(folder -> Files.exists(folder.resolve(name)));
  }

  private static List<Include> scan(Path file) {
    try {
      String text =
          Files.readString(file, StandardCharsets.ISO_8859_1)
              .replaceFirst("^\u00ef\u00bb\u00bf", "");
      return INCLUDE
          .matcher(text)
          .results()
          .map(each -> new Include(Path.of(each.group(2)).normalize(), each.group(1).equals("\"")))
          .filter(each -> !each.name().isAbsolute())
          .toList();
    } catch (IOException _) {
      return List.of(); // the compiler reports it
    }
  }
}
