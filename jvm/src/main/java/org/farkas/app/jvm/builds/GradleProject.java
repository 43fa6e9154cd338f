package org.farkas.app.jvm.builds;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Executables;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.jvm.run.TestSettings;
import org.jspecify.annotations.NullMarked;

/** Has Gradle compile a project, and describe it with the init script {@code describe.gradle}. */
@NullMarked
final class GradleProject {
  private static final String SCRIPT = "describe.gradle";
  private static final Pattern TESTS_FAILED =
      Pattern.compile("Execution failed for task '.*:compileTestJava'");

  /** The compiler's first error, or else Gradle's own message. */
  private static final Pattern ERROR =
      Pattern.compile("(?m)^(.*: error: .*)|^\\* What went wrong:\\R((?:.+\\R){1,3})");

  /** Source sets that are no part of the product. */
  private static final Pattern OF_DEVELOPMENT =
      Pattern.compile(
          "(?i).*(test|bench|jmh|fuzz|example|sample|demo|snippet).*|it|integration|e2e");

  private GradleProject() {}

  /** The nearest folder with a settings file. */
  static Optional<Path> rootOf(Path folder) {
    return ProjectFiles.upwards(ProjectFiles.real(folder))
        .filter(
            each ->
                Stream.of("settings.gradle", "settings.gradle.kts")
                    .anyMatch(name -> Files.isRegularFile(each.resolve(name))))
        .findFirst();
  }

  static JavaBuild build(ModuleFolder folder, BuildRun run) {
    Path root = folder.root();
    Path described = run.scratch().resolve("gradle-modules");
    new OutputFolder(run.scratch(), "", true)
        .store(OutputFile.text(SCRIPT, Resources.text(GradleProject.class, SCRIPT), false));
    Function<List<String>, ToolRun> gradle =
        program ->
            run.compile(
                Stream.concat(program.stream(), arguments(folder, run, described)).toList(),
                root,
                TESTS_FAILED,
                "-xcompileTestJava");
    boolean installed = Executables.find("gradle").isPresent();
    if (Files.isRegularFile(root.resolve("gradlew"))) {
      ToolRun built = gradle.apply(List.of("sh", "./gradlew"));
      // The script creates its folder as soon as Gradle has started.
      if (Files.exists(described) || !installed) {
        return read(folder, run, List.of("sh", "./gradlew"), built, described);
      }
      run.notes().accept("./gradlew does not start, so Farkas uses the gradle on the PATH");
    } else if (!installed) {
      throw DiagnosticException.resources(
          "gradle-missing",
          folder.path()
              + " is a Gradle project, but it has no gradlew, and gradle is not on the PATH",
          "install Gradle, or give the class folder with --class-path for its dependencies");
    }
    return read(folder, run, List.of("gradle"), gradle.apply(List.of("gradle")), described);
  }

  private static Stream<String> arguments(ModuleFolder folder, BuildRun run, Path described) {
    return Stream.of(
        "--no-daemon",
        "--quiet",
        "--console=plain",
        "--init-script",
        run.scratch().resolve(SCRIPT).toString(),
        // The script reads the model of all projects while its task runs.
        "-Dorg.gradle.configuration-cache=false",
        "-Dorg.gradle.unsafe.isolated-projects=false",
        "-Dorg.gradle.configureondemand=false",
        "-Dfarkas.folder=" + ProjectFiles.real(folder.path()),
        "-Dfarkas.output=" + described,
        "-Dfarkas.formatTasks=" + String.join(",", FormatChecks.GRADLE_TASKS),
        "farkasDescribe");
  }

  private static JavaBuild read(
      ModuleFolder folder, BuildRun run, List<String> start, ToolRun built, Path described) {
    Path root = folder.root();
    String program = start.getLast();
    if (!built.succeeded()) {
      Matcher error = ERROR.matcher(built.output());
      String message =
          error.find()
              ? Objects.requireNonNullElse(error.group(1), error.group(2))
              : built
                  .output()
                  .strip()
                  .lines()
                  .filter(it -> !it.startsWith("Downloading"))
                  .findFirst()
                  .orElse("");
      throw DiagnosticException.user(
          "gradle-failed",
          "Gradle cannot compile %s: %s"
              .formatted(folder.path(), message.strip().replaceAll("\\s+", " ")),
          "make '%s testClasses' pass in %s".formatted(program, root));
    }
    List<JsonNode> projects =
        ProjectFiles.below(described, ".json").stream()
            .map(RecordJson::tree)
            .sorted(Comparator.comparing(each -> each.path("path").asText()))
            .toList();
    return new JavaBuild(
        BuildTool.GRADLE,
        projects.stream().map(each -> module(folder, each)).toList(),
        untested(folder, projects),
        FormatChecks.ofGradle(
            program, projects.stream().flatMap(each -> texts(each, "formatTasks")).toList()),
        tests(folder, start, run));
  }

  private static Map<Path, String> untested(ModuleFolder folder, List<JsonNode> projects) {
    Map<Path, String> all = new LinkedHashMap<>();
    projects.stream()
        .flatMap(it -> it.path("otherSources").propertyStream())
        .filter(set -> !OF_DEVELOPMENT.matcher(set.getKey()).matches())
        .forEach(
            set ->
                set.getValue()
                    .valueStream()
                    .map(it -> folder.named(Path.of(it.asText())))
                    .filter(MavenModules::hasCode)
                    .forEach(
                        it ->
                            all.put(
                                it,
                                "it is in the source set %s; Farkas tests only main"
                                    .formatted(set.getKey()))));
    return all;
  }

  private static TestCommand tests(ModuleFolder folder, List<String> start, BuildRun run) {
    Path root = folder.root();
    String module = root.relativize(ProjectFiles.real(folder.path())).toString();
    List<String> words = new ArrayList<>(start);
    words.addAll(List.of("--continue", "--console=plain", "test"));
    if (!module.isEmpty()) {
      words.addAll(List.of("--project-dir", module));
    }
    return new TestCommand(root, words, run.environment());
  }

  private static BuiltModule module(ModuleFolder folder, JsonNode project) {
    Function<String, List<Path>> paths = name -> texts(project, name).map(Path::of).toList();
    return new BuiltModule(
        project.path("name").asText(),
        paths.apply("classFolders"),
        paths.apply("classPath"),
        paths.apply("compileClassPath"),
        paths.apply("sources").stream().map(folder::named).toList(),
        folder.named(Path.of(project.path("testFolder").asText())),
        Optional.of(Path.of(project.path("javaHome").asText())),
        project.path("junitPlatform").asBoolean(),
        new TestSettings(
            values(project, "properties"),
            project.path("encoding").asText(),
            values(project, "environment"),
            TestSettings.level(project.path("sourceLevel").asText()),
            texts(project, "includes").toList(),
            texts(project, "excludes").toList(),
            texts(project, "jvmOptions").toList()));
  }

  private static Map<String, String> values(JsonNode project, String member) {
    return project
        .path(member)
        .propertyStream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().asText()));
  }

  private static Stream<String> texts(JsonNode project, String member) {
    return project.path(member).valueStream().map(JsonNode::asText);
  }
}
