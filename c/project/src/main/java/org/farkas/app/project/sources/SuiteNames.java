package org.farkas.app.project.sources;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.Manifest;
import org.jspecify.annotations.NullMarked;

/**
 * Names suites so that none of their files has the base name of a source file of the project. Build
 * tools such as Ceedling find tests by their base names, and would run only one of the two.
 */
@NullMarked
public final class SuiteNames {
  private static final String SUFFIX = "_farkas";

  /** The files that a module gets, without their endings. */
  private static final List<String> FILES =
      List.of("test_NAME", "test_NAME_cases", "findings_NAME");

  private static final Pattern SOURCE = Pattern.compile(".*\\.(c|cc|cpp|cxx|c\\+\\+)");
  private static final Pattern SOURCE_FOLDER = Pattern.compile("(?i)src|sources?|lib");

  /** A build keeps copies of the suites there. */
  private static final Pattern BUILD_FOLDER = Pattern.compile("(?i)\\..*|(.*[-_])?build([-_].*)?");

  /** By base name in lower case, as some file systems ignore case. */
  private final Map<String, Path> taken = new HashMap<>();

  private final Path top;
  private final Path out;

  /** Lists the files of the whole project around a root, without generated ones. */
  public SuiteNames(Path root, Path out) {
    this.top = top(root);
    this.out = ProjectFiles.real(out);
    ProjectFiles.walk(top, this::isEntered, this::take);
  }

  /** The user may name only the folder of the sources, with the tests beside it. */
  private static Path top(Path root) {
    Path named =
        SOURCE_FOLDER.matcher(String.valueOf(root.getFileName())).matches()
            ? root.resolveSibling("")
            : root;
    Optional<Path> ceedling =
        ProjectFiles.upwards(root)
            .filter(each -> Files.exists(each.resolve("project.yml")))
            .findFirst();
    Path home = Path.of(System.getProperty("user.home"));
    return Stream.of(ceedling, ProjectFiles.root(root), Optional.of(named))
        .flatMap(Optional::stream)
        .filter(each -> each.getNameCount() > 0 && !home.startsWith(each))
        .findFirst()
        .orElse(root);
  }

  /**
   * The modules with the names of their suites. A suite keeps a suffix that it once had.
   *
   * @param names of all modules of the project
   */
  public List<ModuleSource> of(
      List<ModuleSource> modules, Set<String> names, Consumer<String> notes) {
    Set<String> used = new HashSet<>(names);
    List<ModuleSource> named = new ArrayList<>();
    List<String> clashes = new ArrayList<>();
    for (ModuleSource module : modules) {
      Optional<Path> clash = clash(module.name());
      String name = module.name() + SUFFIX;
      for (int number = 2; used.contains(name) || clash(name).isPresent(); number++) {
        name = module.name() + SUFFIX + number;
      }
      if (clash.isEmpty() && !hasSuite(name)) {
        named.add(module);
        continue;
      }
      used.add(name);
      named.add(new ModuleSource(module.name(), name, module.file(), module.flags()));
      if (clash.isPresent()) {
        clashes.add(
            "%s gets the suite test_%s, because the project has a file %s"
                .formatted(module.file(), name, top.relativize(clash.get())));
      }
    }
    if (!clashes.isEmpty()) {
      notes.accept(
          clashes.getFirst()
              + (clashes.size() == 1 ? "" : "; likewise %d more".formatted(clashes.size() - 1)));
    }
    return named;
  }

  private boolean hasSuite(String suite) {
    return Stream.of(".c", ".cpp")
        .anyMatch(it -> Files.exists(out.resolve("tests/test_" + suite + it)));
  }

  private Optional<Path> clash(String module) {
    return FILES.stream()
        .map(each -> each.replace("NAME", module).toLowerCase(Locale.ROOT))
        .flatMap(each -> Stream.ofNullable(taken.get(each)))
        .findFirst();
  }

  private boolean isEntered(Path folder) {
    boolean generated =
        folder.equals(out)
            || BUILD_FOLDER.matcher(String.valueOf(folder.getFileName())).matches()
            || Files.exists(folder.resolve(Manifest.FILE_NAME))
            || Files.exists(folder.resolve(Manifest.OPTIONS_FILE));
    return !folder.equals(out.resolve("tests")) && (!generated || folder.equals(top));
  }

  private void take(Path file) {
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    if (SOURCE.matcher(name).matches()) {
      String base = name.substring(0, name.lastIndexOf('.'));
      taken.merge(base, file, (one, other) -> one.compareTo(other) <= 0 ? one : other);
    }
  }
}
