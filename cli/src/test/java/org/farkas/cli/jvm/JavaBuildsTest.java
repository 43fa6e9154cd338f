package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/** Maven and Gradle name the test set-up, and run the suites that {@code --install} writes. */
class JavaBuildsTest extends ProjectFixture {
  private static final String SIGN =
      "package t; public class Sign { public static int of(int a) { return a < 0 ? -1 : 1; } }";

  /** Its results need a sibling, a run-time dependency, and a test resource that hides another. */
  private static final String APP =
      """
      package t;
      public class App {
        public static int twice(int x) { return x > 9 ? 2 * Sign.of(x) : 0; }
        public static String engine() throws Exception { return Class.forName("u.Engine").getName(); }
        public static int mode() throws Exception {
          return App.class.getResourceAsStream("/mode.txt").read();
        }
      }
      """;

  private static final String INSTALLED = "app/src/test/java/t/AppFarkasTest.java";

  private void threeModules() throws IOException {
    file("core/src/main/java/t/Sign.java", SIGN);
    file(
        "core/src/test/java/t/Fixtures.java",
        "package t; public class Fixtures { int n() { return 1; } }");
    file("engine/src/main/java/u/Engine.java", "package u; public interface Engine {}");
    file("app/src/main/java/t/App.java", APP);
    file("app/src/main/resources/mode.txt", "A");
    file("app/src/test/resources/mode.txt", "B");
    file(
        "app/src/test/java/t/AppTest.java",
        "package t; abstract class AppTest { int n() { return 1; } }");
  }

  private void pom(String module, String content) throws IOException {
    file(
        module + "/pom.xml",
        """
        <project><modelVersion>4.0.0</modelVersion>
          <parent><groupId>g</groupId><artifactId>top</artifactId><version>1</version></parent>
          <artifactId>%s</artifactId>%s
        </project>
        """
            .formatted(module, content));
  }

  private void reactor() throws IOException {
    threeModules();
    file(
        "pom.xml",
        """
        <project><modelVersion>4.0.0</modelVersion>
          <groupId>g</groupId><artifactId>top</artifactId><version>1</version>
          <packaging>pom</packaging>
          <properties><maven.compiler.release>17</maven.compiler.release></properties>
          <modules><module>core</module><module>engine</module><module>app</module></modules>
          <build><plugins>
            <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
            <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.6</version></plugin>
          </plugins></build>
        </project>
        """);
    pom("core", "");
    pom("engine", "");
    String sibling =
        "<dependency><groupId>g</groupId><artifactId>%s</artifactId><version>1</version>%s</dependency>";
    pom(
        "app",
        "<dependencies>"
            + sibling.formatted("core", "")
            + sibling.formatted("core", "<type>test-jar</type><scope>test</scope>")
            + sibling.formatted("engine", "<scope>runtime</scope>")
            + "<dependency><groupId>junit</groupId><artifactId>junit</artifactId>"
            + "<version>4.13.2</version><scope>test</scope></dependency></dependencies>");
  }

  private int install(String path, String... more) {
    return run(
        root().resolve(path),
        Stream.concat(
                Stream.of("--install", "--budget=1s", "--require=branch=100"), Stream.of(more))
            .toArray(String[]::new));
  }

  private void assertSuiteOfApp(String framework) throws IOException {
    assertThat(text(INSTALLED)).contains("import " + framework, "\"u.Engine\"", "(66, ");
  }

  @Test
  void oneModuleOfAReactorGetsSuitesThatMavenRuns() throws Exception {
    reactor();

    assertThat(install("app")).as(said()).isZero();

    assertThat(project().get("files").valueStream().map(each -> each.get("file").asText()))
        .containsExactly("src/main/java/t/App.java");
    assertSuiteOfApp("org.junit.Test");
    assertThat(said()).contains("Passed in your build: 1 of 1.");
    assertThat(root().resolve("app/target/surefire-reports/t.AppFarkasTest.txt"))
        .content()
        .contains("Failures: 0, Errors: 0");
  }

  @Test
  @InTier(Tier.ALL)
  void suitesFollowThePropertiesOfTheBuildAndItsEnvironment() throws Exception {
    reactor();
    edit(
        "pom.xml",
        "<version>3.5.6</version>",
        "<version>3.5.6</version><configuration><argLine>-Dwidth=9</argLine><environmentVariables><HEIGHT>4</HEIGHT></environmentVariables></configuration>");
    file(
        "app/src/main/java/t/App.java",
        "package t; class App { int width() { return Integer.getInteger(\"width\", 3); } }");
    file(
        "app/src/main/java/t/Other.java",
        "package t; class Other { boolean isSet() { return new"
            + " ProcessBuilder().environment().containsKey(\"HEIGHT\"); } }");

    assertThat(run(root().resolve("app"), "--install", "--budget=1s")).as(said()).isZero();

    assertThat(text(INSTALLED)).contains("assertEquals(9, ");
    assertThat(said()).contains("Passed in your build: 2 of 2");
    assertThat(text("app/src/test/java/t/OtherFarkasTest.java")).contains("assertTrue(");
  }

