package org.farkas.jvm.pool;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.jspecify.annotations.NullMarked;

/** A static method that the user names, because it builds an object for tests. */
@NullMarked
public record Fixture(Path file, String method) {
  private static final String SUFFIX = ".java";

  /** Reads {@code FILE.java:METHOD}. */
  public static Fixture parse(String text) {
    int colon = text.lastIndexOf(':');
    if (!text.matches("[^\\x00]+\\.java:[^:/]+")) {
      throw bad(
          "a fixture must be FILE.java:METHOD, not '" + text + "'",
          "write, for example, src/test/java/com/acme/Fixtures.java:smallConfig");
    }
    return new Fixture(Path.of(text.substring(0, colon)).normalize(), text.substring(colon + 1));
  }

  /** The class of the file, with the longest package name that its folders allow. */
  private Optional<Class<?>> owner(ClassPath classPath) {
    return IntStream.range(0, file.getNameCount())
        .mapToObj(i -> file.subpath(i, file.getNameCount()).toString())
        .map(it -> it.substring(0, it.length() - SUFFIX.length()).replace('/', '.'))
        .filter(it -> classPath.entryOf(it).isPresent())
        .flatMap(it -> classPath.find(it).stream())
        .findFirst();
  }

  /** Its overloads on a class path; none if that lacks the class. */
  public List<Method> methodsOn(ClassPath classPath) {
    return owner(classPath).stream()
        .flatMap(it -> Stream.of(it.getDeclaredMethods()))
        .filter(it -> it.getName().equals(method) && Modifier.isStatic(it.getModifiers()))
        .filter(it -> !Modifier.isPrivate(it.getModifiers()))
        .filter(it -> it.getReturnType() != void.class && !JdkTypes.isAtomic(it.getReturnType()))
        .sorted(Comparator.comparing(Operation::key))
        .toList();
  }

  /**
   * Checks that some module can call it.
   *
   * @throws DiagnosticException if none can
   */
  public void requireOn(List<ClassPath> classPaths) {
    if (classPaths.stream().allMatch(it -> owner(it).isEmpty())) {
      throw bad(
          "the class of the fixture %s is not on the class path of the tests".formatted(this),
          "name a file that the build compiles, from the project's root");
    }
    if (classPaths.stream().allMatch(it -> methodsOn(it).isEmpty())) {
      throw bad(
          "%s has no static method %s that is not private and returns an object"
              .formatted(file, method),
          "correct the fixtures");
    }
  }

  private static DiagnosticException bad(String message, String advice) {
    return DiagnosticException.user("bad-option", message, advice);
  }

  @Override
  public String toString() {
    return file + ":" + method;
  }
}
