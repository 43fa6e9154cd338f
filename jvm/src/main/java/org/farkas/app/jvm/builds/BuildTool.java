package org.farkas.app.jvm.builds;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The build tools that Farkas can ask. If a folder has the files of both, Maven builds it. */
@NullMarked
public enum BuildTool {
  MAVEN(MavenProject.POM),
  GRADLE("build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> files;

  BuildTool(String... files) {
    this.files = List.of(files);
  }

  /** The tool of a build file, or of a folder that has one. */
  public static Optional<BuildTool> of(Path path) {
    return Stream.of(values())
        .filter(
            tool ->
                tool.files.stream()
                    .anyMatch(it -> path.endsWith(it) || Files.isRegularFile(path.resolve(it))))
        .findFirst();
  }
}
