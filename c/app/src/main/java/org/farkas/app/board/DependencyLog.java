package org.farkas.app.board;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.MakeRules;
import org.jspecify.annotations.NullMarked;

/**
 * Collects the files that gcc and clang report to have read. It asks them through the environment,
 * which reaches every compiler in a user's build command, and which other compilers ignore.
 */
@NullMarked
public final class DependencyLog {
  /** What gcc reports. It cannot report both. */
  public enum Scope {
    ALL_HEADERS("SUNPRO_DEPENDENCIES"),
    SOURCES_AND_OWN_HEADERS("DEPENDENCIES_OUTPUT");

    private final String variable;

    Scope(String variable) {
      this.variable = variable;
    }
  }

  private final Path scratch;
  private final Set<Path> files = new HashSet<>();

  /** Files in the scratch folder are left out. */
  public DependencyLog(Path scratch) {
    this.scratch = ProjectFiles.real(scratch);
  }

  /** Runs a build command, and adds what its compilers have read. */
  public ToolRun run(List<String> command, Path folder, Scope scope, Budget budget) {
    Path rules = scratch.resolve("read.d");
    Path lines = scratch.resolve("read.txt");
    Map<String, String> environment =
        new HashMap<>(Map.of("CC_PRINT_HEADERS", "1", "CC_PRINT_HEADERS_FILE", lines.toString()));
    if (!rules.toString().contains(" ")) { // for gcc, a blank ends the name of the file
      environment.put(scope.variable, rules.toString());
    }
    ToolRun step = BuildStep.run(command, folder, environment, budget);
    MakeRules.prerequisites(take(rules)).forEach(each -> add(folder, each));
    take(lines).lines().forEach(each -> add(folder, each));
    return step;
  }

  /** Adds a file, if there is one of this name. */
  public void add(Path folder, String name) {
    try {
      Path file = ProjectFiles.real(folder.resolve(name));
      if (Files.isRegularFile(file) && !file.startsWith(scratch)) {
        files.add(file);
      }
    } catch (InvalidPathException e) {
      DebugLog.failure("the compiler reports no valid path", e);
    }
  }

  /** The real paths of the files so far. */
  public Set<Path> files() {
    return Set.copyOf(files);
  }

  /** The same, after which the log is empty. */
  public Set<Path> takeFiles() {
    Set<Path> all = files();
    files.clear();
    return all;
  }

  private static String take(Path report) {
    try {
      String text = new String(Files.readAllBytes(report), StandardCharsets.UTF_8);
      Files.delete(report);
      return text;
    } catch (IOException _) {
      return ""; // this kind of compiler has not run
    }
  }
}
