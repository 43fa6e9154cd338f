package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.farkas.jvm.run.ToolJars;
import org.farkas.jvm.trial.Javac;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The command line on Java sources in a temporary folder. */
abstract class JavaFixture extends CommandLineFixture {
  Path java(String name, String text) throws IOException {
    Path file = folder.resolve("src").resolve(name.replace('.', '/') + ".java");
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  int generateFor(Path subject, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("generate", subject.toString(), "--out", results().toString()));
    arguments.addAll(List.of(options));
    return farkas(arguments);
  }

  /** The source of a test class: {@code suffix} is {@code Test} or {@code FindingsTest}. */
  String tests(String className, String suffix) throws IOException {
    return Files.readString(
        results().resolve(className + "/tests/" + className.replace('.', '/') + suffix + ".java"));
  }

  /** By line, why its targets are open. */
  static Map<Integer, String> reasons(JsonNode result) {
    Map<Integer, String> reasons = new TreeMap<>();
    result
        .get("items")
        .valueStream()
        .filter(item -> !item.get("reason").isNull())
        .forEach(item -> reasons.put(item.get("line").asInt(), item.get("reason").asText()));
    return reasons;
  }

  /** Compiles into a new class folder. */
  Path compiled(int release, Map<String, String> sources) throws IOException {
    return compiled(folder, release, sources);
  }

  /** Compiles into a new class folder inside {@code folder}. */
  static Path compiled(Path folder, int release, Map<String, String> sources) throws IOException {
    Javac.Output output = Javac.compile(sources, ToolJars.junit(), List.of(), release);
    assertThat(output.problems()).isEmpty();
    Path classes = Files.createTempDirectory(folder, "classes");
    for (Map.Entry<String, byte[]> each : output.classes().entrySet()) {
      Path file = classes.resolve(each.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, each.getValue());
    }
    return classes;
  }

  /** Runs a delivered suite with JUnit's own launcher; the numbers of passed and failed tests. */
  List<Long> underJunit(String className, String subject, int release) throws Exception {
    return underJunit(className, withSuite(className, subject, release), Map.of());
  }

  /** Compiles a subject and its delivered suite into a new class folder. */
  Path withSuite(String className, String subject, int release) throws IOException {
    String path = className.replace('.', '/');
    return compiled(
        release, Map.of(path + ".java", subject, path + "Test.java", tests(className, "Test")));
  }

  /** Loads the classes afresh, and runs the suite with these configuration parameters of JUnit. */
  static List<Long> underJunit(String className, Path classes, Map<String, String> configuration)
      throws Exception {
    try (URLClassLoader loader =
        new URLClassLoader(
            new URL[] {classes.toUri().toURL()}, JavaFixture.class.getClassLoader())) {
      SummaryGeneratingListener listener = new SummaryGeneratingListener();
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "false")
                  .configurationParameters(configuration)
                  .selectors(DiscoverySelectors.selectClass(loader.loadClass(className + "Test")))
                  .build(),
              listener);
      return List.of(
          listener.getSummary().getTestsSucceededCount(),
          listener.getSummary().getTotalFailureCount());
    }
  }
}
