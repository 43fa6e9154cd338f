package org.farkas.job;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.farkas.base.ContentHash;
import org.farkas.base.DebugLog;
import org.farkas.report.coverage.Evidence;
import org.jspecify.annotations.NullMarked;

/** Identifies the running copy of Farkas more exactly than its {@link Version}. */
@NullMarked
public final class Installation {
  private Installation() {}

  /** Describes it as it is now. */
  public static Evidence.Tool current() {
    List<Path> jars = jars();
    List<String> own =
        jars.stream()
            .filter(jar -> name(jar).startsWith("farkas"))
            .map(ContentHash::ofFile)
            .toList();
    return new Evidence.Tool(
        Version.text(),
        own.isEmpty() ? "" : new ContentHash().add(own).toString(),
        "Java %s, %s %s %s"
            .formatted(
                Runtime.version(),
                System.getProperty("os.name"),
                System.getProperty("os.version"),
                System.getProperty("os.arch")),
        jars.stream().map(Installation::name).toList(),
        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
  }

  /**
   * The version for people, such as {@code 0.2.0 (commit 1a2b3c4d5)}. Only a build in a Git clone
   * knows its commit. Stored results hold {@link Version#text}, which does not change with it.
   */
  public static String version() {
    return Version.text() + commit().map(" (commit %s)"::formatted).orElse("");
  }

  /** The manifest of the command's own jar has it. That jar is the first of the class path. */
  private static Optional<String> commit() {
    try (InputStream manifest = ClassLoader.getSystemResourceAsStream(JarFile.MANIFEST_NAME)) {
      return manifest == null
          ? Optional.empty()
          : Optional.ofNullable(
                  new Manifest(manifest).getMainAttributes().getValue("Farkas-Commit"))
              .filter(it -> !it.isBlank());
    } catch (IOException e) {
      DebugLog.failure("cannot read the manifest", e);
      return Optional.empty();
    }
  }

  /** The class path names only the first jar, whose manifest names the others. */
  private static List<Path> jars() {
    List<Path> jars = new ArrayList<>();
    try {
      for (URL manifest :
          Collections.list(
              ClassLoader.getSystemClassLoader().getResources("META-INF/MANIFEST.MF"))) {
        if (manifest.openConnection() instanceof JarURLConnection jar) {
          jars.add(Path.of(jar.getJarFileURL().toURI()));
        }
      }
    } catch (IOException | URISyntaxException e) {
      DebugLog.failure("cannot list the jars", e);
      return List.of();
    }
    return jars.stream().distinct().sorted(Comparator.comparing(Installation::name)).toList();
  }

  private static String name(Path jar) {
    return String.valueOf(jar.getFileName());
  }
}
