package org.farkas.app.jvm.existing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.base.ProjectFiles;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.seeds.TestCode;
import org.jspecify.annotations.NullMarked;

/** Reads the test classes of each module once, without running them. Safe for several threads. */
@NullMarked
public final class ModuleTests {
  /** The test classes and fixtures of other modules, as Maven and Gradle name them. */
  private static final Pattern SHARED =
      Pattern.compile(".*(/test-classes|/classes/\\w+/test\\w*|-tests\\.jar|-test-fixtures\\.jar)");

  private final Map<BuiltModule, List<TestCode>> code = new ConcurrentHashMap<>();

  /** The test classes of a module, without installed suites and those that Git ignores. */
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
        .flatMap(
            each ->
                classPath.classesIn(each).stream()
                    .filter(
                        name ->
                            !Files.isDirectory(each)
                                || !classPath.ignoredSourcesOf(each).hasClass(name)))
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
