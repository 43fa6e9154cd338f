package org.farkas.jvm.run;

import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;

/** What the project's own build runs its tests with. */
@NullMarked
public record TestPlatform(JUnit junit, Jdk jdk, TestSettings settings) {
  private static final long MINIMISING_MILLIS = 2_000;

  /** Each JVM that runs the suite takes this long; Mockito starts slowly. */
  private static final long TRIAL_MILLIS = 1_000, MOCKITO_TRIAL_MILLIS = 3_500;

  public TestPlatform(JUnit junit, Jdk jdk) {
    this(junit, jdk, TestSettings.DEFAULT);
  }

  /** For code without a build: the JUnit of its class path or else JUnit 5, and Farkas's JDK. */
  public static TestPlatform of(ClassPath path) {
    return new TestPlatform(JUnit.on(path).orElse(JUnit.JUNIT5), Jdk.own());
  }

  /** What minimising and trying the suite of a class usually takes in new JVMs. */
  public long deliveryMillis(ClassPath path) {
    return MINIMISING_MILLIS + startMillis(path);
  }

  /** The part of that which warm JVMs save. */
  public long startMillis(ClassPath path) {
    return (path.hasMockito() ? MOCKITO_TRIAL_MILLIS : TRIAL_MILLIS) * (jdk.isOther() ? 3 : 2);
  }
}