  @Test
  @InTier(Tier.ALL)
  void anInstalledSuiteNoticesChangedBehaviourInAFreshClone() throws Exception {
    reactor();
    assertThat(install("app/src/main/java/t/App.java")).as(said()).isZero();
    String installed = text(INSTALLED);
    assertThat(shell("rm -r farkas-out app/target")).isZero();
    edit("app/src/main/java/t/App.java", "twice", "doubled");
    edit("app/src/main/java/t/App.java", "2 * Sign", "3 * Sign");

    assertThat(install("app/src/main/java")).as(said()).isEqualTo(1);
    assertThat(said()).contains("tests do not compile", "t.App: not installed");
    assertThat(text(INSTALLED)).isEqualTo(installed);

    assertThat(install("app/src/main/java", "--accept")).as(said()).isZero();
    assertThat(text(INSTALLED)).contains("App.doubled(");
  }

  @Test
  @InTier(Tier.ALL)
  void aModuleWithoutJunitGetsAdviceInsteadOfSuites() throws Exception {
    reactor();

    assertThat(install("")).as(said()).isEqualTo(2);

    assertThat(said())
        .contains("[junit-missing]", "module core", "<artifactId>junit-jupiter</artifactId>");
    assertThat(root().resolve("core/src/test/java/t/SignFarkasTest.java")).doesNotExist();
    assertThat(root().resolve(INSTALLED)).exists();
    assertThat(output().resolve("t.Fixtures")).doesNotExist();
  }

  @Test
  @InTier(Tier.ALL)
  void aTestNgModuleIsSearchedBeforeItGetsTheAdvice() throws Exception {
    reactor();
    pom(
        "core",
        "<dependencies><dependency><groupId>org.testng</groupId><artifactId>testng</artifactId>"
            + "<version>6.8.5</version><scope>test</scope></dependency></dependencies>");

    assertThat(install("core")).as(said()).isEqualTo(2);

    assertThat(said()).contains("[junit-missing]");
    assertThat(output().resolve("t.Sign/tests/t/SignTest.java")).exists();
  }

  @Test
  void aGradleBuildGetsSuitesThatItRuns() throws Exception {
    Tools.require("gradle");
    threeModules();
    file("gradlew", "exit 1");
    file("gradle.properties", "org.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    file("settings.gradle", "include 'core', 'engine', 'app'");
    file("build.gradle", "subprojects { apply plugin: 'java'; repositories { mavenCentral() } }");
    file(
        "app/build.gradle",
        """
        dependencies {
          implementation project(':core')
          runtimeOnly project(':engine')
          testImplementation 'org.junit.jupiter:junit-jupiter:5.14.5'
          testRuntimeOnly 'org.junit.platform:junit-platform-launcher'
        }
        test { useJUnitPlatform() }
        tasks.register('spotlessApply') { doLast { fileTree(rootDir).include('**/*.java').each { it << '// tidy' } } }
        """);

    assertThat(install("app")).as(said()).isZero();

    assertThat(said()).contains("./gradlew does not start");
    assertThat(text(INSTALLED)).endsWith("// tidy");
    assertThat(text("app/src/main/java/t/App.java")).doesNotContain("// tidy");
    assertSuiteOfApp("org.junit.jupiter.api.Test");
    assertThat(said()).contains("Passed in your build: 1 of 1.");
    assertThat(root().resolve("app/build/test-results/test/TEST-t.AppFarkasTest.xml"))
        .content()
        .contains("failures=\"0\" errors=\"0\"");
  }

  @Test
  void aFailingBuildStopsOnlyTheInstallation() throws IOException {
    file("src/main/java/t/Sign.java", SIGN);
    file("build.gradle.kts", "");
    file(
        "gradlew",
        """
        for each; do case $each in -Dfarkas.output=*) mkdir "${each#*=}" ;; esac; done
        printf '* What went wrong:\\nNo such plugin.\\n\\n* Try:\\n'; exit 1
        """);

    assertThat(install("")).isEqualTo(2);
    assertThat(said()).contains("No such plugin.", "[gradle-failed]", "./gradlew testClasses");

    assertThat(farkas("list", root().toString())).as(said()).isZero();
    assertThat(said()).contains("without the build", "t.Sign");
  }

  @Test
  void badOptionsAreRefusedBeforeTheSearch() throws IOException {
    file("t/Sign.java", SIGN);

    assertThat(run("--install")).isEqualTo(2);
    assertThat(said()).contains("--install needs the sources of a Maven or Gradle project");
    assertThat(run("--framework", "unity")).isEqualTo(2);
    assertThat(said()).contains("Java has no framework 'unity'");
    file("farkas.yaml", "framework: junit3\n");
    assertThat(run()).isEqualTo(2);
    assertThat(said()).contains("farkas.yaml:1", "junit4, junit5 and junit6");

    file("farkas.yaml", "framework: unity\ninstall: true\n");
    assertThat(run()).isEqualTo(2);
    assertThat(said()).contains("--install needs").doesNotContain("unity");
    assertThat(output().resolve("t.Sign")).doesNotExist();
  }

  @Test
  @InTier(Tier.ALL)
  void aClassFolderTakesTheChosenFrameworkAndTheSourcesBesideIt() throws IOException {
    Path source = file("src/main/java/t/Sign.java", SIGN);
    Path classes = root().resolve("build/classes/java/main");
    assertThat(
            javax.tools.ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-g", "-d", classes.toString(), source.toString()))
        .isZero();

    assertThat(run(classes, "--framework=junit4")).as(said()).isZero();

    assertThat(said()).doesNotContain("not found");
    assertThat(text("farkas-out/t.Sign/tests/t/SignTest.java")).contains("import org.junit.Test;");
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
    assertThat(farkas("explain", output().toString(), "Sign.java:1")).as(said()).isZero();
    assertThat(said()).contains("public class Sign");
  }
}
