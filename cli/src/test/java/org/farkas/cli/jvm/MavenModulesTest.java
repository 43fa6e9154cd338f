package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Each module of a Maven project is tested or named, wherever its folders are. */
@InTier(Tier.ALL)
class MavenModulesTest extends ProjectFixture {
  private static final String PARENT =
      "<groupId>g</groupId><artifactId>parent</artifactId><version>1</version>";

  private void module(String folder, String name, String content, String sources, String className)
      throws IOException {
    file(
        folder + "/pom.xml",
        """
        <project><modelVersion>4.0.0</modelVersion>
          <parent>%s<relativePath>%s</relativePath></parent>
          <artifactId>%s</artifactId><name>Caf&eacute;</name>%s
        </project>
        """
            .formatted(PARENT, folder.startsWith("top/") ? ".." : "../top", name, content));
    source(folder + "/" + sources, className);
  }

  private void source(String folder, String name) throws IOException {
    file(
        "%s/%s.java".formatted(folder, name),
        "public class %s { public static int of(int a) { return a < 0 ? -1 : 1; } }"
            .formatted(name));
  }

  @Test
  void mavenNamesTheFolders() throws IOException {
    file(
        "top/pom.xml",
        """
        <project><modelVersion>4.0.0</modelVersion>%s<packaging>pom</packaging>
          <properties><maven.compiler.release>17</maven.compiler.release></properties>
          <modules>
            <module>moved</module><module>../outside</module>
            <module>skipped</module><module>twin</module>
          </modules>
          <profiles><profile><id>extra</id><modules><module>optional</module></modules></profile></profiles>
          <build><plugins><plugin>
            <artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          </plugin></plugins></build>
        </project>
        """
            .formatted(PARENT));
    module(
        "top/moved",
        "moved",
        """
        <build><directory>.build</directory><sourceDirectory>code</sourceDirectory>
          <plugins><plugin><artifactId>maven-compiler-plugin</artifactId><configuration>
            <compileSourceRoots><root>${basedir}/code</root><root>${basedir}/more</root></compileSourceRoots>
          </configuration></plugin></plugins>
        </build>
        """,
        "code",
        "Moved");
    source("top/moved/more", "Added");
    String usual = "src/main/java";
    module(
        "outside",
        "outside",
        "<build><outputDirectory>bin</outputDirectory></build>",
        usual,
        "Outside");
    module(
        "top/skipped",
        "skipped",
        "<properties><maven.main.skip>true</maven.main.skip></properties>",
        usual,
        "Skipped");
    module("top/twin", "twin", "", usual, "Moved");
    module("top/optional", "optional", "", usual, "Optional");

    assertThat(run(root().resolve("top"), "--require", "branch=10", "--budget", "1s"))
        .as(said())
        .isEqualTo(1);

    assertThat(project().get("files").valueStream().map(each -> each.get("file").asText()))
        .containsExactlyInAnyOrder(
            "moved/code/Moved.java",
            "moved/more/Added.java",
            "../outside/src/main/java/Outside.java");
    assertThat(project().get("untested").findValuesAsText("reason"))
        .containsExactly(
            "Maven builds module optional only in the profile extra; add -Pextra to"
                + " .mvn/maven.config",
            "Maven wrote no class of module skipped into skipped/target/classes",
            "another module has a class Moved too; test this module by itself");
    assertThat(project().at("/targets/covered").asInt()).isEqualTo(6);
  }
}
