package org.farkas.job.project;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * The globs of {@code --include} and {@code --exclude}. They match paths from the project's root. A
 * glob without a slash matches at any depth, and one that matches a folder matches all in it.
 */
@NullMarked
public final class FileFilter {
  private final List<String> includeGlobs;
  private final Predicate<Path> includes;
  private final Predicate<Path> excludes;

  public FileFilter(List<String> includes, List<String> excludes) {
    this(includes, excludes, _ -> false);
  }

  /** A filter that also excludes the files for which a predicate holds. */
  public FileFilter(List<String> includes, List<String> excludes, Predicate<Path> leftOut) {
    this.includeGlobs = List.copyOf(includes);
    this.includes = includes.isEmpty() ? _ -> true : matching(includes);
    this.excludes = leftOut.or(matching(excludes));
  }

  private static Stream<PathMatcher> matchers(String given) {
    String glob = given.replaceFirst("^\\./", "").replaceFirst("/+$", "");
    String anywhere = glob.contains("/") ? glob : "**/" + glob;
    try {
      return Stream.of(anywhere, anywhere.replace("**/", ""), anywhere.replaceFirst("^\\*\\*/", ""))
          .flatMap(each -> Stream.of(each, each + "/**"))
          .map(each -> FileSystems.getDefault().getPathMatcher("glob:" + each))
          .toList()
          .stream();
    } catch (PatternSyntaxException e) {
      throw DiagnosticException.user(
          "bad-option",
          "'%s' is not a valid glob: %s".formatted(given, e.getDescription()),
          "write it like 'src/**/*.c'");
    }
  }

  /** Whether one of some globs matches a file. */
  public static Predicate<Path> matching(List<String> globs) {
    List<PathMatcher> all = globs.stream().flatMap(FileFilter::matchers).toList();
    return file -> all.stream().anyMatch(each -> each.matches(file));
  }

  public boolean takes(Path file) {
    return includes.test(file) && !excludes(file);
  }

  /** A warning for each include that matches none of these names, because it may be mistyped. */
  public List<String> unusedIncludes(List<Path> names) {
    return includeGlobs.stream()
        .filter(glob -> matchers(glob).noneMatch(each -> names.stream().anyMatch(each::matches)))
        .map("warning: the include pattern '%s' matches nothing that can be tested"::formatted)
        .toList();
  }

  /** Whether a file is neither tested nor counted as a header of the project. */
  public boolean excludes(Path file) {
    return excludes.test(file);
  }
}
