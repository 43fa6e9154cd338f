package org.farkas.app.jvm;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.builds.ModuleFolder;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * What the user names as a Java subject.
 *
 * @param path a source file, a jar or a folder
 * @param classNames the only classes to test; all if there are none
 * @param build the modules of the project at the path, if the caller has built them
 */
@NullMarked
public record JavaInput(
    Optional<Path> path, List<String> classNames, List<Path> classPath, Optional<JavaBuild> build) {
  public JavaInput(Optional<Path> path, List<String> classNames, List<Path> classPath) {
    this(path, classNames, classPath, Optional.empty());
  }

  /** The same for a project that is built already, so that Farkas starts no build tool. */
  public JavaInput builtAs(JavaBuild built) {
    return new JavaInput(path, classNames, classPath, Optional.of(built));
  }

  /** Whether a path holds Java code rather than C. */
  public static boolean isJava(Path path) {
    if (!Files.isDirectory(path)) {
      return path.toString().matches(".*(\\.(java|jar|class)|pom\\.xml)")
          || BuildTool.of(path).isPresent();
    }
    if (Stream.of("compile_commands.json", "CMakeLists.txt")
        .map(path::resolve)
        .anyMatch(Files::exists)) {
      return false;
    }
    Optional<BuildTool> tool = BuildTool.of(path);
    return tool.equals(Optional.of(BuildTool.MAVEN))
        || ((tool.isPresent() || !has(path, ".c")) && (has(path, ".java") || has(path, ".class")));
  }

  private static boolean has(Path folder, String ending) {
    return !ProjectFiles.below(folder, ending).isEmpty();
  }

  /** Whether the user has chosen single classes, by their names or by their source file. */
  public boolean isFiltered() {
    return !classNames.isEmpty() || path.filter(JavaInput::isSourceFile).isPresent();
  }

  static boolean isSourceFile(Path path) {
    return path.toString().endsWith(".java");
  }

  /**
   * The folder from which results name the source files. A single file is named as in a run of its
   * whole project.
   */
  Path root() {
    Path here = Path.of("");
    Path given = path.orElse(here);
    if (Files.isDirectory(given)) {
      return given;
    }
    if (!isSourceFile(given)) {
      return given.resolveSibling("");
    }
    boolean isBelowHere = given.toAbsolutePath().normalize().startsWith(here.toAbsolutePath());
    return ModuleFolder.around(given)
        .map(module -> module.named(module.root()))
        .orElse(isBelowHere ? here : given.resolveSibling(""));
  }

  /** Splits class paths as {@code java} does: at colons, with {@code folder/*} for all its jars. */
  public static List<Path> parseClassPath(List<String> given) {
    List<Path> entries = new ArrayList<>();
    for (String each :
        given.stream()
            .flatMap(text -> Stream.of(text.strip().split(File.pathSeparator)))
            .filter(text -> !text.isEmpty())
            .toList()) {
      Path entry = Path.of(each.replaceFirst("(^|/)\\*$", "$1."));
      if (!Files.exists(entry)) {
        throw DiagnosticException.user(
            "file-missing",
            "the class path names %s, which does not exist".formatted(each),
            "separate the entries with ':'");
      }
      entries.addAll(
          each.endsWith("*")
              ? ProjectFiles.below(entry, ".jar").stream()
                  .filter(jar -> entry.equals(jar.getParent()))
                  .toList()
              : List.of(entry));
    }
    return entries;
  }
}
