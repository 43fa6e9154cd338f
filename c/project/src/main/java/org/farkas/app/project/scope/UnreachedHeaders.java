package org.farkas.app.project.scope;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.scan.HeaderText;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.job.output.Manifest;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the headers with function bodies that no module includes. Two kinds belong to code that the
 * build switches off, and are left out: a header whose nearest sources are all outside the run, and
 * one that only a skipped {@code #include} names. All paths are relative to the project's root.
 */
@NullMarked
public final class UnreachedHeaders {
  private final Path root;
  private final Path out;
  private final Set<Path> modules;
  private final Predicate<Path> chosen;
  private final List<Path> headers = new ArrayList<>();

  /**
   * Lists the headers below a folder.
   *
   * @param root absolute, like {@code out} and {@code folder}
   * @param modules the source files that the build compiles
   * @param chosen whether a file is in scope
   */
  public UnreachedHeaders(
      Path root, Path out, Path folder, Set<Path> modules, Predicate<Path> chosen) {
    this.chosen = chosen;
    this.root = root;
    this.out = out;
    this.modules = modules;
    list(folder, true);
  }

  private void list(Path folder, boolean parentIsBuilt) {
    List<Path> entries =
        ProjectFiles.entries(folder).stream().filter(each -> !name(each).startsWith(".")).toList();
    List<Path> sources =
        files(entries, FileKind.SOURCE::has).stream().filter(chosen.or(modules::contains)).toList();
    boolean built =
        sources.isEmpty() ? parentIsBuilt : sources.stream().anyMatch(modules::contains);
    if (built) {
      headers.addAll(
          files(entries, it -> FileKind.HEADER.has(it) || FileKind.HEADER_BODIES.has(it)));
    }
    entries.stream()
        .filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS) && !isOutput(each))
        .forEach(each -> list(each, built || folder.equals(root)));
  }

  private List<Path> files(List<Path> entries, Predicate<Path> kind) {
    return entries.stream()
        .filter(each -> kind.test(each) && Files.isRegularFile(each))
        .map(root::relativize)
        .toList();
  }

  private boolean isOutput(Path folder) {
    return folder.equals(out)
        || Stream.of(Manifest.FILE_NAME, Manifest.OPTIONS_FILE, "CMakeCache.txt")
            .map(folder::resolve)
            .anyMatch(Files::exists);
  }

  /**
   * The headers that are left.
   *
   * @param read the files that the modules were compiled from
   */
  public List<Path> besides(Set<Path> read) {
    if (headers.stream().filter(chosen).allMatch(read::contains)) {
      return List.of();
    }
    Set<Path> named =
        new IncludeGraph(root, Stream.concat(headers.stream(), read.stream()).toList())
            .includedBy(read, read);
    named.addAll(read);
    return headers.stream()
        .filter(each -> !named.contains(each) && chosen.test(each))
        .filter(each -> HeaderText.of(root.resolve(each)).hasFunctionBody())
        .toList();
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
