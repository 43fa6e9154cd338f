package org.farkas.jvm.run;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.jvm.agent.ChildMain;
import org.jspecify.annotations.NullMarked;

/** Finds the parts of Farkas's own class path that child JVMs and compiled tests need. */
@NullMarked
public final class ToolJars {
  private ToolJars() {}

  /** The API of JUnit Jupiter with its dependencies. */
  public static List<Path> junit() {
    return holding(
        "org.junit.jupiter.api.Test",
        "org.junit.platform.commons.JUnitException",
        "org.opentest4j.AssertionFailedError",
        "org.apiguardian.api.API",
        "org.jspecify.annotations.Nullable");
  }

  /** Farkas's own copy of a framework, for a project that lacks it. */
  public static List<Path> of(JUnit junit) {
    return junit == JUnit.JUNIT4
        ? holding("org.junit.Test", "org.hamcrest.SelfDescribing")
        : junit();
  }

  /** Jupiter with its engine and its parameterised tests. */
  public static List<Path> engine() {
    return Stream.concat(
            junit().stream(),
            holding(
                "org.junit.jupiter.engine.JupiterTestEngine",
                "org.junit.jupiter.params.ParameterizedTest",
                "org.junit.platform.engine.TestEngine",
                "org.junit.platform.launcher.Launcher")
                .stream())
        .toList();
  }

  static List<Path> agent() {
    return holding(
        ChildMain.class.getName(),
        "org.objectweb.asm.ClassReader",
        "org.objectweb.asm.commons.GeneratorAdapter");
  }

  private static List<Path> holding(String... classNames) {
    return Stream.of(classNames).map(ToolJars::location).distinct().toList();
  }

  private static Path location(String className) {
    try {
      Class<?> type = Class.forName(className, false, ToolJars.class.getClassLoader());
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (ClassNotFoundException | URISyntaxException e) {
      throw new IllegalStateException("this build lacks " + className, e);
    }
  }
}
