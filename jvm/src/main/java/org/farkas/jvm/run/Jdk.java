package org.farkas.jvm.run;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * The JDK that runs a project's tests.
 *
 * @param release such as 8 or 17
 * @param home empty if it is not installed
 */
@NullMarked
public record Jdk(int release, Optional<Path> home) {
  private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(?:1\\.)?(\\d{1,3})");

  /** Where package managers, SDKMAN, IntelliJ and Gradle put JDKs; relative to the home folder. */
  private static final List<String> FOLDERS =
      List.of("/usr/lib/jvm", "/usr/java", ".sdkman/candidates/java", ".jdks", ".gradle/jdks");

  private static final int MAX_LINK_DEPTH = 5;
  private static final Map<Path, List<Path>> FILES = new ConcurrentHashMap<>();

  /** The one that runs Farkas. */
  public static Jdk own() {
    return new Jdk(
        Runtime.version().feature(), Optional.of(Path.of(System.getProperty("java.home"))));
  }

  /** The JDK in a folder, if there is one. Java 8 names its subfolder {@code jre} as its home. */
  public static Optional<Jdk> at(Path javaHome) {
    try {
      Path real = javaHome.toRealPath();
      Path home = real.endsWith("jre") ? real.resolve("..").normalize() : real;
      Matcher version = VERSION.matcher(Files.readString(home.resolve("release")));
      return version.find() && Files.isExecutable(home.resolve("bin/java"))
          ? Optional.of(new Jdk(Integer.parseInt(version.group(1)), Optional.of(home)))
          : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** A JDK of this release, with its home if it is installed in a usual place. */
  public static Jdk find(int release) {
    Path user = Path.of(System.getProperty("user.home"));
    return Stream.of(
            own().home().stream(),
            Stream.ofNullable(System.getenv("JAVA_HOME")).map(Path::of),
            Stream.ofNullable(System.getenv("PATH"))
                .flatMap(each -> Stream.of(each.split(File.pathSeparator)))
                .flatMap(each -> homeOf(Path.of(each, "java")).stream()),
            FOLDERS.stream().flatMap(each -> ProjectFiles.entries(user.resolve(each)).stream()))
        .flatMap(each -> each)
        .flatMap(each -> at(each).stream())
        .filter(each -> each.release == release)
        .findFirst()
        .orElse(new Jdk(release, Optional.empty()));
  }

  private static Optional<Path> homeOf(Path java) {
    try {
      return Optional.of(java.toRealPath().resolve("../..").normalize());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * What a JVM must be able to read of the JDK in a folder. Debian links its settings to {@code
   * /etc}, and conda keeps its libraries beside it.
   */
  static List<Path> filesOf(Path home) {
    return FILES.computeIfAbsent(home, Jdk::findFiles);
  }

  private static List<Path> findFiles(Path home) {
    List<Path> paths = new ArrayList<>(List.of(home));
    if (home.endsWith("lib/jvm")) {
      paths.add(home.resolve("..").normalize());
    }
    try (Stream<Path> links =
        Files.find(home, MAX_LINK_DEPTH, (_, facts) -> facts.isSymbolicLink())) {
      links.filter(each -> !each.startsWith(home.resolve("legal"))).forEach(paths::add);
    } catch (IOException | UncheckedIOException e) {
      DebugLog.failure("cannot list the JDK in " + home, e);
    }
    return List.copyOf(paths);
  }

  /** Whether it may compute other values than the JDK that runs Farkas. */
  public boolean isOther() {
    return release != own().release;
  }
}
