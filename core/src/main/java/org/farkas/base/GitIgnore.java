package org.farkas.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Asks Git which files it ignores. They may be private, so their data must not reach a suite, which
 * the user commits. If there are rules but Git cannot be asked, every file counts as ignored.
 */
@NullMarked
public final class GitIgnore {
  private static final long GIT_MILLIS = 60_000;
  private static final String RULES = ".gitignore";

  /** A hook gets variables that name its own repository. */
  private static final List<String> GIT =
      List.of(
          "env",
          "-uGIT_DIR",
          "-uGIT_WORK_TREE",
          "-uGIT_INDEX_FILE",
          "git",
          "--no-optional-locks",
          "-c",
          "core.fsmonitor=false");

  private static final List<String> LIST =
      List.of("ls-files", "-z", "--cached", "--others", "--exclude-standard");

  private final Path scratch;

  private GitIgnore(Path scratch) {
    this.scratch = scratch;
  }

  /**
   * The files that Git does not ignore, in their order. A {@code .gitignore} also counts without a
   * repository. A repository that ignores the whole root has no say about its files.
   *
   * @param files named from the root
   */
  public static List<Path> unignored(Path root, Collection<Path> files) {
    Path real = ProjectFiles.real(root);

    if (files.isEmpty() || !hasRules(real, files)) {
      return List.copyOf(files);
    }
    try {
      Set<Path> listed = listed(real);
      return files.stream().filter(it -> listed.contains(real.resolve(it))).toList();
    } catch (IOException | DiagnosticException e) {
      DebugLog.failure("cannot ask Git what it ignores in " + root, e);
      return List.of();
    }
  }

  private static Optional<Path> repository(Path folder) {
    return ProjectFiles.upwards(folder).filter(it -> Files.exists(it.resolve(".git"))).findFirst();
  }

  private static boolean hasRules(Path root, Collection<Path> files) {
    Stream<Path> inside =
        files.stream()
            .flatMap(it -> Stream.iterate(it.getParent(), Objects::nonNull, Path::getParent))
            .distinct()
            .map(root::resolve);
    Stream<Path> around =
        repository(root).isPresent() ? ProjectFiles.upwards(root) : Stream.of(root);
    return Stream.concat(around, inside)
        .anyMatch(it -> Files.exists(it.resolve(RULES)) || Files.exists(it.resolve(".git")));
  }

  private static Set<Path> listed(Path root) throws IOException {
    Path scratch = Files.createTempDirectory("farkas-git");
    OwnedFiles.addTemporaryFolder(scratch);
    try {
      return new GitIgnore(scratch).below(root);
    } finally {
      OwnedFiles.in(scratch, OwnedFiles.Evidence.NONE).deleteBelow("", _ -> false);
      OwnedFiles.deleteIfEmpty(scratch);
      OwnedFiles.removeTemporaryFolder(scratch);
    }
  }

  /** Git names only the folder of a submodule or another inner repository. */
  private Set<Path> below(Path folder) {
    Set<Path> all = new HashSet<>();
    for (String name : names(folder)) {
      Path entry = folder.resolve(name).normalize();
      all.add(entry);
      if (!entry.equals(folder)
          && !Files.isSymbolicLink(entry)
          && Files.exists(entry.resolve(".git"))) {
        all.addAll(below(entry));
      }
    }
    return all;
  }

  /** Git refuses the repository of another user. Its rules then apply to an empty repository. */
  private List<String> names(Path folder) {
    List<String> names =
        repository(folder)
            .flatMap(top -> list(folder, List.of()).or(() -> listWithoutRepository(folder, top)))
            .orElse(List.of());
    return names.isEmpty() ? listWithoutRepository(folder, folder).orElse(List.of()) : names;
  }

  private Optional<List<String>> listWithoutRepository(Path folder, Path top) {
    String empty = scratch.resolve("empty").toString();
    return git(scratch, List.of("init", "-q", "--bare", "--template=", empty)).succeeded()
        ? list(folder, List.of("--git-dir=" + empty, "--work-tree=" + top))
        : Optional.empty();
  }

  private Optional<List<String>> list(Path folder, List<String> options) {
    return Optional.of(git(folder, Stream.concat(options.stream(), LIST.stream()).toList()))
        .filter(ToolRun::succeeded)
        .map(it -> Stream.of(it.output().split("\0", -1)).filter(name -> !name.isEmpty()).toList());
  }

  private ToolRun git(Path folder, List<String> arguments) {
    List<String> command = new ArrayList<>(GIT);
    command.addAll(arguments);
    return ToolRun.run(command, folder, Path.of("/dev/null"), scratch.resolve("log"), GIT_MILLIS);
  }
}
