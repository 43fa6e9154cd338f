package org.farkas.app.jvm.existing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.existing.ExistingTests;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.base.Budget;
import org.farkas.base.ProjectFiles;
import org.farkas.criteria.Criterion;
import org.farkas.job.UserInterface;
import org.farkas.job.existing.Measurement;
import org.farkas.job.project.ProjectOptions;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.seeds.TestCode;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/** A project's own tests: what they cover, and what they do. Several threads may use it. */
@NullMarked
public final class ProjectTests {
  /** The test classes and fixtures of other modules, as Maven and Gradle name them. */
  private static final Pattern SHARED =
      Pattern.compile(".*(/test-classes|/classes/\\w+/test\\w*|-tests\\.jar|-test-fixtures\\.jar)");

  private final Measurement measurement;
  private final Map<String, MeasuredClass> classes = new HashMap<>();
  private final Map<BuiltModule, List<TestCode>> code = new ConcurrentHashMap<>();

  /**
   * Measures some classes of a build.
   *
   * @throws org.farkas.base.DiagnosticException if no test has a result
   */
  public ProjectTests(
      JavaBuild build,
      List<MeasuredClass> chosen,
      ProjectOptions project,
      Criterion criterion,
      UserInterface user,
      Budget whole) {
    chosen.forEach(each -> classes.put(each.name(), each));
    JavaMeter meter = new JavaMeter(build, chosen, project.out());
    this.measurement =
        ExistingTests.measure(build.tests().root(), project, criterion, meter, user, whole);
  }

  public Measurement measurement() {
    return measurement;
  }

  public ExistingCoverage coverageOf(ClassUnit unit) {
    return measurement.of(Objects.requireNonNull(classes.get(unit.name())).model(unit));
  }

  /** The test classes of a module, without the suites that Farkas has installed. */
  public List<TestCode> codeOf(BuiltModule module, ClassPath classPath) {
    return code.computeIfAbsent(
        module, _ -> TestCode.of(classPath, testClasses(module, classPath)));
  }

  /** A build puts the module's tests before its classes. */
  private static List<String> testClasses(BuiltModule module, ClassPath classPath) {
    List<Path> main = module.classFolders().stream().map(ProjectFiles::real).toList();
    return Stream.concat(
            classPath.entries().stream()
                .takeWhile(each -> !main.contains(ProjectFiles.real(each)))
                .filter(Files::isDirectory),
            classPath.entries().stream().filter(each -> SHARED.matcher(each.toString()).matches()))
        .flatMap(each -> classPath.classesIn(each).stream())
        .filter(name -> !TestFolder.isSuite(name))
        // Some builds compile their main sources again with the tests.
        .filter(
            name ->
                main.stream()
                    .noneMatch(
                        each -> Files.exists(each.resolve(name.replace('.', '/') + ".class"))))
        .toList();
  }
}
