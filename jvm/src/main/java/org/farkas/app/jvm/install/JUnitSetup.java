package org.farkas.app.jvm.install;

import java.util.ArrayList;
import java.util.List;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.run.JUnit;
import org.jspecify.annotations.NullMarked;

/** Which JUnit tests the build of a module runs, and what it lacks to run others. */
@NullMarked
public record JUnitSetup(BuildTool tool, BuiltModule module, ClassPath classPath) {
  private static final String JUNIT_4 = "junit:junit:4.13.2";
  private static final String VERSION_5 = "5.14.5";
  private static final String VERSION_6 = "6.1.0";
  private static final String SUREFIRE = "3.5.6";

  /** The framework of the module's own tests; JUnit 5 if it has none. */
  public JUnit framework() {
    return !module.junitPlatform() && JUnit.JUNIT4.isOn(classPath)
        ? JUnit.JUNIT4
        : JUnit.on(classPath).orElse(JUnit.JUNIT5);
  }

  /** What must be added to the build file, so that the build runs tests of this framework. */
  public List<String> missingFor(JUnit framework) {
    boolean gradle = tool == BuildTool.GRADLE;
    boolean jupiter = has("org.junit.jupiter.api.Test");
    boolean six = framework == JUnit.JUNIT6 || JUnit.JUNIT6.isOn(classPath);
    String version = six ? VERSION_6 : VERSION_5;
    List<String> missing = new ArrayList<>();
    if (framework == JUnit.JUNIT4) {
      if (!framework.isOn(classPath)) {
        missing.add(dependency(JUNIT_4));
      }
      if (module.junitPlatform()
          && (gradle || jupiter)
          && !has("org.junit.vintage.engine.VintageTestEngine")) {
        missing.add(
            dependency("org.junit.vintage:junit-vintage-engine:" + jupiterVersion(version)));
      }
      return missing;
    }
    // Surefire adds the engine and the launcher itself.
    if (!jupiter || (gradle && !has("org.junit.jupiter.engine.JupiterTestEngine"))) {
      missing.add(dependency("org.junit.jupiter:junit-jupiter:" + jupiterVersion(version)));
    }
    if (gradle
        && !(jupiter && module.junitPlatform())
        && !has("org.junit.platform.launcher.Launcher")) {
      missing.add(
          "dependencies { testRuntimeOnly(\"org.junit.platform:junit-platform-launcher\") }");
    }
    if (!module.junitPlatform()) {
      missing.add(
          gradle
              ? "tasks.test { useJUnitPlatform() }"
              : "<plugin><artifactId>maven-surefire-plugin</artifactId><version>%s</version></plugin>"
                  .formatted(SUREFIRE));
    }
    // The module's own tests of JUnit 4 must still run afterwards.
    if (!missing.isEmpty()
        && JUnit.JUNIT4.isOn(classPath)
        && !has("org.junit.vintage.engine.VintageTestEngine")) {
      missing.add(dependency("org.junit.vintage:junit-vintage-engine:" + jupiterVersion(version)));
    }
    return missing;
  }

  /** All parts of JUnit must have the version of those that the module has. */
  private String jupiterVersion(String otherwise) {
    return classPath
        .entryOf("org.junit.jupiter.api.Test")
        .map(jar -> String.valueOf(jar.getFileName()))
        .filter(name -> name.matches("junit-jupiter-api-.+\\.jar"))
        .map(name -> name.replaceAll("^junit-jupiter-api-|\\.jar$", ""))
        .orElse(otherwise);
  }

  private boolean has(String className) {
    return classPath.entryOf(className).isPresent();
  }

  private String dependency(String coordinates) {
    return switch (tool) {
      case GRADLE -> "dependencies { testImplementation(\"%s\") }".formatted(coordinates);
      case MAVEN ->
          ("<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>"
                  + "<scope>test</scope></dependency>")
              .formatted((Object[]) coordinates.split(":", -1));
    };
  }
}
