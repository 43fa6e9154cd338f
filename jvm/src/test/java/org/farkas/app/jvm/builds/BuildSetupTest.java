package org.farkas.app.jvm.builds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Farkas concludes from the files of a build without running it. */
class BuildSetupTest {
  @TempDir Path folder;

  private Path file(String path) throws IOException {
    Files.createDirectories(folder.resolve(path).getParent());
    return Files.createFile(folder.resolve(path));
  }

  @Test
  void onlyMainSourcesBelongToTheModuleAroundThem() throws IOException {
    file("m/pom.xml");
    ModuleFolder module = new ModuleFolder(BuildTool.MAVEN, folder.resolve("m"));

    assertThat(ModuleFolder.around(file("m/src/main/java/p/A.java"))).hasValue(module);
    assertThat(ModuleFolder.around(folder.resolve("m/src"))).hasValue(module);
    assertThat(ModuleFolder.at(folder.resolve("m/pom.xml"))).hasValue(module);
    assertThat(ModuleFolder.around(file("m/scripts/B.java"))).isEmpty();
    assertThat(ModuleFolder.around(file("m/sample/src/main/java/C.java"))).isEmpty();
  }

  @Test
  void aGradleSubprojectNeedsNoBuildFile() throws IOException {
    file("settings.gradle.kts");

    assertThat(ModuleFolder.around(file("app/src/main/java/A.java")))
        .hasValue(new ModuleFolder(BuildTool.GRADLE, folder.resolve("app")));
  }

  @Test
  void formattersAndCheckersGetACommandEach() {
    assertThat(
            FormatChecks.ofMaven(
                    List.of(
                        ":maven-checkstyle-plugin",
                        "com.diffplug.spotless:spotless-maven-plugin",
                        "com.mycila:license-maven-plugin"))
                .advice(false))
        .satisfiesExactly(
            first -> assertThat(first).endsWith("Run: mvn license:format spotless:apply"),
            second -> assertThat(second).contains("Run: mvn checkstyle:check;"));
    assertThat(FormatChecks.ofMaven(List.of(":maven-compiler-plugin")).advice(false)).isEmpty();
  }

  @Test
  void surefireRunsJupiterFromVersion222() {
    assertThat(List.of("2.9", "2.12.4", "2.21.0", "2.22.0", "3.0.0-M5"))
        .filteredOn(MavenProject::runsJunitPlatform)
        .containsExactly("2.22.0", "3.0.0-M5");
  }
}
