package org.farkas.app.project.scope;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.job.project.FileFilter;
import org.farkas.report.BuildReport.Reason;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/** Decides which files a run tests, and says why it leaves the others out. Paths are absolute. */
@NullMarked
public final class SourceScope {
  private final Path home;
  private final Globs globs;
  private final FileRoles roles;
  private final Map<Path, List<BuildTarget>> targets = new HashMap<>();

  /** The files that are in scope whatever their role is. */
  private final Set<Path> kept = new HashSet<>();

  /** The folders and file names of the sources in scope, whose headers are in scope too. */
  private final Set<Path> opened = new HashSet<>();

  private final Map<Path, Optional<FileRoles.Role>> known = new ConcurrentHashMap<>();
  private final Predicate<Path> included;
  private final Predicate<Path> includedTests;
  private final Predicate<Path> added;
  private final Predicate<Path> excluded;

  /**
   * The user's choice.
   *
   * @param measures whether the project's own tests are measured; an include then takes one of them
   *     only if it has the word "test"
   */
  public record Globs(
      List<String> includes, List<String> excludes, List<String> also, boolean measures) {}

  public SourceScope(Path home, Globs globs) {
    this.home = home;
    this.globs = globs;
    this.roles = new FileRoles(home);
    this.included = FileFilter.matching(globs.includes());
    this.added = FileFilter.matching(globs.also());
    this.excluded = FileFilter.matching(globs.excludes());
    this.includedTests =
        FileFilter.matching(
            globs.includes().stream()
                .filter(glob -> !globs.measures() || glob.toLowerCase(Locale.ROOT).contains("test"))
                .toList());
  }

  /** Takes note of what the build compiles. */
  public void learn(List<SourceFile> compilations) {
    compilations.forEach(
        each -> targets.computeIfAbsent(each.file(), _ -> new ArrayList<>()).add(each.target()));
    known.clear();
  }

  /** Takes note of programs that only use the project's library. */
  public void markAsExamples(Collection<Path> programs) {
    programs.forEach(it -> targets.put(it, List.of(new BuildTarget("", BuildTarget.Kind.EXAMPLE))));
    known.clear();
  }

  /** Keeps files in scope whatever their role is. */
  public void keep(Collection<Path> files) {
    kept.addAll(files);
  }

  /** Takes the headers that belong to a source file in scope. */
  public void open(Path source) {
    opened.add(stem(source));
    role(source).ifPresent(role -> opened.add(role.cause()));
  }

  private static Path stem(Path file) {
    return Path.of(ProjectSources.identifier(file.getFileName()));
  }

  private Optional<FileRoles.Role> role(Path file) {
    return known.computeIfAbsent(file, _ -> roles.of(file, targets.getOrDefault(file, List.of())));
  }

  /** Whether {@code --also} or a stored suite asks for a file; globs start at {@code base}. */
  public boolean isAdded(Path file, Path base) {
    return kept.contains(file) || added.test(base.relativize(file));
  }

  public boolean isIncluded(Path file, Path base) {
    return included.test(base.relativize(file));
  }

  /** Why a file is left out although no glob excludes it. */
  public Optional<Reason> reason(Path file, Path base) {
    Optional<FileRoles.Role> found = role(file);
    if (found.isEmpty() || isAdded(file, base)) {
      return Optional.empty();
    }
    FileRoles.Role role = found.get();
    boolean named =
        (role.reason() == Reason.TESTS ? includedTests : included).test(base.relativize(file));
    boolean ofSource =
        !FileKind.SOURCE.has(file)
            && opened.contains(role.cause().equals(file) ? stem(file) : role.cause());
    return named || ofSource ? Optional.empty() : Optional.of(role.reason());
  }

  /** The filter for paths from a folder. With includes, {@code --also} adds to them. */
  public FileFilter filter(Path base) {
    List<String> includes =
        globs.includes().isEmpty()
            ? List.of()
            : Stream.concat(globs.includes().stream(), globs.also().stream()).toList();
    return new FileFilter(
        includes,
        globs.excludes(),
        file -> reason(base.resolve(file).normalize(), base).isPresent());
  }

  /** Whether tested code may be linked with a file: dependencies may, tests and examples not. */
  public boolean isLinkable(Path file, Path base) {
    return !excluded.test(base.relativize(file))
        && reason(file, base).filter(it -> it == Reason.TESTS || it == Reason.EXAMPLES).isEmpty();
  }

  /** Whether a file has no role, and so is the project's own code. */
  public boolean isOwn(Path file) {
    return file.startsWith(home) && role(file).isEmpty();
  }

  /** Whether a file belongs to a copy of another project. */
  public boolean isVendored(Path file) {
    return file.startsWith(home)
        && role(file).filter(it -> it.reason() == Reason.VENDORED).isPresent();
  }
}
