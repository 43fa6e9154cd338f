package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Executables;
import org.farkas.base.ToolRun;
import org.jspecify.annotations.NullMarked;

/** Has Maven compile a project and name its folders and dependencies. */
@NullMarked
final class MavenProject {
  static final String POM = "pom.xml";

  private static final long TIMEOUT_MILLIS = 30 * 60_000;

  private MavenProject() {}

  /**
   * Builds the project.
   *
   * @throws DiagnosticException if the build fails
   */
  static MavenModules build(Path root, Path scratch) {
    if (Executables.find("mvn").isEmpty()) {
      throw DiagnosticException.resources(
          "maven-missing",
          root + " is a Maven project, but mvn is not on the PATH",
          "install Maven, or give the class folder with --class-path for its dependencies");
    }
    Path effective = scratch.toAbsolutePath().resolve("effective-pom.xml");
    Path classPaths = scratch.toAbsolutePath().resolve("class-paths");
    List<String> command =
        List.of(
            "mvn",
            "-B",
            "-q",
            "-f",
            root.resolve(POM).toString(),
            "compile",
            "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
            "org.apache.maven.plugins:maven-help-plugin:3.5.1:effective-pom",
            "-DincludeScope=compile",
            "-Dmdep.outputFile=" + classPaths.resolve(MavenModules.CLASS_PATH_FILE),
            "-Doutput=" + effective);
    Path log = scratch.resolve("maven.log");
    ToolRun built = ToolRun.run(command, log, TIMEOUT_MILLIS);
    if (!built.succeeded()
        && built
            .output()
            .matches(
                "(?s).*(invalid target release|release version \\d+ not supported|invalid source"
                    + " release).*")) {
      // Maven's own JDK is too old for the project.
      built =
          ToolRun.run(
              Stream.concat(
                      Stream.of("env", "JAVA_HOME=" + System.getProperty("java.home")),
                      command.stream())
                  .toList(),
              log,
              TIMEOUT_MILLIS);
    }
    if (!built.succeeded()) {
      String error =
          built
              .output()
              .replaceAll("\u001b\\[[0-9;]*m", "")
              .lines()
              .filter(line -> line.contains("ERROR") && !line.contains("COMPILATION ERROR"))
              .findFirst()
              .orElse("");
      throw DiagnosticException.user(
          "maven-failed",
          "Maven cannot compile %s: %s".formatted(root, error.replace("[ERROR] ", "")),
          "make 'mvn compile' pass there");
    }
    List<Pom> modules = Pom.read(effective);
    if (modules.isEmpty()) {
      throw DiagnosticException.user(
          "maven-failed",
          "Maven does not name the modules of " + root,
          "make 'mvn help:effective-pom -Doutput=FILE' write that file there");
    }
    return new MavenModules(root, modules, classPaths);
  }
}
