package org.farkas.app.diff;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.existing.TreeCopy;
import org.farkas.base.ProjectFiles;
import org.farkas.job.options.Values;
import org.jspecify.annotations.NullMarked;

/**
 * The work tree, and a copy of the old version. The copy repeats the whole path of the work tree
 * below a scratch folder, so that a relative path means the same in both.
 */
@NullMarked
public final class Versions implements AutoCloseable {
  private static final Pattern SOURCE =
      Pattern.compile("(?s).*\\.(java|kt|[chi](c|h|pp|xx|\\+\\+)?|[CSs]|in[cl]|tpp)");

  public final String name;

  /** The root of the repository, or else of the project. */
  public final Path top;

  /** Where the old version lies, if it is a folder. */
  public final Optional<Path> folder;

  /** Whether the old version is a commit that the work tree does not descend from. */
  public final boolean isOnOtherBranch;

  private final ScratchFolder scratch = ScratchFolder.create();
  private final Path mirror = ProjectFiles.real(scratch.path()).resolve("old");
  private final Set<Path> skipped = new HashSet<>();

  /**
   * Copies the old version. Both paths are real ones.
   *
   * @param name a revision, or else a folder that corresponds to the project's
   */
  public Versions(String name, Path project, Path out) {
    this.name = name;
    try {
      Optional<Revision> revision = Revision.find(name, project, scratch.path());
      if (revision.isEmpty() && (name.isEmpty() || !Files.isDirectory(Values.path(name)))) {
        throw Revision.unknown(name, project, scratch.path());
      }
      isOnOtherBranch = revision.filter(Revision::isOnOtherBranch).isPresent();
      top = revision.map(Revision::top).orElse(project);
      folder =
          revision.isPresent()
              ? Optional.empty()
              : Optional.of(ProjectFiles.real(Values.path(name)));
      skipped.addAll(List.of(out, scratch.path(), top, folder.orElse(top)));
      copy(folder.orElse(top), old(top));
      if (revision.isPresent()) {
        revision.get().restoreIn(old(top));
      }
    } catch (IOException e) {
      close();
      throw new UncheckedIOException(e);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  public static boolean isSource(Path file) {
    return SOURCE.matcher(file.toString()).matches();
  }

  /** Leaves out what Maven and Gradle have built, which may be from either version. */
  private void copy(Path from, Path to) {
    files(from).stream()
        .map(it -> it.resolveSibling(""))
        .distinct()
        .flatMap(it -> Stream.of(it.resolve("target"), it.resolve("build")))
        .filter(TreeCopy::isBuiltForJava)
        .forEach(skipped::add);
    TreeCopy.copy(from, to, skipped);
  }

  private List<Path> files(Path root) {
    List<Path> all = new ArrayList<>();
    ProjectFiles.walk(
        root,
        it ->
            it.equals(root)
                || !(skipped.contains(it) || it.endsWith(".git") || TreeCopy.isOutput(it)),
        all::add);
    return all;
  }

  /** The place of an absolute path in the old version. */
  public Path old(Path current) {
    return Path.of(mirror.toString(), current.toString());
  }

  /** The reverse; any other path stays as it is. */
  public Path current(Path old) {
    return Path.of(shown(old.toString()));
  }

  /** A text without the scratch folder in its paths. */
  public String shown(String text) {
    return text.replace(mirror.toString(), "").replace(mirror.resolveSibling("new").toString(), "");
  }

  /** A text whose paths into the project lead into the copy. */
  public String relocated(String text) {
    String roots =
        Stream.of(top, folder.orElse(top))
            .map(Path::toString)
            .sorted(Comparator.reverseOrder())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    return text.replaceAll(
        "(?<=^|[\\s\"'=,@]|-I|-i[a-z]{5,8})(" + roots + ")(?![\\w.+-])",
        Matcher.quoteReplacement(old(top).toString()));
  }

  /** Copies the work tree, for a build that writes into it. Returns the place of a path there. */
  public Path copyOfCurrent(Path path) {
    Path other = mirror.resolveSibling("new");
    Path copy = Path.of(other.toString(), top.toString());
    copy(top, copy);
    Optional<Revision> head =
        Revision.find("HEAD", top, scratch.path()).filter(it -> it.top().equals(top));
    try {
      if (folder.isEmpty() && head.isPresent()) {
        head.get().shareWith(copy);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Path.of(other.toString(), path.toString());
  }

  /** The files of both versions, by their places in the work tree. */
  public List<Path> files() {
    return Stream.concat(files(top).stream(), files(old(top)).stream().map(this::current))
        .distinct()
        .sorted()
        .toList();
  }

  public boolean differs(Path current) {
    try {
      return Files.mismatch(current, old(current)) >= 0;
    } catch (IOException _) {
      return Files.isRegularFile(current) || Files.isRegularFile(old(current));
    }
  }

  public Path scratch() {
    return scratch.path();
  }

  @Override
  public void close() {
    scratch.close();
  }
}
