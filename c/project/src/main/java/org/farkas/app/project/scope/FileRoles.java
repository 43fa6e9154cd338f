package org.farkas.app.project.scope;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.BuildTarget.Kind;
import org.farkas.app.project.sources.PlainFolder;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.scan.HeaderText;
import org.farkas.report.BuildReport.Reason;
import org.jspecify.annotations.NullMarked;

/** Tells the project's own code from its tests, examples and dependencies, without parsing it. */
@NullMarked
public final class FileRoles {
  private static final Pattern EXAMPLE_FOLDER =
      Pattern.compile("(?i)(.*[-_])?(examples?|benchmarks?|fuzz(ers?|ing)?|ossfuzz|tutorials?)");

  private static final Pattern VENDORED_FOLDER =
      Pattern.compile("(?i)(third|3rd)[-_]?party|vendored|node_modules|managed_components");

  /** Deeper in a project these names may be its own, such as USB's vendor class. */
  private static final Pattern OUTER_EXAMPLE_FOLDER =
      Pattern.compile("(?i)samples|demos?|bench|docs?|documentation");

  private static final Pattern OUTER_VENDORED_FOLDER =
      Pattern.compile("(?i)vendors?|extern(als?)?|deps|dependencies|subprojects|contrib");

  private static final Pattern BUNDLED_FOLDER = Pattern.compile("(?i)bundled|extern(als?)?|deps");
  private static final Pattern JOINED_FOLDER =
      Pattern.compile("(?i)single[-_]?(include|header)s?|amalgam\\w*");
  private static final Pattern LICENCE =
      Pattern.compile("(?i)(licen[cs]e|copying)(\\.(txt|md|rst))?");

  private static final int OUTER_LEVELS = 2;

  private static final Pattern EXAMPLE_FILE =
      Pattern.compile("(?i)(.*[-_])?(examples?|benchmarks?|fuzz(er)?)([-_\\d].*)?\\.\\w+");

  private static final Pattern ENTRY = Pattern.compile("\\b(main|TEST(_[FP]|_CASE)?)\\s*\\(");
  private static final Pattern SUBMODULE = Pattern.compile("(?m)^\\s*path\\s*=\\s*(.*\\S)");

  private final Path home;
  private final Set<String> submodules;
  private final CopiedHeaders copies;
  private final Map<Path, Boolean> buildFolders = new ConcurrentHashMap<>();
  private final Map<Path, Boolean> bundledFolders = new ConcurrentHashMap<>();

  /**
   * Why a file is left out.
   *
   * @param cause the folder or file whose role it has; absolute
   */
  public record Role(Reason reason, Path cause) {}

  public FileRoles(Path home) {
    this.home = home;
    this.copies = new CopiedHeaders(licencesIn(home));
    this.submodules =
        SUBMODULE
            .matcher(HeaderText.of(home.resolve(".gitmodules")).text())
            .results()
            .map(each -> each.group(1))
            .collect(Collectors.toSet());
  }

  /**
   * The role of a file with an absolute path; empty for the project's own code.
   *
   * @param targets those for which the build compiles it
   */
  public Optional<Role> of(Path file, List<BuildTarget> targets) {
    Path path = home.relativize(file);
    for (int level = 1; level < path.getNameCount(); level++) {
      Path folder = path.subpath(0, level);
      Optional<Reason> reason = ofFolder(folder);
      if (reason.isPresent()) {
        return Optional.of(new Role(reason.get(), home.resolve(folder).normalize()));
      }
    }
    return ofFile(file, targets)
        .or(() -> Optional.of(Reason.VENDORED).filter(_ -> copies.has(file)))
        .map(reason -> new Role(reason, file));
  }

  private Optional<Reason> ofFolder(Path folder) {
    String name = String.valueOf(folder.getFileName());
    boolean outer = folder.getNameCount() <= OUTER_LEVELS;
    if (name.equals("_deps")
        || (!name.equals("..")
            && buildFolders.computeIfAbsent(home.resolve(folder), PlainFolder::isOutput))) {
      return Optional.of(Reason.FETCHED);
    }
    if (TestFiles.isTestFolder(name)) {
      return Optional.of(Reason.TESTS);
    }
    if (matches(EXAMPLE_FOLDER, name) || (outer && matches(OUTER_EXAMPLE_FOLDER, name))) {
      return Optional.of(Reason.EXAMPLES);
    }
    return matches(VENDORED_FOLDER, name)
            || (outer && matches(OUTER_VENDORED_FOLDER, name))
            || submodules.contains(folder.toString())
            || isBundled(folder)
            || isJoinedCopy(folder)
        ? Optional.of(Reason.VENDORED)
        : Optional.empty();
  }

  /**
   * A library installs the headers that its own need, so they lie below them. Such a folder has a
   * name that says so, or a licence of its own.
   */
  private boolean isBundled(Path folder) {
    boolean isBelowLibrary = folder.toString().matches("(?i)(.*/)?include/[^/]+/.+");
    return isBelowLibrary
        && bundledFolders.computeIfAbsent(
            folder,
            _ ->
                matches(BUNDLED_FOLDER, String.valueOf(folder.getFileName()))
                    || !licencesIn(home.resolve(folder)).isEmpty());
  }

  private static List<Path> licencesIn(Path folder) {
    return ProjectFiles.entries(folder).stream()
        .filter(it -> matches(LICENCE, String.valueOf(it.getFileName())))
        .toList();
  }

  /** A script joins the files of the library into one in such a folder. */
  private boolean isJoinedCopy(Path folder) {
    return matches(JOINED_FOLDER, String.valueOf(folder.getFileName()))
        && Stream.of("include", "src").map(home::resolve).anyMatch(Files::isDirectory);
  }

  /** A library may have a {@code self_test.c}, and a test program may compile the code it tests. */
  private static Optional<Reason> ofFile(Path file, List<BuildTarget> targets) {
    Set<Kind> kinds = targets.stream().map(BuildTarget::kind).collect(Collectors.toSet());
    if (kinds.contains(Kind.LIBRARY)) {
      return Optional.empty();
    }
    if (kinds.equals(Set.of(Kind.DEPENDENCY))) {
      return Optional.of(Reason.VENDORED);
    }
    if (TestFiles.isTest(file.getFileName())) {
      return Optional.of(Reason.TESTS);
    }
    if (matches(EXAMPLE_FILE, String.valueOf(file.getFileName()))) {
      return Optional.of(Reason.EXAMPLES);
    }
    if (targets.isEmpty()
        || targets.stream().anyMatch(BuildTarget::isProduct)
        || isProjectCode(file)) {
      return Optional.empty();
    }
    return Optional.of(kinds.contains(Kind.TEST) ? Reason.TESTS : Reason.EXAMPLES);
  }

  /** A missing file is generated for the tests or examples that compile it. */
  private static boolean isProjectCode(Path file) {
    return Files.exists(file) && !isEntry(file);
  }

  /** A module with a header may hold its own test, which a macro switches on. */
  public static boolean isEntry(Path file) {
    return !Files.exists(Path.of(file.toString().replaceFirst("[^.]*$", "h")))
        && ENTRY.matcher(HeaderText.of(file).text()).find();
  }

  private static boolean matches(Pattern pattern, String name) {
    return pattern.matcher(name).matches();
  }
}
