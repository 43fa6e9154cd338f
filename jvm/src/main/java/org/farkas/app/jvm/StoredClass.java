package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Criterion;
import org.farkas.jvm.run.JUnit;
import org.jspecify.annotations.NullMarked;

/**
 * {@code subject.json}: where the code of a class's suite is, so that it can be run again. Paths
 * are relative to the class's output folder; those in the caches of Maven and Gradle start with
 * {@code ~}.
 *
 * @param path the source file or project; empty if the class came from the class path
 * @param framework as {@code --framework} names it
 */
@NullMarked
public record StoredClass(
    int format,
    String className,
    String path,
    List<String> classPath,
    String criterion,
    String framework) {
  public static final String FILE_NAME = "subject.json";

  private static final int FORMAT = 1;
  static final Path HOME = Path.of(System.getProperty("user.home"));

  static StoredClass of(
      JavaInput input, String className, Criterion criterion, JUnit framework, Path folder) {
    Function<Path, String> relative = path -> stored(path, folder);
    List<Path> classPath =
        input.classPath().isEmpty() && input.path().isEmpty()
            ? List.of(Path.of("."))
            : input.classPath();
    return new StoredClass(
        FORMAT,
        className,
        input.path().map(relative).orElse(""),
        classPath.stream().map(relative).toList(),
        criterion.name(),
        framework.flag());
  }

  /** A path as the files in a class's output folder name it. */
  static String stored(Path path, Path folder) {
    return fromHome(path)
        .orElseGet(() -> ProjectFiles.real(folder).relativize(ProjectFiles.real(path)).toString());
  }

  /** Reverses {@link #stored}. */
  public static Path resolved(String name, Path folder) {
    return name.startsWith("~/")
        ? HOME.resolve(name.substring(2))
        : ProjectFiles.real(folder).resolve(name).normalize();
  }

  /** The name of a file in the cache of Maven or Gradle, starting with {@code ~}. */
  static Optional<String> fromHome(Path path) {
    return Optional.of(path.toAbsolutePath())
        .filter(each -> Stream.of(".m2", ".gradle").map(HOME::resolve).anyMatch(each::startsWith))
        .map(each -> "~/" + HOME.relativize(each));
  }

  static StoredClass read(Path folder) {
    return RecordJson.read(folder.resolve(FILE_NAME), StoredClass.class)
        .filter(
            each -> each.format() == FORMAT && JavaOptions.criterion(each.criterion()).isPresent())
        .orElseThrow(
            () ->
                DiagnosticException.user(
                    "suite-damaged",
                    folder.resolve(FILE_NAME)
                        + " is damaged, or was written by a newer version of Farkas",
                    "generate the suite again"));
  }

  /** All classes of a source file or project are opened together. */
  JavaInput input(Path folder) {
    Function<String, Path> absolute = name -> resolved(name, folder);
    return new JavaInput(
        Optional.of(path).filter(each -> !each.isEmpty()).map(absolute),
        path.isEmpty() ? List.of(className) : List.of(),
        JavaInput.parseClassPath(classPath.stream().map(absolute).map(Path::toString).toList()));
  }

  /** The path of a class's suite among its {@link #tests}. */
  static String suitePath(String className) {
    return className.replace('.', '/') + "Test.java";
  }

  /** The test sources in a class's output folder, by their paths. */
  static Map<String, String> tests(Path folder) {
    Path root = folder.resolve("tests");
    Map<String, String> sources = new TreeMap<>();
    ProjectFiles.below(root, ".java")
        .forEach(each -> sources.put(root.relativize(each).toString(), SourceBuild.read(each)));
    return sources;
  }
}
