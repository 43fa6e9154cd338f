package org.farkas.app.project.scope;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.job.output.Manifest;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the headers with function bodies that no module includes. Two kinds belong to code that the
 * build switches off, and are left out: a header whose nearest sources are all outside the run, and
 * one that only a skipped {@code #include} names. All paths are relative to the project's root.
 */
@NullMarked
public final class UnreachedHeaders {
  private static final Pattern HEADER =
      Pattern.compile("(?s).*\\.(h|H|hh|hpp|hxx|inl|ipp|tpp|tcc)");
  private static final Pattern SOURCE = Pattern.compile("(?s).*\\.(c|C|cc|cpp|cxx|c\\+\\+)");

  private final Path root;
  private final Path out;
  private final Set<Path> modules;
  private final List<Path> headers = new ArrayList<>();

  /**
   * Lists the headers below a folder.
   *
   * @param root absolute, like {@code out} and {@code folder}
   * @param modules the source files that the build compiles
   */
  public UnreachedHeaders(Path root, Path out, Path folder, Set<Path> modules) {
    this.root = root;
    this.out = out;
    this.modules = modules;
    list(folder, true);
  }

  private void list(Path folder, boolean parentIsBuilt) {
    List<Path> entries;
    try (Stream<Path> all = Files.list(folder)) {
      entries = all.filter(each -> !name(each).startsWith(".")).sorted().toList();
    } catch (IOException _) {
      return; // no compiler can read it either
    }
    List<Path> sources = files(entries, SOURCE);
    boolean built =
        sources.isEmpty() ? parentIsBuilt : sources.stream().anyMatch(modules::contains);
    if (built) {
      headers.addAll(files(entries, HEADER));
    }
    entries.stream()
        .filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS) && !isOutput(each))
        .forEach(each -> list(each, built || folder.equals(root)));
  }

  private List<Path> files(List<Path> entries, Pattern kind) {
    return entries.stream()
        .filter(each -> kind.matcher(name(each)).matches() && Files.isRegularFile(each))
        .map(root::relativize)
        .toList();
  }

  private boolean isOutput(Path folder) {
    return folder.equals(out)
        || Stream.of(Manifest.FILE_NAME, "CMakeCache.txt")
            .map(folder::resolve)
            .anyMatch(Files::exists);
  }

  /**
   * The headers that are left.
   *
   * @param read the files that the modules were compiled from
   * @param chosen whether the user's globs take a header
   */
  public List<Path> besides(Set<Path> read, Predicate<Path> chosen) {
    if (headers.stream().filter(chosen).allMatch(read::contains)) {
      return List.of();
    }
    Map<String, List<Path>> byName =
        Stream.concat(headers.stream(), read.stream())
            .collect(Collectors.groupingBy(UnreachedHeaders::name));
    Set<Path> named = new HashSet<>(read);
    Deque<Path> pending = new ArrayDeque<>(read);
    while (!pending.isEmpty()) {
      for (String include : HeaderText.of(root.resolve(pending.remove())).includes()) {
        List<Path> meant =
            byName.getOrDefault(include.substring(include.lastIndexOf('/') + 1), List.of()).stream()
                .filter(each -> ("/" + each).endsWith("/" + include))
                .toList();
        if (meant.stream().noneMatch(read::contains)) {
          meant.stream().filter(named::add).forEach(pending::add);
        }
      }
    }
    return headers.stream()
        .filter(each -> !named.contains(each) && chosen.test(each))
        .filter(each -> HeaderText.of(root.resolve(each)).hasFunctionBody())
        .toList();
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
