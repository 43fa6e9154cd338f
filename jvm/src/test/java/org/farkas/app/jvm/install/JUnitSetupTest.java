package org.farkas.app.jvm.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.TestSettings;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/** What a build needs to run a suite. */
class JUnitSetupTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "MAVEN, '', true, JUNIT5, JUNIT5, junit-jupiter",
    "MAVEN, '', false, JUNIT5, JUNIT5, junit-jupiter maven-surefire-plugin",
    "MAVEN, 4, true, JUNIT4, JUNIT4, ''",
    "MAVEN, 4, true, JUNIT4, JUNIT5, junit-jupiter junit-vintage-engine",
    "MAVEN, 4 6, true, JUNIT6, JUNIT6, ''",
    "MAVEN, 4 6, false, JUNIT4, JUNIT4, ''",
    "MAVEN, 6, true, JUNIT6, JUNIT4, junit junit-vintage-engine",
    "GRADLE, '', false, JUNIT5, JUNIT5, junit-jupiter junit-platform-launcher useJUnitPlatform",
    "GRADLE, 4 6, false, JUNIT4, JUNIT4, ''",
    "GRADLE, 6, true, JUNIT6, JUNIT6, junit-jupiter",
  })
  void theAdviceNamesWhatIsMissing(
      BuildTool tool, String versions, boolean platform, JUnit own, JUnit wanted, String missing)
      throws IOException {
    if (versions.contains("4")) {
      empty("org/junit/FixMethodOrder");
      empty("org/hamcrest/SelfDescribing");
    }
    if (versions.contains("6")) {
      empty("org/junit/jupiter/api/Test");
      empty("org/junit/platform/commons/JUnitException");
      empty("org/opentest4j/AssertionFailedError");
    }
    List<Path> path = List.of(folder);
    BuiltModule module =
        new BuiltModule(
            "m",
            path,
            path,
            path,
            List.of(),
            folder,
            Optional.empty(),
            platform,
            TestSettings.DEFAULT);

    try (ClassPath classPath = new ClassPath(path)) {
      JUnitSetup setup = new JUnitSetup(tool, module, classPath);
      assertThat(setup.framework()).isEqualTo(own);
      assertThat(
              setup.missingFor(wanted).stream()
                  .map(it -> it.replaceFirst(".*?(?:artifactId>|:|test \\{ )([\\w-]+).*", "$1"))
                  .collect(Collectors.joining(" ")))
          .isEqualTo(missing);
    }
  }

  private void empty(String name) throws IOException {
    ClassWriter writer = new ClassWriter(0);
    writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
    Path file = folder.resolve(name + ".class");
    Files.createDirectories(file.getParent());
    Files.write(file, writer.toByteArray());
  }
}
