package org.farkas.jvm.agent;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Loads JUnit and Mockito for compiled tests: the project's own, or else Farkas's copy of JUnit.
 * They get no guards, and all loaders of the subject share them, because Mockito starts slowly. It
 * must be their parent, or Mockito cannot mock package-private types.
 */
@NullMarked
public final class TestLibraries extends URLClassLoader {
  public static final String BYTE_BUDDY_AGENT = "net.bytebuddy.agent.Installer";

  private static final List<String> PACKAGES =
      List.of(
          "org.junit.",
          "junit.",
          "org.opentest4j.",
          "org.hamcrest.",
          "org.assertj.",
          "org.mockito.",
          "net.bytebuddy.",
          "org.objenesis.");

  /** Whether this JVM was given JUnit's engine. All of Jupiter must then have its version. */
  static final boolean HAS_ENGINE =
      ClassLoader.getSystemResource("org/junit/jupiter/engine/JupiterTestEngine.class") != null;

  private static @Nullable Instrumentation instrumentation;

  private final List<String> packages;

  /** A library that is itself under test is left to the subject's loader. */
  TestLibraries(URL[] classPath, String topClass) {
    super(classPath, ClassLoader.getPlatformClassLoader());
    this.packages = packagesFor(topClass);
  }

  /** The packages of the libraries that the tests of a class get. */
  public static List<String> packagesFor(String topClass) {
    return PACKAGES.stream().filter(each -> !topClass.startsWith(each)).toList();
  }

  static boolean holds(String className) {
    return PACKAGES.stream().anyMatch(className::startsWith) && !SubjectLoader.isOwn(className);
  }

  /** Called by the JVM if the tests use Mockito. */
  public static void premain(@Nullable String options, Instrumentation given) {
    instrumentation = given;
  }

  /**
   * Mockito's inline mock maker cannot attach its agent inside the container, and the project's jar
   * must not run outside it. So this passes it the instrumentation of Farkas's own agent.
   */
  void startByteBuddyAgent() {
    URL installer = findResource(BYTE_BUDDY_AGENT.replace('.', '/') + ".class");
    try {
      if (instrumentation != null
          && installer != null
          && installer.openConnection() instanceof JarURLConnection jar) {
        instrumentation.appendToSystemClassLoaderSearch(jar.getJarFile());
        Class.forName(BYTE_BUDDY_AGENT)
            .getMethod("premain", String.class, Instrumentation.class)
            .invoke(null, "", instrumentation);
      }
    } catch (IOException | ReflectiveOperationException | LinkageError _) {
      instrumentation = null; // a test that needs the agent fails with Mockito's own message
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (packages.stream().noneMatch(name::startsWith)) {
      throw new ClassNotFoundException(name);
    }
    SubjectLoader.countLoadedClass();
    if (HAS_ENGINE && name.matches("org\\.(junit\\.(jupiter|platform)|opentest4j)\\..*")) {
      return ClassLoader.getSystemClassLoader().loadClass(name);
    }
    try {
      return super.findClass(name);
    } catch (ClassNotFoundException _) {
      return ClassLoader.getSystemClassLoader().loadClass(name);
    }
  }
}
