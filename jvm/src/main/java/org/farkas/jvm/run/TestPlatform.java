package org.farkas.jvm.run;

import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;

/** What the project's own build runs its tests with. */
@NullMarked
public record TestPlatform(JUnit junit, Jdk jdk) {
  /** For code without a build: the JUnit of its class path or else JUnit 5, and Farkas's JDK. */
  public static TestPlatform of(ClassPath path) {
    return new TestPlatform(JUnit.on(path).orElse(JUnit.JUNIT5), Jdk.own());
  }
}
