package org.farkas.app.jvm.builds;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Executables;
import org.farkas.base.ToolRun;
import org.jspecify.annotations.NullMarked;

/** A successful compilation by the project's wrapper, or else by the installed Maven. */
@NullMarked
record MavenRun(List<String> program, String output) {
  private static final List<String> WRAPPER = List.of("sh", "./mvnw");
  private static final List<String> INSTALLED = List.of("mvn");
  private static final Pattern TESTS_FAILED = Pattern.compile("Failed to execute .*:testCompile ");
  private static final Pattern STARTED = Pattern.compile("Apache Maven \\d|\\[(INFO|ERROR)]");
  private static final Pattern REJECTED_EXPRESSION = Pattern.compile("[Bb]ad substitution");
  private static final int QUOTED_LINES = 3;

  /**
   * Compiles a project.
   *
   * @param property a {@code -D} option with expressions that Maven fills in for each module
   * @throws DiagnosticException if Maven is missing or fails
   */
  static MavenRun of(ModuleFolder folder, BuildRun run, List<String> arguments, String property) {
    Path root = folder.root();
    boolean installed = Executables.find("mvn").isPresent();
    if (Files.isRegularFile(root.resolve("mvnw"))) {
      ToolRun built = compile(WRAPPER, arguments, property, root, run);
      if (!installed || STARTED.matcher(built.output()).find()) {
        return checked(WRAPPER, built, folder);
      }
      run.notes().accept("./mvnw does not start, so Farkas uses the mvn on the PATH");
    } else if (!installed) {
      throw DiagnosticException.resources(
          "maven-missing",
          folder.path() + " is a Maven project, but mvn is not on the PATH",
          "install Maven, or give the class folder with --class-path for its dependencies");
    }
    return checked(INSTALLED, compile(INSTALLED, arguments, property, root, run), folder);
  }

  /** Some launchers of Maven 4 let the shell expand their arguments; the JVM's variable is safe. */
  private static ToolRun compile(
      List<String> program, List<String> arguments, String property, Path root, BuildRun run) {
    Function<Stream<List<String>>, ToolRun> maven =
        parts ->
            run.compile(
                parts.flatMap(List::stream).toList(), root, TESTS_FAILED, "-Dmaven.test.skip=true");
    ToolRun built = maven.apply(Stream.of(program, arguments, List.of(property)));
    if (built.succeeded() || !REJECTED_EXPRESSION.matcher(built.output()).find()) {
      return built;
    }
    String variable =
        "JAVA_TOOL_OPTIONS=%s \"%s\""
            .formatted(System.getenv().getOrDefault("JAVA_TOOL_OPTIONS", ""), property);
    return maven.apply(Stream.of(List.of("env", variable), program, arguments));
  }

  private static MavenRun checked(List<String> program, ToolRun built, ModuleFolder folder) {
    if (!built.succeeded()) {
      throw DiagnosticException.user(
          "maven-failed",
          "Maven cannot compile %s: %s".formatted(folder.path(), error(built)),
          "make '%s test-compile' pass in %s".formatted(program.getLast(), folder.root()));
    }
    return new MavenRun(program, built.output());
  }

  /** The first error with the lines that continue it, or else the end of the output. */
  private static String error(ToolRun built) {
    List<String> lines =
        built.output().lines().map(String::strip).filter(it -> !it.isEmpty()).toList();
    List<String> errors =
        lines.stream()
            .filter(it -> it.contains("ERROR") && !it.contains("COMPILATION ERROR"))
            .map(it -> it.replace("[ERROR] ", ""))
            .toList();
    List<String> quoted =
        errors.isEmpty()
            ? lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size())
            : errors.stream().limit(errors.getFirst().endsWith(":") ? QUOTED_LINES : 1).toList();
    return quoted.isEmpty() ? "exit code " + built.exitCode() : String.join(" ", quoted);
  }
}
