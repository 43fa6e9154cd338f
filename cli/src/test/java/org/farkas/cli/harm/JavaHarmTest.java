package org.farkas.cli.harm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.farkas.base.ProjectFiles;
import org.farkas.cli.CommandLineFixture;
import org.farkas.jvm.run.ToolJars;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/**
 * Neither Farkas nor a test that it delivers changes a file of the user, whatever the code does.
 */
class JavaHarmTest extends CommandLineFixture {
  private static final String CONTENTS = "the user's work";
  private static final Path JDK = Path.of(System.getProperty("java.home"));

  private static final String POM =
      """
      <project xmlns="http://maven.apache.org/POM/4.0.0">
        <modelVersion>4.0.0</modelVersion>
        <groupId>example</groupId><artifactId>harm</artifactId><version>1</version>
        <properties>
          <maven.compiler.release>17</maven.compiler.release>
          <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        </properties>
        <dependencies>
          <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.14.4</version><scope>test</scope></dependency>
        </dependencies>
        <build><plugins>
          <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.14.0</version></plugin>
          <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version></plugin>
        </plugins></build>
      </project>
      """;

  /** Runs tests, and then gives timers, cleaners and hooks their time. */
  private static final String LAUNCHER =
      """
      import org.junit.platform.engine.discovery.DiscoverySelectors;
      import org.junit.platform.launcher.core.*;
      import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

      public class Launch {
        public static void main(String[] arguments) throws Exception {
          SummaryGeneratingListener listener = new SummaryGeneratingListener();
          LauncherFactory.create().execute(
              LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectPackage("harm")).build(),
              listener);
          System.gc();
          Thread.sleep(1_000);
          listener.getSummary().printFailuresTo(new java.io.PrintWriter(System.out, true), 3);
          System.exit(listener.getSummary().getTestsSucceededCount() > 0 && listener.getSummary().getTotalFailureCount() == 0 ? 0 : 1);
        }
      }
      """;

  private Path project;
  private HarmfulJavaLibrary library;

  JavaHarmTest() {
    super(600_000);
  }

  @Test
  void theUsersFilesSurviveGenerationInstallationAndTheDeliveredTests() throws Exception {
    Tools.require("mvn", "gcc");
    createProject();
    SoftAssertions softly = new SoftAssertions();

    int code =
        farkas(
            "generate",
            project.toString(),
            "--out=" + results(),
            "--install",
            "--budget=1s",
            "--strengthen=off",
            "--exclude=Eraser",
            "--exclude=Loader");
    softly.assertThat(takeChanged()).as("changed by generate --install").isEmpty();
    softly.assertThat(code).as(said()).isEqualTo(ZERO_WITH_GAPS);
    softly
        .assertThat(installedTests())
        .contains(library.harmlessCalls.stream().map(it -> "assertEquals(7, " + it).toList());
    softly
        .assertThat(said().replaceAll("\\s+", " "))
        .contains("needs the static initialiser of harm.Starter, and that writes a file");

    softly.assertThatCode(this::runDeliveredTests).doesNotThrowAnyException();
    softly.assertThat(takeChanged()).as("changed by the delivered tests").isEmpty();
    softly.assertAll();
  }

  private void createProject() throws Exception {
    project = folder.resolve("project");
    library = new HarmfulJavaLibrary(project, folder.resolve("elsewhere"));
    write(project.resolve("pom.xml"), POM);
    for (Map.Entry<String, String> each : library.sources.entrySet()) {
      write(project.resolve("src/main/java").resolve(each.getKey()), each.getValue());
    }
    for (Path each : library.victims) {
      write(each, CONTENTS);
    }
    run(
        "gcc",
        "-shared",
        "-fPIC",
        "-I" + JDK.resolve("include"),
        "-I" + JDK.resolve("include/linux"),
        write(folder.resolve("harm.c"), HarmfulJavaLibrary.NATIVE_SOURCE).toString(),
        "-o",
        Files.createDirectories(project.resolve("src/main/resources")) + "/libharm.so");
  }

  /** Runs all that the output folder has, also the suites that are not installed. */
  private void runDeliveredTests() throws Exception {
    Path classes = Files.createDirectory(folder.resolve("classes"));
    String classPath =
        Stream.concat(
                ToolJars.engine().stream(),
                Stream.of(classes, project.resolve("src/main/resources")))
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    run(
        Stream.concat(
                Stream.of(JDK.resolve("bin/javac"), "-proc:none", "-cp", classPath, "-d", classes),
                Stream.of(project.resolve("src/main/java"), results())
                    .flatMap(it -> ProjectFiles.below(it, ".java").stream()))
            .map(Object::toString)
            .toArray(String[]::new));
    run(
        JDK.resolve("bin/java").toString(),
        "-cp",
        classPath,
        write(folder.resolve("Launch.java"), LAUNCHER).toString());
  }

  /** The files that have changed. They get their contents back. */
  private List<Path> takeChanged() throws IOException {
    List<Path> changed = new ArrayList<>();
    for (Path each : library.victims) {
      if (!Files.exists(each) || !Files.readString(each).equals(CONTENTS)) {
        changed.add(folder.relativize(write(each, CONTENTS)));
      }
    }
    return changed;
  }

  private String installedTests() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path each : ProjectFiles.below(project.resolve("src/test/java"), ".java")) {
      text.append(Files.readString(each));
    }
    return text.toString();
  }

  private static Path write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private void run(String... command) throws Exception {
    Path log = folder.resolve("command.log");
    Process process =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    assertThat(process.waitFor()).as(Files.readString(log)).isZero();
  }
}
