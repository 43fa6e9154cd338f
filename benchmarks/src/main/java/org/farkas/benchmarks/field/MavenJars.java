package org.farkas.benchmarks.field;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Fetches jars with Maven. */
@NullMarked
public final class MavenJars {
  private MavenJars() {}

  /**
   * Returns the jars of some artifacts and their dependencies, and keeps them for the next call.
   *
   * @param artifacts an array of {@code group:name:version[:classifier]}
   */
  public static List<Path> fetch(Path folder, JsonNode artifacts) throws IOException {
    String dependencies =
        artifacts
            .valueStream()
            .map(each -> dependency(each.asText()))
            .collect(Collectors.joining());
    Path place = folder.toAbsolutePath().resolve(Integer.toHexString(dependencies.hashCode()));
    Path jars = place.resolve("jars");
    if (!Files.isDirectory(jars)) {
      Files.writeString(Files.createDirectories(place).resolve("pom.xml"), pom(dependencies));
      String goal = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies";
      Command.run(place, Duration.ofMinutes(10), List.of("mvn", "-B", "-q", goal))
          .require("Fetching " + artifacts);
      Files.move(place.resolve("target/dependency"), jars);
    }
    try (Stream<Path> files = Files.list(jars)) {
      return files.filter(each -> each.toString().endsWith(".jar")).sorted().toList();
    }
  }

  private static String pom(String dependencies) {
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      <groupId>x</groupId><artifactId>x</artifactId><version>1</version>
      <dependencies>%s</dependencies>
    </project>
    """
        .formatted(dependencies);
  }

  private static String dependency(String artifact) {
    return """
    <dependency>
      <groupId>%s</groupId><artifactId>%s</artifactId>
      <version>%s</version><classifier>%s</classifier>
    </dependency>
    """
        .formatted((Object[]) (artifact + ":").split(":", -1));
  }
}
