package org.farkas.app.diff;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.CLexer;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which changed files can change the product, apart from the sources that a language
 * compares. A file counts if it is a build script, or if a script or a source names it, directly or
 * through other such files.
 */
@NullMarked
public final class BuildInputs {
  public static final String REASON =
      "the build or the code may read it, and Farkas does not compare it";

  private static final long MAX_TEXT_BYTES = 16 << 20;
  private static final Pattern DOCUMENT =
      Pattern.compile(
          "(?i:.*\\.(md|markdown|rst|adoc|texi|dox|pdf|pod|man)|[^.]*\\.[1-8]|readme.*|(licen[cs]e|copying|copyright|notice|authors|contributors|thanks|change(log|s)|news|todo|release.?notes|doxyfile)([-_.](txt|\\p{Alpha}{3,}))?|farkas\\.yaml)(\\.in)?|INSTALL|compile_commands\\.json|\\.(git|clang|editor).*");

  /** What a build in the work tree leaves. */
  private static final Pattern PRODUCT =
      Pattern.compile(".*\\.(l?[oa]|so[.\\d]*|d|Pl?o|gc(no|da|h)|class|log|status)");

  /** Rules often name these only by their stems. */
  private static final Pattern COMPILED =
      Pattern.compile(
          ".*\\.(?i:s|sx|asm|lds?|y|yy|l|ll|rl|re|in|proto|cu|rs|f|f90|mm?|kt|scala|groovy)");

  private static final Pattern WORD =
      Pattern.compile("[\\p{L}\\w.+-]+/\\*(?!\\.)|[*%]?[\\p{L}\\w.+-]+");

  private final DiffJob job;
  private final Predicate<Path> ignored;
  private final Pattern scripts;
  private final Set<String> words = new HashSet<>();
  private boolean hasScripts;

  /**
   * Reads nothing yet.
   *
   * @param ignored the project's tests, examples and excluded files
   * @param scripts the names of the files that describe the build
   */
  public BuildInputs(DiffJob job, Predicate<Path> ignored, Pattern scripts) {
    this.job = job;
    this.ignored = ignored;
    this.scripts = scripts;
  }

  /** Those of some changed files that count, and differ in more than comments and layout. */
  public List<Path> among(List<Path> changed) {
    List<Path> left =
        changed.stream()
            .filter(
                it ->
                    mayCount(it)
                        && !isLeftByBuild(it)
                        && !code(it).equals(code(job.versions.old(it))))
            .toList();
    if (!left.stream().allMatch(this::isScript)) {
      readNames();
    }
    return left.stream().filter(it -> isScript(it) || isNamed(it)).toList();
  }

  public boolean isScript(Path file) {
    return matches(scripts, file)
        && (file.startsWith(job.root) || job.root.startsWith(file.resolveSibling("")));
  }

  private boolean mayCount(Path file) {
    return !matches(DOCUMENT, file)
        && !ignored.test(file)
        && !job.versions.top.relativize(file).toString().matches("(.*/)?\\.(?!mvn/)[^/]+/.*");
  }

  private boolean isLeftByBuild(Path file) {
    return !Files.exists(job.versions.old(file))
        && (matches(PRODUCT, file) || (Files.isExecutable(file) && !isText(file)));
  }

  private boolean isNamed(Path file) {
    String name = String.valueOf(file.getFileName());
    String stem = name.replaceFirst("\\.[^.]*$", "");
    String ending = name.substring(stem.length());
    if (!file.startsWith(job.root)) {
      return words.contains(name) && !matches(scripts, file);
    }
    return Stream.of(name, "*" + ending, "%" + ending, file.resolveSibling("").getFileName() + "/*")
            .anyMatch(words::contains)
        || (matches(COMPILED, file)
            && (!hasScripts || Stream.of("", ".o", ".c").anyMatch(it -> words.contains(stem + it))))
        || (ending.equals(".properties") && words.contains(stem.replaceFirst("_.*", "")))
        || (ending.matches("\\.(a|so)")
            && !Collections.disjoint(
                words, List.of(stem.replaceFirst("^lib", "-l"), stem.replaceFirst("^lib", ""))));
  }

  private void readNames() {
    Set<Path> unread =
        job.versions.files().stream()
            .filter(it -> it.startsWith(job.root) && mayCount(it))
            .collect(Collectors.toCollection(HashSet::new));
    hasScripts = unread.stream().anyMatch(this::isScript);
    List<Path> next = unread.stream().filter(it -> isScript(it) || Versions.isSource(it)).toList();
    while (!next.isEmpty()) {
      for (Path file : next) {
        unread.remove(file);
        for (Path each :
            job.changed.contains(file) ? List.of(file, job.versions.old(file)) : List.of(file)) {
          code(each).stream()
              .filter(it -> !Versions.isSource(file) || it.contains("\""))
              .flatMap(it -> WORD.matcher(it).results())
              .forEach(it -> words.add(it.group()));
        }
      }
      next = unread.stream().filter(this::isNamed).toList();
    }
  }

  /** The content of a file without comments and layout, as far as its kind is known. */
  public static List<String> code(Path file) {
    if (!Files.isRegularFile(file)) {
      return List.of("(missing)");
    }
    if (!isText(file)) {
      return List.of(ContentHash.ofFile(file));
    }
    String name = String.valueOf(file.getFileName());
    String text = ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
    if (Versions.isSource(file) || name.matches(".*\\.(lds?|proto|gradle|kts|[ch](pp)?\\.in)")) {
      return CLexer.words(text);
    }
    if (name.endsWith(".xml")) {
      return List.of(text.replaceAll("(?s)<!--.*?-->", "").replaceAll(">\\s+<", "><").strip());
    }
    boolean hasComments =
        name.matches(
                "(?i)(gnu)?makefile.*|CMakeLists.txt|meson.*|.*\\.(cmake|mk|am|ac|m4|sh|py|properties|ya?ml|toml)")
            || file.resolveSibling("").endsWith("META-INF/services");
    return hasComments
        ? text.lines()
            .filter(
                it ->
                    !it.matches(
                        "\\s*((#(?!!|(cmake)?define|include|if|else|endif|undef)|dnl\\b).*)?"))
            .toList()
        : List.of(text);
  }

  /** A missing file counts as an empty text. */
  static boolean isText(Path file) {
    return file.toFile().length() <= MAX_TEXT_BYTES
        && !ProjectFiles.text(file, StandardCharsets.ISO_8859_1).contains("\0");
  }

  private static boolean matches(Pattern names, Path file) {
    return names.matcher(String.valueOf(file.getFileName())).matches();
  }
}
