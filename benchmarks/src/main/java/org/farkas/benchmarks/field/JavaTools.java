package org.farkas.benchmarks.field;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The jars of JUnit's console launcher, JaCoCo's agent and PIT. */
@NullMarked
public record JavaTools(Path junit, Path agent, List<Path> pit) {
  /** Fetches the versions that {@code benchmarks/data/java.json} names. */
  public static JavaTools fetch(Path checkout) throws IOException {
    JsonNode tools =
        new ObjectMapper()
            .readTree(checkout.resolve("benchmarks/data/java.json").toFile())
            .get("tools");
    Path folder = checkout.resolve("target/java-tools");
    return new JavaTools(
        MavenJars.fetch(folder, tools.get("junit")).getFirst(),
        MavenJars.fetch(folder, tools.get("agent")).getFirst(),
        MavenJars.fetch(folder, tools.get("pit")));
  }
}
