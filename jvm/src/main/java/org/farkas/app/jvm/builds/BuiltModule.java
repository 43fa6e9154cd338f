package org.farkas.app.jvm.builds;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.jvm.run.TestSettings;
import org.jspecify.annotations.NullMarked;

/**
 * A compiled module of a Maven or Gradle build.
 *
 * @param classFolders hold the classes to test
 * @param classPath on which the build runs the module's tests, in its order
 * @param compileClassPath against which the build compiles them
 * @param sources the source files of the classes to test
 * @param testFolder the root of the test sources, which need not exist
 * @param javaHome the JDK that runs the tests
 * @param junitPlatform whether the build is set up to run tests of JUnit 5 and 6
 */
@NullMarked
public record BuiltModule(
    String name,
    List<Path> classFolders,
    List<Path> classPath,
    List<Path> compileClassPath,
    List<Path> sources,
    Path testFolder,
    Optional<Path> javaHome,
    boolean junitPlatform,
    TestSettings settings) {
  /** Builds also name folders that they have not created, and files that hold no classes. */
  public BuiltModule {
    classFolders = usable(classFolders);
    classPath = usable(classPath);
    compileClassPath = usable(compileClassPath);
  }

  private static List<Path> usable(List<Path> entries) {
    return entries.stream()
        .filter(it -> Files.isDirectory(it) || (it.toString().endsWith(".jar") && Files.exists(it)))
        .distinct()
        .toList();
  }
}
